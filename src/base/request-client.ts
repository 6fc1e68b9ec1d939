import { err, ok, type Result } from './result.ts'

/** The shape of a protocol: an interface that maps each kind of request to its other fields and its response. */
type Protocol<P> = Record<keyof P, { request: object; response: unknown }>

/** A request of protocol `P`, optionally narrowed to the kinds `K`. */
export type RequestOf<P extends Protocol<P>, K extends keyof P = keyof P> = {
  [Kind in K]: { readonly kind: Kind } & Readonly<P[Kind]['request']>
}[K]

/** A request as it is posted to a worker, which must reply with exactly one `ResponseMessage` of the same `id`. */
export interface RequestMessage<Request> {
  readonly kind: 'request'
  readonly id: number
  readonly request: Request
}

/** A worker's reply to the request with this `id`. */
export type ResponseMessage<E> =
  | { readonly kind: 'done'; readonly id: number; readonly response: unknown }
  | { readonly kind: 'failed'; readonly id: number; readonly error: E }

/** A `Worker` or a `MessagePort`. */
interface Port {
  postMessage(message: unknown): void
}

/**
 * Sends requests of protocol `P` to a worker, and matches the responses to them. A request's kind determines the type
 * of its response. Failures resolve to an error of type `E`. The owner of the port passes its replies to `receive`.
 */
export class RequestClient<P extends Protocol<P>, E> {
  private readonly disconnectedError: E
  private port: Port | null = null
  private nextId = 1
  private readonly pending = new Map<
    number,
    { readonly message: RequestMessage<RequestOf<P>>; readonly resolve: (result: Result<unknown, E>) => void }
  >()

  /** @param disconnectedError The error for requests that are made while no port is connected. */
  constructor(disconnectedError: E) {
    this.disconnectedError = disconnectedError
  }

  get isConnected(): boolean {
    return this.port !== null
  }

  /** Sends requests to `port` from now on, starting with those that the previous port has not responded to. */
  connect(port: Port): void {
    this.port = port
    for (const { message } of this.pending.values()) port.postMessage(message)
  }

  /** Drops the port, and fails all pending requests with `error`. */
  disconnect(error: E = this.disconnectedError): void {
    this.port = null
    for (const { resolve } of this.pending.values()) resolve(err(error))
    this.pending.clear()
  }

  /** Sends a request, and resolves to its response or error. */
  request<R extends RequestOf<P>>(request: R): Promise<Result<P[R['kind']]['response'], E>> {
    const { port } = this
    if (port === null) return Promise.resolve(err(this.disconnectedError))
    const message: RequestMessage<R> = { kind: 'request', id: this.nextId++, request }
    return new Promise((resolve) => {
      this.pending.set(message.id, { message, resolve })
      port.postMessage(message)
    })
  }

  /** Settles the request that `message` responds to, if it is still pending. */
  receive(message: ResponseMessage<E>): void {
    this.pending.get(message.id)?.resolve(message.kind === 'done' ? ok(message.response) : err(message.error))
    this.pending.delete(message.id)
  }
}
