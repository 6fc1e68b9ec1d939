import type { Id64 } from '../../base/id64.ts'
import { refuse, type Result } from '../../base/result.ts'
import { decodePayload } from '../../model/pb/etcdserverpb-codec.ts'
import { revisionHeader } from '../../model/pb/rpcpb.ts'
import { dyingLine } from '../../model/releases/dying-line.ts'
import {
  factsOf,
  type Minor,
  minorOf,
  MINORS,
  type ReleaseFacts,
  type ReleaseName,
} from '../../model/releases/releases.ts'
import { applyRequest, type AppliedState } from '../server/apply-request.ts'
import { NO_AUTH } from '../server/auth/auth-store.ts'
import type { Alarms } from '../server/rpc/alarms.ts'
import { membersAfter } from '../server/membership/after-entry.ts'
import { findState, type FoundState, raftPanic } from '../server/start/find-state.ts'
import { REMOVED } from '../server/server-log.ts'
import { DB_PATH } from '../server/storage/backend.ts'
import { openError } from '../server/storage/backend-image.ts'
import { Lessor } from '../lease/lessor.ts'
import type { WalLog } from '../wal/wal-log.ts'
import { type DbFile, readDb } from './db-file.ts'
import { type FatalReplay, diesReplaying, isOfReleases } from './dies-replaying.ts'
import type { MemberRead } from './facts.ts'
import { knowsItsRemoval } from './known-members.ts'
import { FileKeySpace } from './file-key-space.ts'

/** What one member's process comes to. */
interface Boot {
  readonly member: MemberRead
  readonly state: Result<FoundState<DbFile>, FatalReplay>
  /** The WAL's tail was cut off. */
  readonly repaired: boolean
}

interface Running {
  readonly member: MemberRead
  readonly wal: WalLog
  readonly state: FoundState<DbFile>
}

/** Whether a release starts on these directories, and how it dies. */
export interface Start {
  readonly boots: boolean
  /** `<msg>: <error>` of the line that etcd ends with. */
  readonly fatal: string | null
  /** The entry of the log that it dies of; null when it is something else. */
  readonly stopsAt: number | null
  readonly answers: Answers
}

/** What clients hear once it has started: `reads`: writes time out, or are refused. */
export type Answers = 'all' | 'reads' | 'nothing'

/** What a release of etcd does with copies of these directories, all started together. */
export interface Verdict extends Start {
  readonly release: Minor
  /** The WAL's tail was cut off. */
  readonly repaired: boolean
  /** Whose processes go on. */
  readonly runs: readonly MemberRead[]
  readonly problems: readonly VerdictProblem[]
  /** null when nothing is served. */
  readonly after: AfterBoot | null
}

export interface AfterBoot {
  readonly kv: FileKeySpace
  readonly lessor: Lessor
  readonly alarms: Alarms
  readonly members: readonly Id64[]
  readonly voters: readonly Id64[]
}

export type VerdictProblem =
  | { readonly kind: 'fatal'; readonly line: string }
  | { readonly kind: 'no-leader' }
  | { readonly kind: 'no-wal' }
  /** The db is ahead of the log: entries up to `index` change nothing. */
  | { readonly kind: 'db-kept'; readonly index: number }

/** By the newest version that anything in the files names: the db's layout, the cluster's version in the db or in the log. */
export function releaseOf(members: readonly MemberRead[]): Minor {
  const versions = members.flatMap(({ db, wal }) => {
    const file = db?.ok === true ? db.value : null
    return [file?.storageVersion ?? null, file?.known.clusterVersion ?? null, ...versionsIn(wal)]
  })
  const newest = Math.max(...versions.map((version) => (version === null ? 0 : minorOf(version))))
  return MINORS.findLast((release) => minorOf(release) <= newest) ?? '3.4'
}

/** `full` false: only whether it starts, and what clients hear. */
export function verdictOf(members: readonly MemberRead[], name: ReleaseName, full = true): Verdict {
  const etcd = factsOf(name)
  const { minor: release } = etcd
  const processes = members.map((member) => boot(member, etcd))
  const living = processes.flatMap(({ member, state }) =>
    state.ok ? [{ member, wal: member.wal, state: state.value }] : [],
  )
  // The others go on without who was removed, and without who dies.
  const running = living.filter(({ member }) => !knowsItsRemoval(member))
  const [death] = processes.flatMap(({ state }) => (state.ok ? [] : [state.error]))
  const fatal =
    death?.fatal ?? (running.length === 0 && living.length > 0 ? `server error: ${REMOVED}` : null)
  const leader = longest(running)
  const after = leader === null || !full ? null : afterElection(leader, etcd)
  const leads = full ? after !== null : leader !== null
  const applied = Math.max(0, ...running.map(({ state }) => state.db?.consistentIndex ?? 0))
  // The first one of the new term, the member's name and addresses, and the cluster's version where that rises.
  const own = minorOf(release) > minorOf(releaseOf(members)) ? 3 : 2
  const kept = leader === null ? 0 : keptUntil(applied, lastIndex(leader), own)
  const problems: VerdictProblem[] = []
  if (fatal !== null) problems.push({ kind: 'fatal', line: fatal })
  else if (!leads) problems.push({ kind: 'no-leader' })
  if (kept > 0) problems.push({ kind: 'db-kept', index: kept })
  return {
    release,
    repaired: processes.some((one) => one.repaired),
    fatal,
    stopsAt: death?.stopsAt ?? null,
    boots: fatal === null && leads,
    answers: leads ? answersOf(etcd, kept) : 'nothing',
    runs: running.map(({ member }) => member),
    problems,
    after,
  }
}

/**
 * Until which entry the log brings nothing new to a db that has come to `applied`; 0 when no client notices. A start writes `own` entries
 * before any client's.
 */
export function keptUntil(applied: number, lastIndex: number, own: number): number {
  return applied > lastIndex + own ? applied : 0
}

/**
 * `kept`: writes up to this entry are taken for done, and nobody is told so. A member lets no client in before it has been told
 * that its own name is written: where that is a write to the backend, it answers nobody until then.
 */
export function answersOf({ members }: ReleaseFacts, kept: number): Answers {
  if (kept === 0) return 'all'
  return members === 'backend' ? 'nothing' : 'reads'
}

/** The engine's own recovery, on files that are only read. */
function boot(member: MemberRead, etcd: ReleaseFacts): Boot {
  const { files, wal } = member
  const { state } = findState(etcd, files, wal, (path) => {
    const db = path === DB_PATH && member.db !== null ? member.db : readDb(files.source(path))
    if (!db.ok) return refuse(openError(db.error))
    const { problem } = db.value.rows
    return problem === null ? db : refuse(problem)
  })
  const repaired = state.ok && wal.torn !== null
  const beginsNowhere = !etcd.readsSnapFiles && wal.snapshots.length === 0
  if (!state.ok)
    return { member, repaired, state: refuse({ fatal: dyingLine(state.error, etcd.release), stopsAt: null }) }
  const panic = beginsNowhere ? NIL_POINTER : raftPanic(state.value, wal)
  const death = panic === null ? diesReplaying(wal, state.value, etcd) : { fatal: panic, stopsAt: null }
  return { member, repaired, state: death === null ? state : refuse(death) }
}

/** A start that goes by the WAL's records of snapshots needs one: every WAL begins with it. */
const NIL_POINTER = 'panic: runtime error: invalid memory address or nil pointer dereference'

function versionsIn(wal: WalLog): readonly string[] {
  const versions: string[] = []
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    if (!isOfReleases(wal.kind(row))) continue
    const payload = decodePayload(wal.entry(row)?.data ?? null)
    if (!payload.ok || payload.value.kind === 'empty') continue
    const { value } = payload
    if (value.kind === 'v2' && value.request.path === '/0/version') versions.push(value.request.val)
    if (value.kind === 'v3') versions.push(value.request.clusterVersionSet?.ver ?? '')
  }
  return versions.filter((version) => /^\d+\.\d+/.test(version))
}

/** The longest log of the newest term wins; null when nobody can lead. */
function longest(running: readonly Running[]): Running | null {
  const [best] = [...running].sort((a, b) => lastTerm(b) - lastTerm(a) || lastIndex(b) - lastIndex(a))
  return best === undefined || (best.wal.hardState === null && best.state.snapshot === null) ? null : best
}

/** Its leader commits all of it. */
function afterElection({ wal, state }: Running, etcd: ReleaseFacts): AfterBoot | null {
  const after = storesOf(state.db, etcd)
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
      members = membersAfter(members, entry)
      continue
    }
    const payload = decodePayload(entry.data)
    if (payload.ok && payload.value.kind === 'v3')
      applyRequest(after, payload.value.request, revisionHeader, 0)
  }
  const ids = (list: readonly { readonly id: Id64 }[]): readonly Id64[] => list.map(({ id }) => id)
  return members.voters.length === 0
    ? null
    : { ...after, members: ids(members.members), voters: ids(members.voters) }
}

/** Keys, leases, alarms and users as a db has them, for the log to be applied to. */
export function storesOf(
  db: DbFile | null,
  etcd: ReleaseFacts,
): AppliedState & { readonly kv: FileKeySpace } {
  const kv = new FileKeySpace(db)
  const lessor = new Lessor(1)
  lessor.restore(db?.leases ?? [], kv.leased())
  return { kv, lessor, alarms: db?.alarms ?? [], auth: db?.auth ?? NO_AUTH, etcd, isAwaited: false }
}

function lastIndex({ wal, state }: Running): number {
  const { rows } = state.contents
  return rows.length === 0 ? (state.snapshot?.metadata.index ?? 0) : wal.index(rows.at(rows.length - 1))
}

function lastTerm({ wal, state }: Running): number {
  const { rows } = state.contents
  return rows.length === 0 ? (state.snapshot?.metadata.term ?? 0) : wal.term(rows.at(rows.length - 1))
}
