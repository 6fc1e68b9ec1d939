import type { ServerDuplexStream } from '@grpc/grpc-js'

import { MAX_REQUEST_MESSAGE_BYTES } from '../../../../model/input/request-parse.ts'
import { RpcError } from './rpc-error.ts'
import type { WireCodec } from './wire-codec.ts'

/** The most bytes that may wait for slow readers, in all streams together. */
const MAX_BACKLOG_BYTES = 64 * 1024 * 1024
/** The memory that a queued message takes besides its bytes. */
const QUEUED_MESSAGE_OVERHEAD_BYTES = 200

/** The responses of a session that its clients have not read yet. */
export class ResponseBacklog {
  private readonly bytesByStream = new Map<RpcStream, number>()
  private total = 0

  /**
   * Counts bytes that a stream has queued or, if negative, sent. Over the limit, fails the stream with the most.
   * DIFF(etcd): etcd stops sending to a slow watcher and catches it up later. Here its client has to resume the watch.
   */
  add(stream: RpcStream, bytes: number): void {
    this.bytesByStream.set(stream, (this.bytesByStream.get(stream) ?? 0) + bytes)
    this.total += bytes
    if (this.total <= MAX_BACKLOG_BYTES) return
    const [slowest] = [...this.bytesByStream].reduce((a, b) => (b[1] > a[1] ? b : a))
    slowest.fail(new RpcError('Unavailable', 'etcdscope: the client reads this stream too slowly'))
  }

  remove(stream: RpcStream): void {
    this.total -= this.bytesByStream.get(stream) ?? 0
    this.bytesByStream.delete(stream)
  }
}

/** The messages of one gRPC call in both directions. A unary call is a stream with one message each way. */
export class RpcStream {
  /** Resolves when the call has ended, has failed, or was canceled by its client or its deadline. */
  readonly closed: Promise<void>
  isClosed = false
  private resolveClosed = (): void => undefined
  private wakeReader = (): void => undefined
  private wakeWriter = (): void => undefined
  private queue: Buffer[] = []
  private isWriting = false

  constructor(
    private readonly grpc: ServerDuplexStream<Buffer, Buffer>,
    private readonly codecs: { readonly request: WireCodec; readonly response: WireCodec },
    private readonly backlog: ResponseBacklog,
  ) {
    this.closed = new Promise((resolve) => (this.resolveClosed = resolve))
    grpc.on('readable', () => this.wakeReader())
    grpc.on('end', () => this.wakeReader())
    grpc.on('cancelled', () => this.close())
  }

  /** Returns the next request message, or null after the last. Flow control holds back a client that is ahead. */
  async receive<Message>(): Promise<Message | null> {
    while (!this.isClosed) {
      const bytes = this.grpc.read() as Buffer | null
      if (bytes !== null) return this.decode(bytes) as Message
      if (this.grpc.readableEnded) break
      await new Promise<void>((resolve) => (this.wakeReader = resolve))
    }
    return null
  }

  send(message: object): void {
    if (this.isClosed) return
    const bytes = this.codecs.response.encode(message)
    if (!this.isWriting) return this.write(bytes)
    this.queue.push(bytes)
    this.backlog.add(this, bytes.length + QUEUED_MESSAGE_OVERHEAD_BYTES)
  }

  /** Waits until the connection has taken every message that was sent, or the call is closed. */
  async flush(): Promise<void> {
    while (this.isWriting && !this.isClosed) await new Promise<void>((resolve) => (this.wakeWriter = resolve))
  }

  /** Ends the call with the status OK, after the messages that are queued. */
  async end(): Promise<void> {
    if (this.queue.length > 0) await this.flush()
    if (!this.isClosed) this.grpc.end()
    this.close()
  }

  /** Ends the call with an error, and drops the messages that are queued. */
  fail({ code, message }: RpcError): void {
    if (!this.isClosed) this.grpc.emit('error', { code, message, details: message })
    this.close()
  }

  private decode(bytes: Buffer): unknown {
    if (bytes.length > MAX_REQUEST_MESSAGE_BYTES) {
      const sizes = `${bytes.length} vs. ${MAX_REQUEST_MESSAGE_BYTES}`
      throw new RpcError('ResourceExhausted', `grpc: received message larger than max (${sizes})`)
    }
    try {
      return this.codecs.request.decode(bytes)
    } catch (error) {
      throw new RpcError('Internal', `grpc: error unmarshalling request: ${(error as Error).message}`)
    }
  }

  private write(bytes: Buffer): void {
    this.isWriting = true
    this.grpc.write(bytes, () => {
      const next = this.queue.shift()
      if (next === undefined) {
        this.isWriting = false
        return this.wakeWriter()
      }
      this.write(next)
      this.backlog.add(this, -next.length - QUEUED_MESSAGE_OVERHEAD_BYTES)
    })
  }

  private close(): void {
    this.isClosed = true
    this.queue = []
    this.backlog.remove(this)
    this.resolveClosed()
    this.wakeReader()
    this.wakeWriter()
  }
}
