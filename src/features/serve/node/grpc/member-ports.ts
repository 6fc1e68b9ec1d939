import { setTimeout as sleep } from 'node:timers/promises'
import { createServer, type Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { ServerCredentials, type ConnectionInjector } from '@grpc/grpc-js'

import { normalizeHostPort } from '../../../../etcd/etcdctl/peer-urls.ts'
import type { Name } from '../../../../model/name.ts'
import type { RecordedInput } from '../../../../model/recording/recording.ts'
import { listenOnLoopback, LOOPBACK_HOST } from '../../../../node/loopback.ts'
import type { LiveCluster, PortState } from '../live-cluster.ts'
import { ETCD_CLIENT_PORT, MAX_PORT } from '../session-ports.ts'
import { GrpcServerFactory } from './grpc-server.ts'

const RETRY_MILLIS = 500

export interface MemberPorts {
  /** The port of each member that has had one. */
  readonly ports: ReadonlyMap<Name, number>
  /** Returns whether the member holds its port now. If it does not, another program may. */
  readonly isListening: (member: Name) => boolean
  close(): Promise<void>
}

/** Keeps one gRPC port per member in the state that `cluster` reports for it. */
export function openMemberPorts(cluster: LiveCluster, notify: (sentence: string) => void): MemberPorts {
  const processes = new Map<Name, ProcessPort>()
  /** The port that each member last listened on, or was given at the start. */
  const ports = new Map<Name, number>()
  /** The ports that `etcd` lines have asked for with `--advertise-client-urls`. */
  const requestedPorts = new Map<Name, number | undefined>()
  const servers = new GrpcServerFactory(cluster, ports)
  let isClosed = false

  /** Listens for as long as the process lives. An added member that has not asked for a port gets the next free one. */
  async function listen(member: Name, process: ProcessPort): Promise<void> {
    const own = requestedPorts.get(member) ?? ports.get(member)
    let port = own ?? Math.max(...ports.values())
    for (let hasWarned = false; process.acceptsConnections;) {
      if (own === undefined) port = nextUsablePort(port)
      const result = await listenOnLoopback(process.listener, port)
      if (result.ok) {
        if (hasWarned || ports.get(member) !== result.value)
          notify(`${member} serves clients at ${LOOPBACK_HOST}:${result.value}.`)
        ports.set(member, result.value)
        if (!process.acceptsConnections) process.listener.close()
        return
      }
      if (own === undefined && port !== 0) continue
      if (!hasWarned) notify(`${member} cannot serve clients yet: ${result.error}.`)
      hasWarned = true
      await sleep(RETRY_MILLIS, null, { ref: false })
    }
  }

  function onPortState(member: Name, state: PortState): void {
    const running = processes.get(member)
    running?.setState(state)
    if (state === 'closed') processes.delete(member)
    else if (running === undefined && !isClosed) {
      const process = new ProcessPort(servers, member)
      processes.set(member, process)
      process.setState(state)
      void listen(member, process)
    }
  }

  function onInput({ input }: RecordedInput): void {
    if (input.kind === 'launch' && input.clientURLs !== undefined)
      requestedPorts.set(input.member, findUsablePort(input.clientURLs.split(',')))
  }

  for (const { name, identity } of cluster.sim.members) {
    const port = findUsablePort(identity.clientURLs)
    if (port !== undefined) ports.set(name, port)
  }
  for (const { name } of cluster.sim.members) onPortState(name, cluster.portState(name))
  const unsubscribe = cluster.subscribe({ onInput, onPortState })
  return {
    ports,
    isListening: (member) => processes.get(member)?.listener.listening === true,
    close() {
      isClosed = true
      unsubscribe()
      for (const member of processes.keys()) onPortState(member, 'closed')
      return Promise.resolve()
    },
  }
}

/** Returns the port of the first client URL on loopback, other than etcd's own. */
function findUsablePort(clientURLs: readonly string[]): number | undefined {
  return clientURLs
    .map((url) => normalizeHostPort(url).split(':'))
    .flatMap(([host, port]) => (host === LOOPBACK_HOST ? [Number(port)] : []))
    .find((port) => Number.isInteger(port) && port > 0 && port <= MAX_PORT && port !== ETCD_CLIENT_PORT)
}

/** Returns the port to try after `port`, or 0 for any free one if there is none. */
function nextUsablePort(port: number): number {
  if (port <= 0 || port >= MAX_PORT) return 0
  return port + (port + 1 === ETCD_CLIENT_PORT ? 2 : 1)
}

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
class ProcessPort {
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
