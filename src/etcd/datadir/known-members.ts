import { NO_BYTES } from '../../base/bytes.ts'
import { decodeConfChange } from '../../model/pb/raftpb-codec.ts'
import { membersAfter } from '../server/membership/after-entry.ts'
import { Membership } from '../server/membership/membership.ts'
import { decodeV2Store } from '../server/storage/v2-store.ts'
import type { MemberRead } from './facts.ts'

/** The cluster's members after entry `until`, and whom it has removed, as the snapshots and the log tell them. */
export function membershipUntil({ wal, snaps }: MemberRead, until: number): Membership {
  const last = snaps.findLast(({ snapshot }) => snapshot !== null && snapshot.metadata.index <= until)
  const from = last?.snapshot?.metadata.index ?? 0
  const store = decodeV2Store(last?.snapshot?.data ?? NO_BYTES)
  let members = store.ok ? store.value.membership : Membership.EMPTY
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    const index = wal.index(row)
    const kind = wal.kind(row)
    if (index <= from || index > until || !CHANGE_MEMBERS.has(kind)) continue
    const entry = wal.entry(row)
    if (entry !== null) members = membersAfter(members, entry)
  }
  return members
}

const CHANGE_MEMBERS: ReadonlySet<string> = new Set(['conf_change', 'v2:PUT', 'v3:cluster_member_attr_set'])

/** The member has learned of its own removal: it starts, finds that in its log, and ends. */
export function knowsItsRemoval({ wal }: MemberRead): boolean {
  const own = wal.metadata?.nodeId
  const commit = wal.hardState?.commit ?? 0
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    if (wal.index(row) > commit) return false
    const entry = wal.kind(row) === 'conf_change' ? wal.entry(row) : null
    const change = entry === null ? null : decodeConfChange(entry.data ?? NO_BYTES)
    if (change?.ok === true && change.value.type === 'ConfChangeRemoveNode' && change.value.nodeId === own)
      return true
  }
  return false
}
