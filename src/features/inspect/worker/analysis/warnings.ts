import { idToHex, type Id64 } from '../../../../base/id64.ts'
import type { Member } from '../../../../model/pb/membership.ts'
import type { DataDirWarning } from '../../model/dir-warning.ts'
import type { MinorVersion } from '../../../../model/releases/releases.ts'
import { isVersionMismatchError } from '../../../../etcd/server/start/read-boot-state.ts'
import { V2_ENTRY_PANIC } from '../../../../etcd/server/membership/incompatible-entry.ts'
import type { ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'
import { hasCommittedSelfRemoval, membershipAtIndex } from '../../../../etcd/datadir/known-members.ts'
import type { BootedState, BootOutcome, BootVerdict } from './verdict.ts'

/**
 * Finds inconsistencies between or within data directories, including ones that do not prevent a boot. The most
 * important warning comes first. `torn` lists the members that the installed patch may reject for a torn WAL record.
 */
export function collectDataDirWarnings(
  all: readonly ParsedMemberDir[],
  { problems, after, runningMembers, fatal }: BootVerdict,
  byRelease: Readonly<Record<MinorVersion, BootOutcome>>,
  torn: readonly ParsedMemberDir[],
): readonly DataDirWarning[] {
  const members = all.filter(({ wal }) => wal.segments.length > 0)
  const dbAhead = problems.find((problem) => problem.kind === 'db-kept')
  const clusters = groupDirNames(members, ({ wal }) => wal.metadata?.clusterId)
  const owners = groupDirNames(
    members,
    ({ wal }) => wal.metadata && `${wal.metadata.clusterId} ${wal.metadata.nodeId}`,
  )
  const here = after === null ? 0 : countPresentVoters(runningMembers, after)
  const failed = members.filter(
    (member) => !runningMembers.includes(member) && !hasCommittedSelfRemoval(member),
  )
  const hasFatalError = failed.length > 0 && fatal !== null && !isVersionMismatchError(fatal)
  const truncated = all.filter(hasLostEntries).map(({ dir }) => dir.name)
  const repairable = torn.filter((member) => runningMembers.includes(member) && !hasLostEntries(member))
  const found: (DataDirWarning | null)[] = [
    ...members.map(checkMembershipMismatch),
    hasFatalError ? { kind: 'dies', dirs: failed.map(({ dir }) => dir.name) } : null,
    dbAhead === undefined ? null : { kind: 'db-kept', index: dbAhead.index },
    dbAhead !== undefined || all.length === 1 || truncated.length === 0
      ? null
      : { kind: 'log-cut', dirs: truncated },
    repairable.length === 0 ? null : { kind: 'torn-record', dirs: repairable.map(({ dir }) => dir.name) },
    clusters.size > 1
      ? {
          kind: 'other-cluster',
          clusters: [...clusters].map(([id, dirs]) => ({ cluster: idToHex(id), dirs })),
        }
      : null,
    ...[...owners.values()].map((dirs): DataDirWarning | null =>
      dirs.length > 1 ? { kind: 'same-member', dirs } : null,
    ),
    after === null || hasVoterQuorum(runningMembers, after)
      ? null
      : { kind: 'no-quorum', here, voters: after.voters.length },
    ...members.map((member) => (clusters.size > 1 ? null : checkRemoved(member, after))),
    checkHashMismatch(members),
    hasNoSpaceAlarm(members, after) ? { kind: 'no-space' } : null,
    hasFatalError || dbAhead !== undefined ? null : checkUpgradeTo37(byRelease),
  ]
  return found.filter((warning) => warning !== null)
}

/** Checks for a NOSPACE alarm after WAL replay, or in the db files if no member gets that far. */
function hasNoSpaceAlarm(members: readonly ParsedMemberDir[], after: BootedState | null): boolean {
  const alarms = after?.alarms ?? members.flatMap(({ db }) => (db?.ok === true ? db.value.alarms : []))
  return alarms.some(({ alarm }) => alarm === 'NOSPACE')
}

/** Checks whether the db has applied entries beyond the end of the WAL, which means that the WAL has lost them. */
function hasLostEntries({ dir, wal, db }: ParsedMemberDir): boolean {
  return (
    dir.isDataDir &&
    db?.ok === true &&
    (db.value.consistentIndex ?? 0) > Math.max(wal.lastIndex ?? 0, wal.snapshots.at(-1)?.index ?? 0)
  )
}

/** Checks whether these members make up a majority of the voters. */
export function hasVoterQuorum(members: readonly ParsedMemberDir[], after: BootedState): boolean {
  return 2 * countPresentVoters(members, after) > after.voters.length
}

/** Counts the voters whose data directories are among `members`. */
function countPresentVoters(members: readonly ParsedMemberDir[], { voters }: BootedState): number {
  const here = new Set(members.map(({ wal }) => wal.metadata?.nodeId))
  return voters.filter((id) => here.has(id)).length
}

/** Warns if the WAL has a v2 entry that 3.6 reads but that is fatal on early 3.7 patch releases. */
function checkUpgradeTo37(byRelease: Readonly<Record<MinorVersion, BootOutcome>>): DataDirWarning | null {
  const { fatal, entryIndex } = byRelease['3.7']
  return byRelease['3.6'].boots && entryIndex !== null && fatal === V2_ENTRY_PANIC
    ? { kind: 'snapshot-before-3.7', entry: entryIndex }
    : null
}

function checkRemoved(member: ParsedMemberDir, after: BootedState | null): DataDirWarning | null {
  const selfId = member.wal.metadata?.nodeId
  const isMissing = selfId !== undefined && after !== null && !after.members.includes(selfId)
  return isMissing || hasCommittedSelfRemoval(member) ? { kind: 'removed', dir: member.dir.name } : null
}

/**
 * Compares the membership in the db with the membership in the WAL at the db's consistent index. A mismatch means the
 * files come from different clusters or different points in time.
 */
function checkMembershipMismatch(member: ParsedMemberDir): DataDirWarning | null {
  const { db, dir } = member
  if (db?.ok !== true) return null
  const { known, consistentIndex } = db.value
  const log = membershipAtIndex(member, consistentIndex ?? 0)
  const inDb = known.membership.members
  const removed = inDb.filter(({ id }) => log.isRemoved(id))
  const voters = log.members.filter(({ isLearner }) => !isLearner)
  if (inDb.length === 0 || voters.length === 0) return null
  const names = (list: readonly Member[]): readonly string[] =>
    list.map(({ id, name }) => name || idToHex(id))
  if (sortedIdsKey(inDb) !== sortedIdsKey([...log.members, ...removed])) {
    const db = inDb.filter(({ isLearner }) => !isLearner)
    return { kind: 'voters-differ', dir: dir.name, db: names(db), log: names(voters) }
  }
  const learners = inDb.filter(({ id, isLearner }) => isLearner && voters.some((one) => one.id === id))
  if (learners.length + removed.length === 0) return null
  return { kind: 'old-members', dir: dir.name, learners: names(learners), removed: names(removed) }
}

/** Compares KV hashes among dbs with the same current and compaction revisions. Hashes are not comparable otherwise. */
function checkHashMismatch(members: readonly ParsedMemberDir[]): DataDirWarning | null {
  const byRevision = groupDirNames(members, ({ db }) =>
    db?.ok === true ? `${db.value.currentRevision} ${db.value.compactRevision}` : undefined,
  )
  for (const dirs of byRevision.values()) {
    const hashes = new Set(
      members.flatMap(({ dir, db }) => (dirs.includes(dir.name) && db?.ok === true ? [db.value.hashKv] : [])),
    )
    if (hashes.size > 1) return { kind: 'hashes-differ', dirs }
  }
  return null
}

function sortedIdsKey(list: readonly { readonly id: Id64 }[]): string {
  return list
    .map(({ id }) => id)
    .toSorted()
    .join()
}

/** Groups directory names by `keyOf`, skipping members for which it returns undefined. */
function groupDirNames<K>(
  members: readonly ParsedMemberDir[],
  keyOf: (member: ParsedMemberDir) => K | undefined,
): ReadonlyMap<K, readonly string[]> {
  const found = new Map<K, string[]>()
  for (const member of members) {
    const key = keyOf(member)
    if (key !== undefined) found.set(key, [...(found.get(key) ?? []), member.dir.name])
  }
  return found
}
