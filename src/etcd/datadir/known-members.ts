import { EMPTY_BYTES } from '../../base/bytes.ts'
import { applyEntryToMembership } from '../server/membership/replay-membership.ts'
import { Membership } from '../server/membership/membership.ts'
import { decodeV2Store } from '../server/storage/v2-store.ts'
import type { ParsedMemberDir } from './parsed-member.ts'

/**
 * Reconstructs the cluster membership, including removed members, as of entry `until` from the snapshots and the WAL.
 */
export function membershipAtIndex({ wal, snapshots }: ParsedMemberDir, until: number): Membership {
  const last = snapshots.findLast(({ metadata }) => metadata.index <= until)
  const from = last?.metadata.index ?? 0
  const store = decodeV2Store(last?.data ?? EMPTY_BYTES)
  let members = store.ok ? store.value.membership : Membership.EMPTY
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    const index = wal.index(row)
    const kind = wal.kind(row)
    if (index <= from || index > until || !MEMBERSHIP_ENTRY_KINDS.has(kind)) continue
    const entry = wal.entry(row)
    if (entry !== null) members = applyEntryToMembership(members, entry)
  }
  return members
}

const MEMBERSHIP_ENTRY_KINDS: ReadonlySet<string> = new Set([
  'conf_change',
  'v2:PUT',
  'v3:cluster_member_attr_set',
])
