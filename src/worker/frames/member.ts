import { idToHex, ID_NONE, type Id64 } from '../../base/id64.ts'
import type { FileInfo } from '../../etcd/disk/disk.ts'
import type { RaftStatus } from '../../etcd/raft/status.ts'
import { isDiskFullError } from '../../etcd/server/storage/no-space.ts'
import type { ServerState } from '../../etcd/server/server-state.ts'
import { findElectionTimer } from '../../sim/cluster/election-race.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import { parseWalSegmentPath } from '../../etcd/wal/segments.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import {
  type ElectionVotesView,
  type DiskView,
  type MemberView,
  type PeerProgressView,
  type QuorumCheckView,
  MAX_LISTED_KEYS,
  type KeyListView,
  type SameTermEntryRange,
  MAX_LISTED_SEGMENTS,
} from '../../model/frames/world.ts'
import { configuredQuorum } from '../../model/recording/config.ts'
import type { Name } from '../../model/name.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import { maskStoredValue } from '../../model/stored-objects.ts'
import { MAX_FRAME_TEXT } from '../../model/events/abridge.ts'
import { isBackgroundKey } from '../../model/application.ts'
import { buildDataFilesView, describeDbFile } from './data-files.ts'

/** Builds the page's view of a member. A member that is down shows the state on its disk. */
export function buildMemberView(sim: Simulation, member: SimMember): MemberView {
  return member.server === null ? projectDown(sim, member) : projectRunning(sim, member)
}

function projectRunning(sim: Simulation, member: SimMember): MemberView {
  const server = member.server
  if (server === null) return projectDown(sim, member)
  const { node } = server
  const status = node.status()
  const first = node.firstIndex
  return {
    name: member.name,
    id: idToHex(member.id),
    clusterId: idToHex(member.identity.clusterId),
    status: member.status,
    isLearner: member.membershipStatus === 'learner',
    isVoter: member.membershipStatus === 'voter',
    unstarted: member.unstarted,
    ...(member.identity.joins && { isAdded: true }),
    ...(member.identity.replaces !== undefined && { replaces: member.identity.replaces }),
    ...(member.isStopping && { isStopping: true }),
    ...(server.api.earlyRequests !== null && { isStarting: true }),
    role: status.role,
    term: status.term,
    vote: nameOf(sim, status.vote),
    lead: nameOf(sim, status.lead),
    believesItLeads: server.isLeader,
    voterSets: [status.voters, status.votersOutgoing]
      .filter((ids) => ids.length > 0)
      .map((ids) => {
        const names = namesInMemberOrder(sim, ids)
        return {
          names,
          quorum: configuredQuorum(sim.config, ids.length),
          ...(names.length < ids.length && { isIncomplete: true as const }),
        }
      }),
    runs: splitLogByTerm(first, status.lastIndex, (index) => node.term(index)),
    firstIndex: first,
    last: { index: status.lastIndex, term: status.lastTerm },
    snapshotIndex: server.snapshots.last,
    durable: findDurableEnd(server),
    commit: status.committed,
    applied: server.applied,
    revision: server.kv.rev,
    list: buildKeyListView(server.kv, member.lastKvStore),
    timer: findElectionTimer(member, status),
    quorumCheck: quorumCheckOf(sim, member, status),
    ballots: ballotsOf(sim, status),
    transferee: nameOf(sim, status.leadTransferee),
    progress: status.role === 'leader' ? progressOf(sim, status) : null,
    disk: diskOf(sim, member),
    files: buildDataFilesView(member.disk),
    tickMicros: member.tickMicros,
  }
}

/** Builds the view of a stopped member from its disk: a follower in its persisted term. */
function projectDown(sim: Simulation, member: SimMember): MemberView {
  const kept = member.diskState
  const entries = kept?.entries ?? []
  const before = kept?.snapshot ?? { index: 0, term: 0 }
  const first = before.index + 1
  const last = entries.at(-1) ?? before
  const commit = kept?.hardState.commit ?? 0
  return {
    name: member.name,
    id: idToHex(member.id),
    clusterId: idToHex(member.identity.clusterId),
    status: 'down',
    isLearner: member.membershipStatus === 'learner',
    isVoter: member.membershipStatus === 'voter',
    unstarted: member.unstarted,
    ...(member.identity.joins && { isAdded: true }),
    ...(member.identity.replaces !== undefined && { replaces: member.identity.replaces }),
    ...(member.fatalError !== null && !isDiskFullError(member.fatalError) && { needsRepair: true }),
    role: 'follower',
    term: kept?.hardState.term ?? 0,
    vote: kept === null ? null : nameOf(sim, kept.hardState.vote),
    lead: null,
    believesItLeads: false,
    voterSets: [],
    runs: splitLogByTerm(first, last.index, (index) => entries[index - first]?.term ?? 0),
    firstIndex: first,
    last: { index: last.index, term: last.term },
    snapshotIndex: before.index,
    durable: last.index,
    commit,
    lastKnownCommit: findKnownCommit(member),
    applied: 0,
    revision: 0,
    list: buildKeyListView(member.lastKvStore, null),
    timer: null,
    quorumCheck: null,
    ballots: null,
    transferee: null,
    progress: null,
    disk: diskOf(sim, member),
    files: buildDataFilesView(member.disk),
    tickMicros: member.tickMicros,
  }
}

/** Returns the last index that a member knows to be committed or, while it is down, knew when it stopped. */
export function findKnownCommit({ server, diskState, lastKnownCommit }: SimMember): number {
  return server?.node.committed ?? Math.max(diskState?.hardState.commit ?? 0, lastKnownCommit)
}

/** Returns the index up to which a server's log is on disk. After a truncation, the disk holds the old entries until the next fsync. */
export function findDurableEnd({ node, durableIndex }: ServerState): number {
  let index = durableIndex
  while (index >= node.firstIndex && node.storage.term(index) !== node.term(index)) index--
  return index
}

function quorumCheckOf(sim: Simulation, member: SimMember, status: RaftStatus): QuorumCheckView | null {
  const { checkQuorum, rulesOff } = sim.config
  if (status.role !== 'leader' || !checkQuorum || rulesOff.includes('check-quorum')) return null
  const tick = member.tickMicros
  const startedAt = member.nextTickAt - (status.electionElapsed + 1) * tick
  const active = status.progress.filter(({ id, recentActive }) => recentActive || id === status.id)
  return {
    startedAt: Math.max(0, startedAt),
    checksAt: startedAt + status.electionTimeout * tick,
    active: namesInMemberOrder(
      sim,
      active.map(({ id }) => id),
    ),
    quorum: status.quorum,
  }
}

function ballotsOf(sim: Simulation, status: RaftStatus): ElectionVotesView | null {
  if (status.role !== 'candidate' && status.role !== 'pre-candidate') return null
  const pre = status.role === 'pre-candidate'
  return {
    pre,
    term: pre ? status.term + 1 : status.term,
    quorum: status.quorum,
    voters: namesInMemberOrder(sim, status.voters),
    outgoing: namesInMemberOrder(sim, status.votersOutgoing),
    votes: status.votes.map(([id, granted]) => ({ voter: nameOf(sim, id) ?? idToHex(id), granted })),
  }
}

function progressOf(sim: Simulation, status: RaftStatus): readonly PeerProgressView[] {
  const views: PeerProgressView[] = []
  for (const { name, id } of sim.members) {
    const peer = status.progress.find((progress) => progress.id === id)
    if (peer === undefined || id === status.id) continue
    const { state, match, next, paused, inflight, recentActive } = peer
    views.push({ peer: name, state, match, next, paused, inflight, recentActive })
  }
  return views
}

function diskOf(sim: Simulation, member: SimMember): DiskView {
  let walBytes = 0
  let durableBytes = 0
  let segmentFill = 0
  const files = member.disk.list(isSegment)
  for (const { bytes, durableBytes: durable } of files) {
    walBytes += bytes
    durableBytes += durable
    segmentFill = Math.min(1, bytes / sim.config.walSegmentBytes)
  }
  const baseName = ({ path }: FileInfo): string => path.slice(path.lastIndexOf('/') + 1)
  const segments = files.slice(-MAX_LISTED_SEGMENTS).map(baseName)
  const corrupt = files.findLast(({ path }) => member.disk.plainFile(path)?.isCorrupt)
  return {
    fsyncMicros: member.fsyncMicros,
    sync: member.sync,
    walBytes,
    durableBytes,
    segmentFill,
    segments,
    db: describeDbFile(member.disk),
    ...(member.disk.full && { isFull: true }),
    ...(member.disk.ignoresFsync && { fsyncLies: true }),
    ...(member.tearNextSync && { tearsNextWrite: true }),
    ...(member.diskState?.isTorn && { isTorn: true }),
    ...(corrupt !== undefined && { corruptSegment: baseName(corrupt) }),
  }
}

export function nameOf(sim: Simulation, id: Id64): Name | null {
  return id === ID_NONE ? null : (sim.memberById(id)?.name ?? idToHex(id))
}

/** Returns the names of the given member IDs, in member order. */
export function namesInMemberOrder(sim: Simulation, ids: readonly Id64[]): readonly Name[] {
  return sim.members.filter(({ id }) => ids.includes(id)).map(({ name }) => name)
}

function isSegment(path: string): boolean {
  return parseWalSegmentPath(path) !== null
}

/** Maximum number of characters of a key or value to display. */
const MAX_TEXT_LENGTH = 32
/** Number of revisions to search back. If a few keys are overwritten repeatedly, the list is shorter. */
const MAX_LOOKBACK = 256

interface ListedKey {
  readonly key: string
  readonly value: string
  readonly revision: number
}

interface RecentKeys {
  readonly revision: number
  readonly words: readonly ListedKey[]
  readonly more: number
}

/** Cache per store, which is queried at every step but rarely changes. */
const cache = new WeakMap<KvStore, RecentKeys>()

/**
 * Builds a member's key list from what its process has applied. Keys that the previous process had (`previous`) but
 * this one has not reapplied yet are dimmed.
 */
function buildKeyListView(kv: KvStore | null, previous: KvStore | null): KeyListView {
  if (kv === null) return { items: [], more: 0 }
  // An empty previous list must not hide the new keys of a member whose revision went backward.
  const isBehind = previous !== null && previous.rev > kv.rev && recentKeys(previous).words.length > 0
  const { words, more } = recentKeys(isBehind ? previous : kv)
  return {
    items: words.map(({ key, value, revision }) => ({ key, value, unconfirmed: revision > kv.rev })),
    more,
  }
}

function recentKeys(kv: KvStore): RecentKeys {
  const before = cache.get(kv)
  if (before?.revision === kv.rev) return before
  const words: ListedKey[] = []
  const living = kv.count()
  for (
    let main = kv.rev;
    main > Math.max(1, kv.rev - MAX_LOOKBACK) && words.length < Math.min(MAX_LISTED_KEYS, living);
    main--
  )
    words.unshift(...writtenAt(kv, main))
  const shown = words.slice(-MAX_LISTED_KEYS)
  const now = { revision: kv.rev, words: shown, more: living - shown.length }
  cache.set(kv, now)
  return now
}

/** Returns the keys that a revision wrote and that have not been overwritten or deleted since, except background keys. */
function writtenAt(kv: KvStore, main: number): readonly ListedKey[] {
  const words: ListedKey[] = []
  for (let sub = 0; ; sub++) {
    const row = kv.rowAt({ main, sub })
    if (row === undefined) return words
    if (row.kind !== 'put') continue
    const name = decodeUtf8(row.kv.key.subarray(0, MAX_FRAME_TEXT))
    const now = isBackgroundKey(name) ? undefined : kv.range(row.kv.key).kvs[0]
    if (now?.modRevision !== main) continue
    // The page labels an object by the end of its key.
    const masked = maskStoredValue(now.key, now.value)
    words.push({
      key: masked === null ? truncate(now.key) : name,
      value: masked ?? truncate(now.value),
      revision: main,
    })
  }
}

function truncate(bytes: Uint8Array): string {
  return decodeUtf8(bytes.subarray(0, 4 * MAX_TEXT_LENGTH)).slice(0, MAX_TEXT_LENGTH)
}

/**
 * Splits a log from `first` to `last` into runs of equal term. Terms never decrease, so each run's end is found by
 * binary search.
 */
function splitLogByTerm(
  first: number,
  last: number,
  termAt: (index: number) => number,
): readonly SameTermEntryRange[] {
  const runs: SameTermEntryRange[] = []
  let index = first
  while (index <= last) {
    const term = termAt(index)
    runs.push({ index, term })
    let low = index
    let high = last
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if (termAt(middle) === term) low = middle
      else high = middle - 1
    }
    index = low + 1
  }
  return runs
}
