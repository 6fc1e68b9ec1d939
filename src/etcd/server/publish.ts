import { idToHex, type Id64 } from '../../base/id64.ts'
import { encodeInternalRaftRequest } from '../pb/etcdserverpb-codec.ts'
import { type InternalRaftRequest, createInternalRaftRequest } from '../pb/etcdserverpb.ts'
import { encodeMemberAttributes } from '../pb/membership.ts'
import { serverRequestTimeout } from '../../model/recording/config.ts'
import { clusterVersionOf, minorNumberOf } from '../../model/releases/releases.ts'
import { MIN_CLUSTER_VERSION } from './membership/membership.ts'
import type { ServerState } from './server-state.ts'
import { encodeV2Put } from './payload.ts'
import type { PendingProposal } from './proposals.ts'
import { proposeOrQueue } from './propose.ts'
import type { ServerHost } from './server-host.ts'

/** Interval at which the leader checks the members' versions and updates the cluster version. */

export const VERSION_MONITOR_INTERVAL_MICROS = 5_000_000

/** Proposes this member's name and client URLs to the cluster, retrying after each timeout until they are applied. */
export function publishAttributes(server: ServerState, host: ServerHost): void {
  const { id: memberId, name, clientURLs, etcd } = server.options
  const id = server.nextId()
  server.pending.set(id, { kind: 'publish' })
  host.setTimer(host.now + serverRequestTimeout(server.options.config), 'publish')
  const data =
    etcd.members === 'backend'
      ? encodeV3Request(id, { clusterMemberAttrSet: { memberId, name, clientURLs } })
      : encodeV2Put(
          id,
          `/0/members/${idToHex(memberId)}/attributes`,
          encodeMemberAttributes(name, clientURLs),
        )
  proposeOrQueue(server, { id, data }, host)
}

function encodeV3Request(id: Id64, body: Partial<InternalRaftRequest>): Uint8Array {
  return encodeInternalRaftRequest(createInternalRaftRequest(id, body))
}

/**
 * On the leader, proposes the cluster version: that of the members' release. If a real data directory has a downgrade in
 * progress, it proposes the target instead, and ends the downgrade if the members run the target.
 */
export function monitorVersions(server: ServerState, host: ServerHost): void {
  if (!server.isLeader || !mayChangeClusterVersion(server)) return
  const reachesAll = host.peerRoundTripMicros() !== null
  const version = decideClusterVersion(server, reachesAll)
  if (version !== null) {
    dropPendingProposals(server, 'version')
    const id = server.nextId()
    server.pending.set(id, { kind: 'version' })
    const isV3 = server.options.etcd.members === 'backend'
    const data = isV3
      ? encodeV3Request(id, { clusterVersionSet: { ver: version } })
      : encodeV2Put(id, '/0/version', version)
    proposeOrQueue(server, { id, data }, host)
  }
  if (reachesAll && downgradeTarget(server) === clusterVersionOf(server.options.etcd.release)) {
    const id = server.nextId()
    const data = encodeV3Request(id, { downgradeInfoSet: { enabled: false, ver: '' } })
    server.pending.set(id, { kind: 'version' })
    proposeOrQueue(server, { id, data }, host)
  }
  host.setTimer(host.now + VERSION_MONITOR_INTERVAL_MICROS, 'monitor-versions')
}

/** Returns the cluster version to propose, or null if it should not change. */
function decideClusterVersion(server: ServerState, reachesAll: boolean): string | null {
  const { clusterVersion: known } = server
  const target = downgradeTarget(server)
  // Do not change the version while any member is unreachable.
  if (!reachesAll) return known === null ? MIN_CLUSTER_VERSION : null
  if (target !== null && known !== null) return target === known ? null : target
  const version = clusterVersionOf(server.options.etcd.release)
  return known === null || minorNumberOf(version) > minorNumberOf(known) ? version : null
}

/** Returns the target version of the downgrade in progress, or null if there is none. */
function downgradeTarget({ downgrade }: ServerState): string | null {
  return downgrade?.enabled === true ? downgrade.target : null
}

/** Schedules a cluster version check for as soon as the peers can have responded. */
export function scheduleVersionCheck(server: ServerState, host: ServerHost): void {
  if (!server.isLeader || !mayChangeClusterVersion(server)) return
  host.clearTimer('monitor-versions')
  host.setTimer(
    host.now + (host.peerRoundTripMicros() ?? VERSION_MONITOR_INTERVAL_MICROS / 5),
    'monitor-versions',
  )
}

export function mayChangeClusterVersion(server: ServerState): boolean {
  const { clusterVersion, options } = server
  return clusterVersion !== clusterVersionOf(options.etcd.release) || downgradeTarget(server) !== null
}

/** Drops all pending and queued proposals of the given kind. */
export function dropPendingProposals(server: ServerState, kind: PendingProposal['kind']): void {
  for (const [id, pending] of server.pending) {
    if (pending.kind !== kind) continue
    server.pending.delete(id)
    server.queuedProposals = server.queuedProposals.filter((waiting) => waiting.id !== id)
  }
}
