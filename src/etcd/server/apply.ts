import { assert, defined } from '../../base/assert.ts'
import { decodeUtf8, EMPTY_BYTES } from '../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { decodeEntryPayload, type EntryPayload } from '../pb/etcdserverpb-codec.ts'
import type { DowngradeInfoSetRequest, InternalRaftRequest, V2Request } from '../pb/etcdserverpb.ts'
import { decodeConfChange } from '../pb/raftpb-codec.ts'
import { decodeMemberAttributes } from '../pb/membership.ts'
import type { ConfChange, Entry } from '../pb/raftpb.ts'
import { formatGoDuration } from '../../base/go-format.ts'
import type { MemberChangeError } from '../../model/events/membership.ts'
import type { EntryKind } from '../../model/events/entry-summary.ts'
import type { RevisionChange } from '../../model/events/replication.ts'
import type { KvStore } from '../mvcc/kv-store.ts'
import { applyV3 } from './apply-v3.ts'
import { minorNumberOf, type ReleaseBehavior } from '../../model/releases/releases.ts'
import { applyConfChangeV2, handleInvalidConfChange } from './membership/joint.ts'
import { onLeaderNoOpApplied } from './leadership.ts'
import { buildMemberChangeResponse, rejectMemberChange } from './membership/member-requests.ts'
import { onMembershipChanged, scheduleStopAfterRemoval } from './membership/members-changed.ts'
import {
  classifyMemberChange,
  INVALID_DOWNGRADE_ERROR,
  isClusterVersionNewer,
} from './membership/membership.ts'
import { isAlarmListEntry, classifyEntryPayload, memberIdFromV2Path } from './payload.ts'
import { serverRequestTimeout } from '../../model/recording/config.ts'
import { mayChangeClusterVersion, VERSION_MONITOR_INTERVAL_MICROS } from './publish.ts'
import { type ServerHost } from './server-host.ts'
import { initialClusterVersionLogLine, attributesPublishedLogLine } from './server-log.ts'
import { startServingClients } from './rpc/early-requests.ts'
import type { ServerState } from './server-state.ts'
import { updateStorageVersion } from './storage/storage-version.ts'

/**
 * Applies one committed entry, like etcd's apply.go, and responds to any client waiting on this member. After a
 * restart, entries that the backend already has are replayed: they update the membership but not the keys, and emit no
 * applied event.
 */
export function applyEntry(server: ServerState, entry: Entry, host: ServerHost): void {
  assert(entry.index > server.applied, 'entries are applied once and in order')
  server.applied = entry.index
  server.appliedTerm = entry.term
  server.term = entry.term
  const { consistentIndex } = server
  const isNew = entry.index > consistentIndex
  if (isNew) server.consistentIndex = entry.index
  // If the membership was loaded from the backend, it already reflects this replayed conf change.
  if (
    !isNew &&
    entry.type !== 'EntryNormal' &&
    server.options.etcd.members === 'backend' &&
    !isLostPromotion(server, entry)
  ) {
    // etcd still stops a member that replays a conf change after its own removal.
    if (server.membership.isRemoved(server.options.id)) scheduleStopAfterRemoval(host)
    return
  }
  const { rev } = server.kv
  const kind =
    entry.type === 'EntryNormal'
      ? applyNormal(server, entry, isNew, host)
      : entry.type === 'EntryConfChange'
        ? applyConfChange(server, entry, host)
        : applyConfChangeV2(server, entry, host)
  if (!isNew || server.exited) return
  if (server.options.etcd.has('leaves-index-behind') && isAlarmListEntry(entry))
    server.consistentIndex = consistentIndex
  const { kv } = server
  const change = kv.rev > rev ? describeNewestRevision(kv) : undefined
  host.event({ kind: 'applied', index: entry.index, term: entry.term, entry: kind, revision: kv.rev, change })
}

function describeNewestRevision(kv: KvStore): RevisionChange {
  let rows = 1
  while (kv.rowAt({ main: kv.rev, sub: rows }) !== undefined) rows++
  const row = defined(kv.rowAt({ main: kv.rev, sub: 0 }), 'a new revision has a row')
  if (row.kind === 'delete') return { rows, key: decodeUtf8(row.key), effect: 'deleted' }
  const isRecreated = row.kv.version === 1 && kv.keyIndex(row.kv.key).closed.length > 0
  return { rows, key: decodeUtf8(row.kv.key), effect: isRecreated ? 'recreated' : 'put' }
}

/**
 * Checks whether the entry promotes a member that the backend still lists as a learner, on a release that repairs this.
 */
function isLostPromotion({ options, membership }: ServerState, { type, data }: Entry): boolean {
  if (!options.etcd.repairsPromotions || type !== 'EntryConfChange') return false
  const change = decodeConfChange(data ?? EMPTY_BYTES)
  return (
    change.ok &&
    classifyMemberChange(change.value) === 'promoted' &&
    membership.member(change.value.nodeId)?.isLearner === true
  )
}

function applyConfChange(server: ServerState, entry: Entry, host: ServerHost): EntryKind {
  const decoded = decodeConfChange(entry.data ?? EMPTY_BYTES)
  assert(decoded.ok, 'a committed ConfChange decodes')
  const change = decoded.value
  const rejection = server.membership.validateChange(change)
  const state = server.node.applyConfChange(rejection === null ? change : { ...change, nodeId: ID_NONE })
  if (state === null) return handleInvalidConfChange(server, host)
  server.confState = state
  if (rejection === null) {
    const kind = classifyMemberChange(change)
    const applied = { index: entry.index, kind, id: change.nodeId }
    server.membership = server.membership.withChange(
      change,
      server.options.etcd.has('update-forgets-learner'),
    )
    onMembershipChanged(server, entry.index, [applied], host)
  }
  respondToConfChange(server, change, rejection, entry.index, host)
  return 'conf-change'
}

function respondToConfChange(
  server: ServerState,
  change: ConfChange,
  rejection: MemberChangeError | null,
  index: number,
  host: ServerHost,
): void {
  const pending = server.pending.get(change.id)
  if (pending?.kind !== 'client' || pending.member === null) return
  server.pending.delete(change.id)
  const { request, member, via } = pending
  if (rejection !== null) return rejectMemberChange(server, request, member, rejection, index, host)
  host.respond(request, buildMemberChangeResponse(server, member, change.nodeId, via))
}

function applyNormal(server: ServerState, entry: Entry, isNew: boolean, host: ServerHost): EntryKind {
  const payload = decodeEntryPayload(entry.data)
  assert(payload.ok, 'a committed entry decodes')
  const fatal =
    fatalErrorForEntry(server.options.etcd, payload.value, isNew) ?? unknownMemberPanic(server, payload.value)
  if (fatal !== null) server.exitFatally(fatal, host)
  if (server.exited) return classifyEntryPayload(payload.value)
  switch (payload.value.kind) {
    case 'empty':
      onLeaderNoOpApplied(server, host)
      break
    case 'v2':
      applyV2(server, payload.value.request, isNew, host)
      break
    case 'v3':
      applyV3Request(server, payload.value.request, isNew, entry.index, host)
      break
  }
  return classifyEntryPayload(payload.value)
}

/**
 * Returns etcd's panic if an entry, even a replayed one, publishes the attributes of a member that it never knew.
 * DIFF(etcd): etcd always checks this. Here only a run from real files does, whose db may be another cluster's.
 */
function unknownMemberPanic({ options, membership }: ServerState, payload: EntryPayload): string | null {
  if (options.config.dataDirs === undefined) return null
  const id = findPublishingMember(payload, options.etcd.dropsV2Puts)
  const isUnknown = id !== null && membership.member(id) === undefined && !membership.isRemoved(id)
  return isUnknown ? 'panic: failed to update; member unknown' : null
}

/** Returns the ID of the member that publishes its name and URLs in an entry, or null for any other entry. */
function findPublishingMember(payload: EntryPayload, dropsV2Puts: boolean): Id64 | null {
  if (payload.kind === 'v3') return payload.request.clusterMemberAttrSet?.memberId ?? null
  const path = payload.kind === 'v2' && !dropsV2Puts ? payload.request.path : ''
  return path.endsWith('/attributes') ? memberIdFromV2Path(path) : null
}

function applyV3Request(
  server: ServerState,
  request: InternalRaftRequest,
  isNew: boolean,
  index: number,
  host: ServerHost,
): void {
  const { clusterVersionSet, clusterMemberAttrSet, downgradeInfoSet, header } = request
  if (
    clusterVersionSet === undefined &&
    clusterMemberAttrSet === undefined &&
    downgradeInfoSet === undefined
  ) {
    if (!isNew) return
    // DIFF(etcd): real etcd only occasionally commits the backend at this point; here it always does.
    if (server.options.etcd.has('saves-index-before-rows'))
      server.backend.forceCommit(server.backendState, host)
    applyV3(server, request, host)
    server.backend.markDirtyAt(index, host)
    return
  }
  const { members, panicsOn } = server.options.etcd
  const isReplayed = members === 'v2-store' && panicsOn.newerRequests === null
  if (!isNew && !isReplayed) return
  if (clusterVersionSet !== undefined) setClusterVersion(server, clusterVersionSet.ver, host)
  if (clusterMemberAttrSet !== undefined) {
    const { memberId, name, clientURLs } = clusterMemberAttrSet
    setAttributes(server, memberId, name, clientURLs, host)
  }
  if (downgradeInfoSet !== undefined) setDowngrade(server, downgradeInfoSet, host)
  completeClusterProposal(server, header.id, host)
}

/** Applies the two v2 requests that are still in use: member attributes and the cluster version. */
function applyV2(server: ServerState, request: V2Request, isNew: boolean, host: ServerHost): void {
  const { dropsV2Puts, members } = server.options.etcd
  if (dropsV2Puts || (!isNew && members === 'backend')) return
  if (request.path === '/0/version') setClusterVersion(server, request.val, host)
  else if (request.path.endsWith('/attributes')) {
    const { name, clientURLs } = decodeMemberAttributes(request.val)
    setAttributes(server, memberIdFromV2Path(request.path), name, clientURLs, host)
  }
  completeClusterProposal(server, request.id, host)
}

function setClusterVersion(server: ServerState, version: string, host: ServerHost): void {
  const { clusterVersion: before } = server
  if (before === null) host.log(initialClusterVersionLogLine(version, server.options.clusterId))
  server.clusterVersion = version
  server.backend.markDirty(host)
  updateStorageVersion(server, host)
  // After a downgrade, force a snapshot so that the older release does not have to read newer entries.
  if (before !== null && minorNumberOf(version) < minorNumberOf(before))
    server.snapshots = { ...server.snapshots, forced: true }
  if (!mayChangeClusterVersion(server)) host.clearTimer('monitor-versions')
}

/** Applies a downgrade request. Only the log of a real data directory has one. */
function setDowngrade(
  server: ServerState,
  { enabled, ver }: DowngradeInfoSetRequest,
  host: ServerHost,
): void {
  server.downgrade = { enabled, target: ver }
  server.backend.markDirty(host)
  if (server.isLeader) host.setTimer(host.now + VERSION_MONITOR_INTERVAL_MICROS, 'monitor-versions')
}

function setAttributes(
  server: ServerState,
  id: Id64,
  name: string,
  clientURLs: readonly string[],
  host: ServerHost,
): void {
  server.membership = server.membership.withAttributes(id, name, clientURLs)
  server.backend.markDirty(host)
}

/** Completes a pending cluster-level proposal, such as publishing the member's attributes. */
function completeClusterProposal(server: ServerState, id: Id64, host: ServerHost): void {
  const pending = server.pending.get(id)
  if (pending === undefined) return
  server.pending.delete(id)
  if (pending.kind !== 'publish') return
  const { name, clientURLs, clusterId } = server.options
  host.log(
    attributesPublishedLogLine(
      name,
      clientURLs,
      clusterId,
      formatGoDuration(serverRequestTimeout(server.options.config)),
    ),
  )
  host.clearTimer('publish')
  if (!server.options.etcd.has('keeps-old-members'))
    server.backend.dropUnknownMembers(server.backendState, host)
  startServingClients(server, host)
}

const V2_ENTRY_PANIC = 'panic: unmarshal should never fail (proto: cannot parse invalid wire-format data)'

/**
 * Returns the fatal error for an entry that this release cannot apply, or that sets a newer cluster version. Returns
 * null if there is none.
 * `isNew` is true if the backend has not applied the entry yet. Older entries are replayed only by releases that keep
 * members in the v2 store.
 */
function fatalErrorForEntry(etcd: ReleaseBehavior, payload: EntryPayload, isNew: boolean): string | null {
  const { otherV2, newerRequests } = etcd.panicsOn
  if (payload.kind === 'empty') return null
  if (payload.kind === 'v2') {
    const { path, val } = payload.request
    if (etcd.has('panics-on-v2-entries')) return V2_ENTRY_PANIC
    if (path !== '/0/version' && !path.endsWith('/attributes')) return otherV2
    return path === '/0/version' && isClusterVersionNewer(val, etcd) ? INVALID_DOWNGRADE_ERROR : null
  }
  const { clusterVersionSet, clusterMemberAttrSet, downgradeInfoSet, auth, other } = payload.request
  const isClusterRequest =
    clusterVersionSet !== undefined || clusterMemberAttrSet !== undefined || downgradeInfoSet !== undefined
  const isNewerRequest = isClusterRequest || auth?.call === 'auth_status' || other !== undefined
  if (isNewerRequest && newerRequests !== null) return isNew ? newerRequests : null
  return clusterVersionSet !== undefined && isClusterVersionNewer(clusterVersionSet.ver, etcd)
    ? INVALID_DOWNGRADE_ERROR
    : null
}
