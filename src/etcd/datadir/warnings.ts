import { hexOf, type Id64 } from '../../base/id64.ts'
import type { Member } from '../../model/pb/membership.ts'
import type { DirWarning } from '../../model/data-dirs/dir-warning.ts'
import type { Minor } from '../../model/releases/releases.ts'
import { isOfRelease } from '../server/start/find-state.ts'
import { UNREADABLE_V2 } from '../server/membership/foreign-entry.ts'
import type { MemberRead } from './facts.ts'
import { knowsItsRemoval, membershipUntil } from './known-members.ts'
import type { AfterBoot, Start, Verdict } from './verdict.ts'

/** What is amiss between these directories, or within one of them, though a server may start; first what has to be known first. */
export function warningsOf(
  all: readonly MemberRead[],
  { problems, after, runs, fatal }: Verdict,
  byRelease: Readonly<Record<Minor, Start>>,
): readonly DirWarning[] {
  const members = all.filter(({ wal }) => wal.segments.length > 0)
  const kept = problems.find((problem) => problem.kind === 'db-kept')
  const clusters = groups(members, ({ wal }) => wal.metadata?.clusterId)
  const owners = groups(
    members,
    ({ wal }) => wal.metadata && `${wal.metadata.clusterId} ${wal.metadata.nodeId}`,
  )
  const here = after === null ? 0 : votersHere(runs, after)
  const dead = members.filter((member) => !runs.includes(member) && !knowsItsRemoval(member))
  const dies = dead.length > 0 && fatal !== null && !isOfRelease(fatal)
  const cut = all.filter(hasLostEntries).map(({ dir }) => dir.name)
  const found: (DirWarning | null)[] = [
    ...members.map(membersDiffer),
    dies ? { kind: 'dies', dirs: dead.map(({ dir }) => dir.name) } : null,
    kept === undefined ? null : { kind: 'db-kept', index: kept.index },
    kept !== undefined || all.length === 1 || cut.length === 0 ? null : { kind: 'log-cut', dirs: cut },
    clusters.size > 1
      ? {
          kind: 'other-cluster',
          clusters: [...clusters].map(([id, dirs]) => ({ cluster: hexOf(id), dirs })),
        }
      : null,
    ...[...owners.values()].map((dirs): DirWarning | null =>
      dirs.length > 1 ? { kind: 'same-member', dirs } : null,
    ),
    after === null || canAgree(runs, after) ? null : { kind: 'no-quorum', here, voters: after.voters.length },
    ...members.map((member) => (clusters.size > 1 ? null : wasRemoved(member, after))),
    hashesDiffer(members),
    isFull(members, after) ? { kind: 'no-space' } : null,
    dies || kept !== undefined ? null : trap(byRelease),
  ]
  return found.filter((warning) => warning !== null)
}

/** As the log leaves it; as the dbs have it, where nobody gets so far. */
function isFull(members: readonly MemberRead[], after: AfterBoot | null): boolean {
  const alarms = after?.alarms ?? members.flatMap(({ db }) => (db?.ok === true ? db.value.alarms : []))
  return alarms.some(({ alarm }) => alarm === 'NOSPACE')
}

/** Only what is in the log is ever applied: the db has seen more of it. */
function hasLostEntries({ dir, wal, db }: MemberRead): boolean {
  return (
    dir.isDataDir &&
    db?.ok === true &&
    (db.value.consistentIndex ?? 0) > Math.max(wal.lastIndex ?? 0, wal.snapshots.at(-1)?.index ?? 0)
  )
}

/** They are a majority of the voters. */
export function canAgree(members: readonly MemberRead[], after: AfterBoot): boolean {
  return 2 * votersHere(members, after) > after.voters.length
}

/** How many of the voters have a directory here. */
function votersHere(members: readonly MemberRead[], { voters }: AfterBoot): number {
  const here = new Set(members.map(({ wal }) => wal.metadata?.nodeId))
  return voters.filter((id) => here.has(id)).length
}

/** 3.6 reads what the first patches of 3.7 die of. */
function trap(byRelease: Readonly<Record<Minor, Start>>): DirWarning | null {
  const { fatal, stopsAt } = byRelease['3.7']
  return byRelease['3.6'].boots && stopsAt !== null && fatal === UNREADABLE_V2
    ? { kind: 'snapshot-before-3.7', entry: stopsAt }
    : null
}

function wasRemoved(member: MemberRead, after: AfterBoot | null): DirWarning | null {
  const own = member.wal.metadata?.nodeId
  const isMissing = own !== undefined && after !== null && !after.members.includes(own)
  return isMissing || knowsItsRemoval(member) ? { kind: 'removed', dir: member.dir.name } : null
}

/**
 * What the db and the log say of the members, at the entry that the db has come to. When the db names others: files of two clusters, or of
 * two times.
 */
function membersDiffer(member: MemberRead): DirWarning | null {
  const { db, dir } = member
  if (db?.ok !== true) return null
  const { known, consistentIndex } = db.value
  const log = membershipUntil(member, consistentIndex ?? 0)
  const inDb = known.membership.members
  const removed = inDb.filter(({ id }) => log.isRemoved(id))
  const voters = log.members.filter(({ isLearner }) => !isLearner)
  if (inDb.length === 0 || voters.length === 0) return null
  const names = (list: readonly Member[]): readonly string[] => list.map(({ id, name }) => name || hexOf(id))
  if (idsOf(inDb) !== idsOf([...log.members, ...removed])) {
    const db = inDb.filter(({ isLearner }) => !isLearner)
    return { kind: 'voters-differ', dir: dir.name, db: names(db), log: names(voters) }
  }
  const learners = inDb.filter(({ id, isLearner }) => isLearner && voters.some((one) => one.id === id))
  if (learners.length + removed.length === 0) return null
  return { kind: 'old-members', dir: dir.name, learners: names(learners), removed: names(removed) }
}

/** Only at equal compaction are the hashes of equal key spaces equal. */
function hashesDiffer(members: readonly MemberRead[]): DirWarning | null {
  const places = groups(members, ({ db }) =>
    db?.ok === true ? `${db.value.currentRevision} ${db.value.compactRevision}` : undefined,
  )
  for (const dirs of places.values()) {
    const hashes = new Set(
      members.flatMap(({ dir, db }) => (dirs.includes(dir.name) && db?.ok === true ? [db.value.hashKv] : [])),
    )
    if (hashes.size > 1) return { kind: 'hashes-differ', dirs }
  }
  return null
}

function idsOf(list: readonly { readonly id: Id64 }[]): string {
  return list
    .map(({ id }) => id)
    .toSorted()
    .join()
}

/** Names of directories by what `keyOf` says of them. */
function groups<K>(
  members: readonly MemberRead[],
  keyOf: (member: MemberRead) => K | undefined,
): ReadonlyMap<K, readonly string[]> {
  const found = new Map<K, string[]>()
  for (const member of members) {
    const key = keyOf(member)
    if (key !== undefined) found.set(key, [...(found.get(key) ?? []), member.dir.name])
  }
  return found
}
