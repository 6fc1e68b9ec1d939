import { setTimeout as sleep } from 'node:timers/promises'

import { normalizeHostPort } from '../../../../etcd/etcdctl/peer-urls.ts'
import type { Name } from '../../../../model/name.ts'
import type { LiveCluster, PortState } from '../live-cluster.ts'
import { ETCD_CLIENT_PORT, listenOnLoopback, LOOPBACK_HOST, MAX_PORT } from '../loopback.ts'
import { GrpcServerFactory } from './grpc-server.ts'
import { ProcessPort } from './process-port.ts'

const RETRY_MILLIS = 500

/** Keeps one gRPC port per member in the state that `cluster` reports for it. */
export function openMemberPorts(
  cluster: LiveCluster,
  notify: (sentence: string) => void,
): { close(): Promise<void> } {
  const processes = new Map<Name, ProcessPort>()
  /** The port that each member last listened on, or was given at the start. */
  const ports = new Map<Name, number>()
  const servers = new GrpcServerFactory(cluster, ports)
  let isClosed = false

  /** Listens for as long as the process lives. A member that does not advertise a usable port gets the next free one. */
  async function listen(member: Name, process: ProcessPort): Promise<void> {
    const own = advertisedPort(cluster, member) ?? ports.get(member)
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

  for (const { name } of cluster.sim.members) {
    const port = advertisedPort(cluster, name)
    if (port !== undefined) ports.set(name, port)
  }
  for (const { name } of cluster.sim.members) onPortState(name, cluster.portState(name))
  const unsubscribe = cluster.subscribe({ onPortState })
  return {
    close() {
      isClosed = true
      unsubscribe()
      for (const member of processes.keys()) onPortState(member, 'closed')
      return Promise.resolve()
    },
  }
}

/** Returns the port of a member's first client URL on loopback, other than etcd's own. */
function advertisedPort(cluster: LiveCluster, member: Name): number | undefined {
  return cluster.sim
    .member(member)
    .identity.clientURLs.map((url) => normalizeHostPort(url).split(':'))
    .flatMap(([host, port]) => (host === LOOPBACK_HOST ? [Number(port)] : []))
    .find((port) => Number.isInteger(port) && port > 0 && port <= MAX_PORT && port !== ETCD_CLIENT_PORT)
}

/** Returns the port to try after `port`, or 0 for any free one if there is none. */
function nextUsablePort(port: number): number {
  if (port <= 0 || port >= MAX_PORT) return 0
  return port + (port + 1 === ETCD_CLIENT_PORT ? 2 : 1)
}
