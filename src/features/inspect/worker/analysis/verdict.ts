import type { Id64 } from '../../../../base/id64.ts'
import { err, type Result } from '../../../../base/result.ts'
import { decodeEntryPayload } from '../../../../model/pb/etcdserverpb-codec.ts'
import { revisionOnlyResponseHeader } from '../../../../model/pb/rpcpb.ts'
import { formatFatalLogLine } from '../../../../model/releases/fatal-log-line.ts'
import {
  getReleaseBehavior,
  type MinorVersion,
  minorNumberOf,
  type ReleaseBehavior,
  type ReleaseName,
} from '../../../../model/releases/releases.ts'
import { applyRequest, type StateMachine } from '../../../../etcd/server/apply-request.ts'
import { EMPTY_AUTH_STORE } from '../../../../etcd/server/auth/auth-store.ts'
import type { ActiveAlarms } from '../../../../etcd/server/rpc/alarms.ts'
import { applyEntryToMembership } from '../../../../etcd/server/membership/replay-membership.ts'
import {
  readBootState,
  type DiskStateAtBoot,
  findRaftStartPanic,
} from '../../../../etcd/server/start/read-boot-state.ts'
import { MEMBER_REMOVED_ERROR } from '../../../../etcd/server/server-log.ts'
import { DB_PATH } from '../../../../etcd/server/storage/backend.ts'
import { formatDbOpenError } from '../../../../etcd/server/storage/backend-image.ts'
import { Lessor } from '../../../../etcd/lease/lessor.ts'
import type { WalRecordIndex } from '../../../../etcd/wal/wal-log.ts'
import { type DbFile, readDb } from '../../../../etcd/datadir/db-file.ts'
import { type FatalWalReplayError, findFatalWalReplayError } from './fatal-replay.ts'
import type { ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'
import { hasCommittedSelfRemoval } from '../../../../etcd/datadir/known-members.ts'
import { FileBackedKeySpace } from './file-key-space.ts'
import { detectRelease } from '../../../../etcd/datadir/detect-release.ts'

/** The result of booting one member from its data directory. */
interface BootResult {
  readonly member: ParsedMemberDir
  readonly state: Result<DiskStateAtBoot<DbFile>, FatalWalReplayError>
  /** True if a torn WAL tail was truncated. */
  readonly repaired: boolean
}

interface RunningMember {
  readonly member: ParsedMemberDir
  readonly wal: WalRecordIndex
  readonly state: DiskStateAtBoot<DbFile>
}

/** The predicted outcome of starting one etcd release on a set of data directories. */
export interface BootOutcome {
  readonly boots: boolean
  /** etcd's last log line as `<msg>: <error>`, or null if there is no fatal error. */
  readonly fatal: string | null
  /** Index of the log entry that causes the fatal error, or null if the cause is not an entry. */
  readonly entryIndex: number | null
  readonly answers: ServiceAvailability
}

/** The client requests that a started cluster serves. With `reads`, writes time out or are rejected. */
export type ServiceAvailability = 'all' | 'reads' | 'nothing'

/** The detailed prediction for one etcd release started on copies of all the data directories at once. */
export interface BootVerdict extends BootOutcome {
  readonly release: MinorVersion
  /** True if a torn WAL tail was truncated. */
  readonly repaired: boolean
  /** The members whose processes keep running. */
  readonly runningMembers: readonly ParsedMemberDir[]
  readonly problems: readonly BootProblem[]
  /** The cluster's state after election and WAL replay, or null if it serves nothing. */
  readonly after: BootedState | null
}

export interface BootedState {
  readonly kv: FileBackedKeySpace
  readonly lessor: Lessor
  readonly alarms: ActiveAlarms
  readonly members: readonly Id64[]
  readonly voters: readonly Id64[]
}

export type BootProblem =
  | { readonly kind: 'fatal'; readonly line: string }
  | { readonly kind: 'no-leader' }
  | { readonly kind: 'no-wal' }
  /** The db is ahead of the log, so entries up to `index` are skipped as already applied. */
  | { readonly kind: 'db-kept'; readonly index: number }

/**
 * Predicts what happens when release `name` starts on the directories. With `full` false, it skips computing the state
 * after boot.
 */
export function predictBoot(
  members: readonly ParsedMemberDir[],
  name: ReleaseName,
  full = true,
): BootVerdict {
  const etcd = getReleaseBehavior(name)
  const { minor: release } = etcd
  const processes = members.map((member) => boot(member, etcd))
  const booted = processes.flatMap(({ member, state }) =>
    state.ok ? [{ member, wal: member.wal, state: state.value }] : [],
  )
  // The cluster continues without members that were removed or hit a fatal error.
  const running = booted.filter(({ member }) => !hasCommittedSelfRemoval(member))
  const [failure] = processes.flatMap(({ state }) => (state.ok ? [] : [state.error]))
  const fatal =
    failure?.fatal ??
    (running.length === 0 && booted.length > 0 ? `server error: ${MEMBER_REMOVED_ERROR}` : null)
  const leader = pickLeader(running)
  const after = leader === null || !full ? null : replayLeaderLog(leader, etcd)
  const hasLeader = full ? after !== null : leader !== null
  const applied = Math.max(0, ...running.map(({ state }) => state.db?.consistentIndex ?? 0))
  // Entries written at startup: the new leader's empty entry, the member's attributes, and the cluster version if it
  // increases.
  const startupEntries = minorNumberOf(release) > minorNumberOf(detectRelease(members)) ? 3 : 2
  const skippedIndex =
    leader === null ? 0 : lastIndexSkippedAsApplied(applied, lastIndex(leader), startupEntries)
  const problems: BootProblem[] = []
  if (fatal !== null) problems.push({ kind: 'fatal', line: fatal })
  else if (!hasLeader) problems.push({ kind: 'no-leader' })
  if (skippedIndex > 0) problems.push({ kind: 'db-kept', index: skippedIndex })
  return {
    release,
    repaired: processes.some((one) => one.repaired),
    fatal,
    entryIndex: failure?.entryIndex ?? null,
    boots: fatal === null && hasLeader,
    answers: hasLeader ? predictServiceAvailability(etcd, skippedIndex) : 'nothing',
    runningMembers: running.map(({ member }) => member),
    problems,
    after,
  }
}

/**
 * Returns the index up to which new entries are skipped because the db has already applied `applied`, or 0 if no client
 * write is affected. Startup writes `startupEntries` entries before any client's.
 */
export function lastIndexSkippedAsApplied(
  applied: number,
  lastIndex: number,
  startupEntries: number,
): number {
  return applied > lastIndex + startupEntries ? applied : 0
}

/**
 * Returns which requests a member serves if writes up to entry `skippedIndex` are silently skipped. A member accepts no
 * clients until its attributes are published, so a release that publishes them to the backend serves nothing.
 */
export function predictServiceAvailability(
  { members }: ReleaseBehavior,
  skippedIndex: number,
): ServiceAvailability {
  if (skippedIndex === 0) return 'all'
  return members === 'backend' ? 'nothing' : 'reads'
}

/** Runs the simulated server's recovery code on a member's files without modifying them. */
function boot(member: ParsedMemberDir, etcd: ReleaseBehavior): BootResult {
  const { files, wal } = member
  const { state } = readBootState(etcd, files, wal, (path) => {
    const db = path === DB_PATH && member.db !== null ? member.db : readDb(files.source(path))
    if (!db.ok) return err(formatDbOpenError(db.error))
    const { problem } = db.value.rows
    return problem === null ? db : err(problem)
  })
  const repaired = state.ok && wal.torn !== null
  const lacksSnapshotRecord = !etcd.readsSnapFiles && wal.snapshots.length === 0
  if (!state.ok)
    return {
      member,
      repaired,
      state: err({ fatal: formatFatalLogLine(state.error, etcd.release), entryIndex: null }),
    }
  const panic = lacksSnapshotRecord ? NIL_POINTER : findRaftStartPanic(state.value, wal)
  const failure =
    panic === null ? findFatalWalReplayError(wal, state.value, etcd) : { fatal: panic, entryIndex: null }
  return { member, repaired, state: failure === null ? state : err(failure) }
}

/**
 * The panic of a release that recovers from the WAL's snapshot records and finds none. Every valid WAL starts with one.
 */
const NIL_POINTER = 'panic: runtime error: invalid memory address or nil pointer dereference'

/** Picks the member with the most up-to-date log (last term, then last index), or null if none can become leader. */
function pickLeader(running: readonly RunningMember[]): RunningMember | null {
  const [best] = [...running].sort((a, b) => lastTerm(b) - lastTerm(a) || lastIndex(b) - lastIndex(a))
  return best === undefined || (best.wal.hardState === null && best.state.snapshot === null) ? null : best
}

/** Computes the cluster's state once the leader has committed and applied its whole log. */
function replayLeaderLog({ wal, state }: RunningMember, etcd: ReleaseBehavior): BootedState | null {
  const after = loadStoresFromDb(state.db, etcd)
  const applied = state.db?.consistentIndex ?? 0
  const { rows } = state.contents
  let members = state.known.membership
  for (let i = 0; i < rows.length; i++) {
    const row = rows.at(i)
    const kind = wal.kind(row)
    const isWrite = kind.startsWith('v3:') && wal.index(row) > applied
    const entry = isWrite || kind === 'conf_change' ? wal.entry(row) : null
    if (entry === null) continue
    if (!isWrite) {
      if (etcd.members === 'backend' && wal.index(row) <= applied) continue
      members = applyEntryToMembership(members, entry)
      continue
    }
    const payload = decodeEntryPayload(entry.data)
    if (payload.ok && payload.value.kind === 'v3')
      applyRequest(after, payload.value.request, revisionOnlyResponseHeader, 0)
  }
  const ids = (list: readonly { readonly id: Id64 }[]): readonly Id64[] => list.map(({ id }) => id)
  return members.voters.length === 0
    ? null
    : { ...after, members: ids(members.members), voters: ids(members.voters) }
}

/** Loads a db's keys, leases, alarms and auth data into stores that log entries can be applied to. */
export function loadStoresFromDb(
  db: DbFile | null,
  etcd: ReleaseBehavior,
): StateMachine & { readonly kv: FileBackedKeySpace } {
  const kv = new FileBackedKeySpace(db)
  const lessor = new Lessor(1)
  lessor.restore(db?.leases ?? [], kv.leasedKeys())
  return { kv, lessor, alarms: db?.alarms ?? [], auth: db?.auth ?? EMPTY_AUTH_STORE, etcd, isAwaited: false }
}

function lastIndex({ wal, state }: RunningMember): number {
  const { rows } = state.contents
  return rows.length === 0 ? (state.snapshot?.metadata.index ?? 0) : wal.index(rows.at(rows.length - 1))
}

function lastTerm({ wal, state }: RunningMember): number {
  const { rows } = state.contents
  return rows.length === 0 ? (state.snapshot?.metadata.term ?? 0) : wal.term(rows.at(rows.length - 1))
}
