import { createServer, type Socket } from 'node:net'
import { Duplex } from 'node:stream'

import { ServerCredentials, type ConnectionInjector } from '@grpc/grpc-js'

import type { Name } from '../../../../model/name.ts'
import type { PortState } from '../live-cluster.ts'
import type { GrpcServerFactory } from './grpc-server.ts'

/** The most connections to one member. Further ones are closed at once. */
const MAX_CONNECTIONS = 256
/** The time for the last responses of a process to pass through the gRPC library, before its sockets close. */
const LINGER_MILLIS = 10
/** The longest delay of a timer. The simulated member decides when it stops waiting for its streams. */
const FOREVER_MILLIS = 2 ** 31 - 1
const HTTP2_PREFACE = 'PRI * HTTP/2.0'
const HTTP1_REPLY = `HTTP/1.1 505 HTTP Version Not Supported\r
Content-Type: text/plain\r
Connection: close\r
\r
This is a simulated etcd member, which serves only gRPC without TLS: use etcdctl or a client library.
`

/** The client port of one process of a member, from its start until it exits. */
export class ProcessPort {
  readonly listener = createServer({ noDelay: true, pauseOnConnect: true }, (socket) => this.accept(socket))
  private readonly sockets = new Map<Socket, () => void>()
  private readonly injector: ConnectionInjector
  private state: PortState = 'frozen'

  constructor(servers: GrpcServerFactory, member: Name) {
    this.listener.maxConnections = MAX_CONNECTIONS
    // A failed `accept`, as when the process is out of file descriptors, loses only that connection.
    this.listener.on('error', () => undefined)
    this.injector = servers
      .create(member, () => this.state === 'closed')
      .createConnectionInjector(ServerCredentials.createInsecure())
  }

  get acceptsConnections(): boolean {
    return this.state === 'open' || this.state === 'frozen'
  }

  setState(state: PortState): void {
    this.state = state
    for (const updateFlow of this.sockets.values()) updateFlow()
    if (!this.acceptsConnections) this.listener.close()
    if (state === 'draining') this.injector.drain(FOREVER_MILLIS)
    if (state !== 'closed') return
    setTimeout(() => {
      for (const socket of this.sockets.keys()) socket.destroy()
    }, LINGER_MILLIS)
  }

  /** Connects a socket to gRPC through a stream. Given the socket itself, HTTP/2 would read it even while it is paused. */
  private accept(socket: Socket): void {
    let isBackedUp = false
    let isFirstChunk = true
    const updateFlow = (): void => {
      const isReading = (this.state === 'open' || this.state === 'draining') && !isBackedUp
      if (isReading) socket.resume()
      else socket.pause()
    }
    const connection = new Duplex({
      read() {
        isBackedUp = false
        updateFlow()
      },
      writev: (chunks, done) =>
        void socket.write(Buffer.concat(chunks.map(({ chunk }) => chunk as Buffer)), () => done()),
      final: (done) => void socket.end(done),
      destroy(_error, done) {
        socket.destroy()
        done(null)
      },
    })
    socket.on('data', (chunk: Buffer) => {
      if (isFirstChunk) {
        isFirstChunk = false
        if (!HTTP2_PREFACE.startsWith(chunk.toString('latin1', 0, HTTP2_PREFACE.length)))
          return void socket.removeAllListeners('data').end(HTTP1_REPLY)
        this.injector.injectConnection(connection)
      }
      isBackedUp = !connection.push(chunk)
      if (isBackedUp) socket.pause()
    })
    // An error, such as a reset by the client, is followed by `close`.
    socket.on('error', () => undefined)
    socket.on('close', () => {
      this.sockets.delete(socket)
      connection.destroy()
    })
    this.sockets.set(socket, updateFlow)
    updateFlow()
  }
}
