import { EMPTY_BYTES } from '../../base/bytes.ts'
import { decodeConfChange } from '../../model/pb/raftpb-codec.ts'
import { applyEntryToMembership } from '../server/membership/replay-membership.ts'
import { Membership } from '../server/membership/membership.ts'
import { decodeV2Store } from '../server/storage/v2-store.ts'
import type { ParsedMemberDir } from './parsed-member.ts'

/**
 * Reconstructs the cluster membership, including removed members, as of entry `until` from the snapshots and the WAL.
 */
export function membershipAtIndex({ wal, snaps }: ParsedMemberDir, until: number): Membership {
  const last = snaps.findLast(({ snapshot }) => snapshot !== null && snapshot.metadata.index <= until)
  const from = last?.snapshot?.metadata.index ?? 0
  const store = decodeV2Store(last?.snapshot?.data ?? EMPTY_BYTES)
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

/**
 * Checks whether the WAL has a committed entry that removes the member itself. Such a member exits right after it
 * starts.
 */
export function hasCommittedSelfRemoval({ wal }: ParsedMemberDir): boolean {
  const selfId = wal.metadata?.nodeId
  const commit = wal.hardState?.commit ?? 0
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    if (wal.index(row) > commit) return false
    const entry = wal.kind(row) === 'conf_change' ? wal.entry(row) : null
    const change = entry === null ? null : decodeConfChange(entry.data ?? EMPTY_BYTES)
    if (change?.ok === true && change.value.type === 'ConfChangeRemoveNode' && change.value.nodeId === selfId)
      return true
  }
  return false
}
