import type { ServerDuplexStream } from '@grpc/grpc-js'

import { MAX_REQUEST_MESSAGE_BYTES } from '../../../../model/input/request-parse.ts'
import { approximateBytes } from '../call-limits.ts'
import { RpcError } from './rpc-error.ts'
import type { WireCodec } from './wire-codec.ts'

/** The most bytes that may wait for slow readers, in all streams together. */
const MAX_BACKLOG_BYTES = 64 * 1024 * 1024
/** The memory that a queued message takes besides its bytes. */
const QUEUED_MESSAGE_OVERHEAD_BYTES = 200

/** A message up to this size is not counted while it is the only one of its stream. */
const SMALL_MESSAGE_BYTES = 4096
const MAX_RESPONSE_BYTES = MAX_BACKLOG_BYTES / 2

const tooSlowError = (): RpcError =>
  new RpcError('Unavailable', 'etcdscope: a client reads its responses too slowly')

/** The responses of a session that its clients have not read yet. */
export class ResponseBacklog {
  /** The bytes that connections have taken but not sent. Unlike queued ones, they cannot be dropped. */
  writingBytes = 0
  private readonly queuedByStream = new Map<RpcStream, number>()
  private queuedBytes = 0

  /**
   * Fails the streams with the longest queues until `bytes` more fit, and returns whether they do.
   * DIFF(etcd): etcd stops sending to a slow watcher and catches it up later. Here its client has to resume the watch.
   */
  makeRoom(bytes: number): boolean {
    while (this.writingBytes + this.queuedBytes + bytes > MAX_BACKLOG_BYTES) {
      if (this.queuedBytes === 0) return false
      const [slowest] = [...this.queuedByStream].reduce((a, b) => (b[1] > a[1] ? b : a))
      slowest.fail(tooSlowError())
    }
    return true
  }

  /** Counts bytes that a stream has queued or, if negative, taken from its queue. */
  add(stream: RpcStream, bytes: number): void {
    this.queuedByStream.set(stream, (this.queuedByStream.get(stream) ?? 0) + bytes)
    this.queuedBytes += bytes
  }

  remove(stream: RpcStream): void {
    this.queuedBytes -= this.queuedByStream.get(stream) ?? 0
    this.queuedByStream.delete(stream)
  }
}

/** The messages of one gRPC call in both directions. A unary call is a stream with one message each way. */
export class RpcStream {
  private readonly grpc: ServerDuplexStream<Buffer, Buffer>
  private readonly codecs: { readonly request: WireCodec; readonly response: WireCodec }
  private readonly backlog: ResponseBacklog
  /** Resolves when the call has ended, has failed, or was canceled by its client or its deadline. */
  readonly closed: Promise<void>
  isClosed = false
  private resolveClosed = (): void => undefined
  private wakeReader = (): void => undefined
  private wakeWriter = (): void => undefined
  private queue: Buffer[] = []
  private isWriting = false
  private writingBytes = 0

  constructor(
    grpc: ServerDuplexStream<Buffer, Buffer>,
    codecs: { readonly request: WireCodec; readonly response: WireCodec },
    backlog: ResponseBacklog,
  ) {
    this.grpc = grpc
    this.codecs = codecs
    this.backlog = backlog
    this.closed = new Promise((resolve) => (this.resolveClosed = resolve))
    grpc.on('readable', () => this.wakeReader())
    grpc.on('end', () => this.wakeReader())
    grpc.on('cancelled', () => {
      this.setWritingBytes(0)
      this.close()
    })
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
    const size = approximateBytes(message, MAX_RESPONSE_BYTES)
    if (size > MAX_RESPONSE_BYTES)
      return this.fail(
        new RpcError(
          'ResourceExhausted',
          `etcdscope: a response is limited to ${MAX_RESPONSE_BYTES / 2 ** 20} MB`,
        ),
      )
    if ((this.isWriting || size > SMALL_MESSAGE_BYTES) && !this.backlog.makeRoom(size))
      this.fail(tooSlowError())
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
    this.setWritingBytes(bytes.length > SMALL_MESSAGE_BYTES ? bytes.length : 0)
    this.grpc.write(bytes, () => {
      this.setWritingBytes(0)
      const next = this.queue.shift()
      if (next === undefined) {
        this.isWriting = false
        return this.wakeWriter()
      }
      this.write(next)
      this.backlog.add(this, -next.length - QUEUED_MESSAGE_OVERHEAD_BYTES)
    })
  }

  private setWritingBytes(bytes: number): void {
    this.backlog.writingBytes += bytes - this.writingBytes
    this.writingBytes = bytes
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
