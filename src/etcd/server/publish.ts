import { hexOf, type Id64 } from '../../base/id64.ts'
import { encodeInternalRaftRequest } from '../../model/pb/etcdserverpb-codec.ts'
import { type InternalRaftRequest, internalRaftRequest } from '../../model/pb/etcdserverpb.ts'
import { encodeAttributes } from '../../model/pb/membership.ts'
import { requestTimeoutOf } from '../../model/recording/request-timeout.ts'
import { clusterVersionOf, minorOf, type Release } from '../../model/releases/releases.ts'
import { MIN_CLUSTER_VERSION } from './membership/known-cluster.ts'
import type { ServerState } from './server-state.ts'
import { v2Put } from './payload.ts'
import type { PendingProposal } from './proposals.ts'
import { propose } from './propose.ts'
import { downgradeEntry } from './rpc/downgrade.ts'
import type { PeerReleases, ServerHost } from './server-host.ts'

/** What a member tells the cluster by itself: its own name and addresses, and, as leader, the cluster's version. */

export const MONITOR_VERSION_MICROS = 5_000_000

/** Again after the time-out, until it is applied. */
export function publishAttributes(server: ServerState, host: ServerHost): void {
  const { id: memberId, name, clientURLs, etcd } = server.options
  const id = server.nextId()
  server.pending.set(id, { kind: 'publish' })
  host.wake(host.now + requestTimeoutOf(server.options.config), 'publish')
  const data =
    etcd.members === 'backend'
      ? request(id, { clusterMemberAttrSet: { memberId, name, clientURLs } })
      : v2Put(id, `/0/members/${hexOf(memberId)}/attributes`, encodeAttributes(name, clientURLs))
  propose(server, { id, data }, host)
}

function request(id: Id64, what: Partial<InternalRaftRequest>): Uint8Array {
  return encodeInternalRaftRequest(internalRaftRequest(id, what))
}

/**
 * The leader proposes what all members can do: the version of the oldest among them, or the one that the cluster goes back to. A
 * downgrade ends when all have come there.
 */
export function monitorVersions(server: ServerState, host: ServerHost): void {
  if (!server.isLeader || !mayChangeVersion(server)) return
  const peers = host.askPeers()
  const version = wantedVersion(server, peers)
  if (version !== null) {
    forget(server, 'version')
    const id = server.nextId()
    server.pending.set(id, { kind: 'version' })
    const isV3 = server.options.etcd.members === 'backend'
    const data = isV3
      ? request(id, { clusterVersionSet: { ver: version } })
      : v2Put(id, '/0/version', version)
    propose(server, { id, data }, host)
  }
  const target = targetOf(server)
  const isThere = (release: Release): boolean => clusterVersionOf(release) === target
  if (peers !== null && isThere(peers.oldest) && isThere(peers.newest)) {
    const [id, data] = downgradeEntry(server, { enabled: false, ver: '' })
    server.pending.set(id, { kind: 'version' })
    propose(server, { id, data }, host)
  }
  host.wake(host.now + MONITOR_VERSION_MICROS, 'monitor-versions')
}

/** null: it stays. */
function wantedVersion(server: ServerState, peers: PeerReleases | null): string | null {
  const { clusterVersion: known } = server
  const target = targetOf(server)
  // Nothing changes while one of them cannot be asked.
  if (peers === null) return known === null ? MIN_CLUSTER_VERSION : null
  if (target !== null && known !== null) return target === known ? null : target
  const version = clusterVersionOf(peers.oldest)
  return known === null || minorOf(version) > minorOf(known) ? version : null
}

/** Of a downgrade under way. */
function targetOf({ downgrade }: ServerState): string | null {
  return downgrade?.enabled === true ? downgrade.target : null
}

/** As soon as the peers can have answered. */
export function decideVersionSoon(server: ServerState, host: ServerHost): void {
  if (!server.isLeader || !mayChangeVersion(server)) return
  host.unwake('monitor-versions')
  host.wake(host.now + (host.askPeers()?.micros ?? MONITOR_VERSION_MICROS / 5), 'monitor-versions')
}

export function mayChangeVersion(server: ServerState): boolean {
  const { clusterVersion, options } = server
  return clusterVersion !== clusterVersionOf(options.etcd.release) || targetOf(server) !== null
}

/** Nobody waits any more for a proposal of this kind. */
export function forget(server: ServerState, kind: PendingProposal['kind']): void {
  for (const [id, pending] of server.pending) {
    if (pending.kind !== kind) continue
    server.pending.delete(id)
    server.waiting = server.waiting.filter((waiting) => waiting.id !== id)
  }
}
