import type { Id64 } from '../../../../base/id64.ts'
import { decodeEntryPayload, type EntryPayload } from '../../../../model/pb/etcdserverpb-codec.ts'
import type { ReleaseBehavior } from '../../../../model/releases/releases.ts'
import { fatalErrorForEntry } from '../../../../etcd/server/membership/incompatible-entry.ts'
import { applyEntryToMembership } from '../../../../etcd/server/membership/replay-membership.ts'
import { memberIdFromV2Path } from '../../../../etcd/server/payload.ts'
import type { DiskStateAtBoot } from '../../../../etcd/server/start/read-boot-state.ts'
import type { WalRecordIndex } from '../../../../etcd/wal/wal-log.ts'
import type { DbFile } from '../../../../etcd/datadir/db-file.ts'
import { isEntryKindReleaseDependent } from '../../../../etcd/datadir/entry-kind.ts'

export interface FatalWalReplayError {
  /** etcd's last log line before it exits, as `<msg>: <error>`. */
  readonly fatal: string
  /** Index of the log entry that causes the fatal error, or null if the cause is not an entry. */
  readonly entryIndex: number | null
}

/** The panic etcd raises when the db belongs to another cluster or predates the member. */
const UNKNOWN_MEMBER = 'panic: failed to update; member unknown'

/** Returns the fatal error that a server would hit while replaying its WAL, or null if the replay succeeds. */
export function findFatalWalReplayError(
  wal: WalRecordIndex,
  { contents: { rows }, db, known }: DiskStateAtBoot<DbFile>,
  etcd: ReleaseBehavior,
): FatalWalReplayError | null {
  const applied = db?.consistentIndex ?? 0
  let members = known.membership
  for (let i = 0; i < rows.length; i++) {
    const row = rows.at(i)
    const isNew = wal.index(row) > applied
    const isChange = wal.kind(row) === 'conf_change' && (isNew || etcd.members === 'v2-store')
    const entry = isChange || isEntryKindReleaseDependent(wal.kind(row)) ? wal.entry(row) : null
    if (entry === null) continue
    const payload = decodeEntryPayload(entry.type === 'EntryNormal' ? entry.data : null)
    const publisher = payload.ok ? publishingMemberId(payload.value, etcd) : null
    const isUnknown =
      publisher !== null && members.member(publisher) === undefined && !members.isRemoved(publisher)
    const fatal =
      (payload.ok ? fatalErrorForEntry(etcd, payload.value, isNew) : null) ??
      (isUnknown ? UNKNOWN_MEMBER : null)
    if (fatal !== null) return { fatal, entryIndex: wal.index(row) }
    members = applyEntryToMembership(members, entry)
  }
  return null
}

/** Returns the ID of the member that publishes its name and URLs in this entry, or null for any other entry. */
function publishingMemberId(payload: EntryPayload, { dropsV2Puts }: ReleaseBehavior): Id64 | null {
  if (payload.kind === 'v3') return payload.request.clusterMemberAttrSet?.memberId ?? null
  const path = payload.kind === 'v2' && !dropsV2Puts ? payload.request.path : ''
  return path.endsWith('/attributes') ? memberIdFromV2Path(path) : null
}
