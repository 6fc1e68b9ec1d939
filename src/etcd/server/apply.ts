import { assert } from '../../base/assert.ts'
import { NO_BYTES } from '../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { decodePayload } from '../../model/pb/etcdserverpb-codec.ts'
import type { DowngradeInfoSetRequest, InternalRaftRequest, Request } from '../../model/pb/etcdserverpb.ts'
import { decodeConfChange } from '../../model/pb/raftpb-codec.ts'
import { decodeAttributes } from '../../model/pb/membership.ts'
import type { ConfChange, Entry } from '../../model/pb/raftpb.ts'
import { goDuration } from '../../base/go-duration.ts'
import type { MemberRefusal } from '../../model/events/member-refusal.ts'
import type { EntryKind } from '../../model/events/trace.ts'
import { applyV3 } from './apply-v3.ts'
import { minorOf } from '../../model/releases/releases.ts'
import { applyJoint, unfitChange } from './membership/joint.ts'
import { diesOfEntry } from './membership/foreign-entry.ts'
import { leaderReady } from './leadership.ts'
import { changedAnswer, refuseChange } from './membership/member-requests.ts'
import { membersChanged } from './membership/members-changed.ts'
import { kindOfChange } from './membership/membership.ts'
import { asksForAlarms, kindOf, memberOfPath } from './payload.ts'
import { requestTimeoutOf } from '../../model/recording/request-timeout.ts'
import { mayChangeVersion, MONITOR_VERSION_MICROS } from './publish.ts'
import { downgradeAnswer } from './rpc/downgrade.ts'
import { success, type ServerHost } from './server-host.ts'
import { firstVersionLine, publishedLine } from './server-log.ts'
import { serveClients } from './rpc/early-requests.ts'
import type { ServerState } from './server-state.ts'
import { markLayout } from './storage/layout.ts'

/**
 * Applies one committed entry, as etcd's apply.go, and answers whoever waits for it here. After a restart entries come again that
 * the backend holds already: they change the members, not the keys, and are not told again.
 */
export function applyEntry(server: ServerState, entry: Entry, host: ServerHost): void {
  assert(entry.index > server.applied, 'entries are applied once and in order')
  server.applied = entry.index
  server.appliedTerm = entry.term
  server.term = entry.term
  const { consistentIndex } = server
  const isNew = entry.index > consistentIndex
  if (isNew) server.consistentIndex = entry.index
  // A start that found the members in the backend knows already what such an entry changed.
  if (
    !isNew &&
    entry.type !== 'EntryNormal' &&
    server.options.etcd.members === 'backend' &&
    !isForgotten(server, entry)
  )
    return
  const kind =
    entry.type === 'EntryNormal'
      ? applyNormal(server, entry, isNew, host)
      : entry.type === 'EntryConfChange'
        ? applyConfChange(server, entry, host)
        : applyJoint(server, entry, host)
  if (!isNew || server.dead) return
  if (server.options.etcd.has('leaves-index-behind') && asksForAlarms(entry))
    server.consistentIndex = consistentIndex
  host.event({ kind: 'applied', index: entry.index, term: entry.term, entry: kind, revision: server.kv.rev })
}

/** It promotes a member that the backend still calls a learner, and the release makes up for that. */
function isForgotten({ options, membership }: ServerState, { type, data }: Entry): boolean {
  if (!options.etcd.mendsPromotions || type !== 'EntryConfChange') return false
  const change = decodeConfChange(data ?? NO_BYTES)
  return (
    change.ok &&
    kindOfChange(change.value) === 'promoted' &&
    membership.member(change.value.nodeId)?.isLearner === true
  )
}

function applyConfChange(server: ServerState, entry: Entry, host: ServerHost): EntryKind {
  const decoded = decodeConfChange(entry.data ?? NO_BYTES)
  assert(decoded.ok, 'a committed ConfChange decodes')
  const change = decoded.value
  const refusal = server.membership.refuses(change)
  const state = server.node.applyConfChange(refusal === null ? change : { ...change, nodeId: ID_NONE })
  if (state === null) return unfitChange(server, host)
  server.confState = state
  if (refusal === null) {
    const kind = kindOfChange(change)
    const made = { index: entry.index, kind, id: change.nodeId }
    server.membership = server.membership.with(change, server.options.etcd.has('update-forgets-learner'))
    membersChanged(server, entry.index, [made], host)
  }
  answerChange(server, change, refusal, entry.index, host)
  return 'conf-change'
}

function answerChange(
  server: ServerState,
  change: ConfChange,
  refusal: MemberRefusal | null,
  index: number,
  host: ServerHost,
): void {
  const pending = server.pending.get(change.id)
  if (pending?.kind !== 'client' || pending.member === null) return
  server.pending.delete(change.id)
  const { request, member, via } = pending
  if (refusal !== null) return refuseChange(server, request, member, refusal, index, host)
  host.answer(request, changedAnswer(server, member, change.nodeId, via))
}

function applyNormal(server: ServerState, entry: Entry, isNew: boolean, host: ServerHost): EntryKind {
  const payload = decodePayload(entry.data)
  assert(payload.ok, 'a committed entry decodes')
  const end = diesOfEntry(server.options.etcd, payload.value, isNew)
  if (end !== null) server.die(end, host)
  if (server.dead) return kindOf(payload.value)
  switch (payload.value.kind) {
    case 'empty':
      leaderReady(server, host)
      break
    case 'v2':
      applyV2(server, payload.value.request, isNew, host)
      break
    case 'v3':
      applyV3Request(server, payload.value.request, isNew, entry.index, host)
      break
  }
  return kindOf(payload.value)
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
    // DIFF(etcd): there the db is saved in between now and then, here always.
    if (server.options.etcd.has('saves-index-before-rows')) server.backend.forceCommit(server.stored, host)
    applyV3(server, request, host)
    server.backend.changedBy(index, host)
    return
  }
  const { members, diesOf } = server.options.etcd
  const isReplayed = members === 'v2-store' && diesOf.newerRequests === null
  if (!isNew && !isReplayed) return
  if (clusterVersionSet !== undefined) setClusterVersion(server, clusterVersionSet.ver, host)
  if (clusterMemberAttrSet !== undefined) {
    const { memberId, name, clientURLs } = clusterMemberAttrSet
    setAttributes(server, memberId, name, clientURLs, host)
  }
  if (downgradeInfoSet !== undefined) setDowngrade(server, downgradeInfoSet, host)
  answerOwn(server, header.id, host)
}

/** The v2 store's two survivors: a member's name, and the cluster's version. */
function applyV2(server: ServerState, request: Request, isNew: boolean, host: ServerHost): void {
  const { dropsV2Puts, members } = server.options.etcd
  if (dropsV2Puts || (!isNew && members === 'backend')) return
  if (request.path === '/0/version') setClusterVersion(server, request.val, host)
  else if (request.path.endsWith('/attributes')) {
    const { name, clientURLs } = decodeAttributes(request.val)
    setAttributes(server, memberOfPath(request.path), name, clientURLs, host)
  }
  answerOwn(server, request.id, host)
}

function setClusterVersion(server: ServerState, version: string, host: ServerHost): void {
  const { clusterVersion: before } = server
  if (before === null) host.log(firstVersionLine(version, server.options.clusterId))
  server.clusterVersion = version
  server.backend.changed(host)
  markLayout(server, host)
  // An older release must not have to read what this one has written.
  if (before !== null && minorOf(version) < minorOf(before))
    server.snapshots = { ...server.snapshots, forced: true }
  if (!mayChangeVersion(server)) host.unwake('monitor-versions')
}

function setDowngrade(
  server: ServerState,
  { enabled, ver }: DowngradeInfoSetRequest,
  host: ServerHost,
): void {
  server.downgrade = { enabled, target: ver }
  server.backend.changed(host)
  if (server.isLeader) host.wake(host.now + MONITOR_VERSION_MICROS, 'monitor-versions')
}

function setAttributes(
  server: ServerState,
  id: Id64,
  name: string,
  clientURLs: readonly string[],
  host: ServerHost,
): void {
  server.membership = server.membership.published(id, name, clientURLs)
  server.backend.changed(host)
}

/** What a member or a leader told the cluster by itself has arrived. */
function answerOwn(server: ServerState, id: Id64, host: ServerHost): void {
  const pending = server.pending.get(id)
  if (pending === undefined) return
  server.pending.delete(id)
  if (pending.kind === 'client') return host.answer(pending.request, success(server, downgradeAnswer(server)))
  if (pending.kind !== 'publish') return
  const { name, clientURLs, clusterId } = server.options
  host.log(publishedLine(name, clientURLs, clusterId, goDuration(requestTimeoutOf(server.options.config))))
  host.unwake('publish')
  if (!server.options.etcd.has('keeps-old-members')) server.backend.dropStrangers(server.stored, host)
  serveClients(server, host)
}
