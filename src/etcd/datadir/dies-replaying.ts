import type { Id64 } from '../../base/id64.ts'
import { decodePayload, type EntryPayload } from '../../model/pb/etcdserverpb-codec.ts'
import type { ReleaseFacts } from '../../model/releases/releases.ts'
import { diesOfEntry } from '../server/membership/foreign-entry.ts'
import { membersAfter } from '../server/membership/after-entry.ts'
import { memberOfPath } from '../server/payload.ts'
import type { FoundState } from '../server/start/find-state.ts'
import type { WalLog } from '../wal/wal-log.ts'
import type { DbFile } from './db-file.ts'

export interface FatalReplay {
  /** `<msg>: <error>` of the line that etcd ends with. */
  readonly fatal: string
  /** The entry of the log that it dies of; null when it is something else. */
  readonly stopsAt: number | null
}

/** The db is of another cluster, or older than the member. */
const UNKNOWN_MEMBER = 'panic: failed to update; member unknown'

/** How a server dies of what it reads again of its log; null when it goes on. */
export function diesReplaying(
  wal: WalLog,
  { contents: { rows }, db, known }: FoundState<DbFile>,
  etcd: ReleaseFacts,
): FatalReplay | null {
  const applied = db?.consistentIndex ?? 0
  let members = known.membership
  for (let i = 0; i < rows.length; i++) {
    const row = rows.at(i)
    const isNew = wal.index(row) > applied
    const isChange = wal.kind(row) === 'conf_change' && (isNew || etcd.members === 'v2-store')
    const entry = isChange || isOfReleases(wal.kind(row)) ? wal.entry(row) : null
    if (entry === null) continue
    const payload = decodePayload(entry.type === 'EntryNormal' ? entry.data : null)
    const named = payload.ok ? namedMember(payload.value, etcd) : null
    const isUnknown = named !== null && members.member(named) === undefined && !members.isRemoved(named)
    const fatal =
      (payload.ok ? diesOfEntry(etcd, payload.value, isNew) : null) ?? (isUnknown ? UNKNOWN_MEMBER : null)
    if (fatal !== null) return { fatal, stopsAt: wal.index(row) }
    members = membersAfter(members, entry)
  }
  return null
}

/** Who says its name and addresses with an entry; null for all others. */
function namedMember(payload: EntryPayload, { dropsV2Puts }: ReleaseFacts): Id64 | null {
  if (payload.kind === 'v3') return payload.request.clusterMemberAttrSet?.memberId ?? null
  const path = payload.kind === 'v2' && !dropsV2Puts ? payload.request.path : ''
  return path.endsWith('/attributes') ? memberOfPath(path) : null
}

/** Entries that not every release knows, or that name one. */
export function isOfReleases(kind: string): boolean {
  return kind.startsWith('v2:') || LATER_KINDS.has(kind)
}

const LATER_KINDS: ReadonlySet<string> = new Set([
  'v3:cluster_version_set',
  'v3:cluster_member_attr_set',
  'v3:downgrade_info_set',
  'v3:downgrade_version_test',
  'v3:auth_status',
])
