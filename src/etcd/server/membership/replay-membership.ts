import { EMPTY_BYTES } from '../../../base/bytes.ts'
import { decodeEntryPayload } from '../../pb/etcdserverpb-codec.ts'
import { decodeMemberAttributes, decodeMember, isLearnerPromotion } from '../../pb/membership.ts'
import { decodeConfChange } from '../../pb/raftpb-codec.ts'
import type { ConfChange, Entry } from '../../pb/raftpb.ts'
import { memberIdFromV2Path } from '../payload.ts'
import type { Membership } from './membership.ts'

/**
 * Returns the membership after applying a committed entry, for reading a log offline. Malformed entries change nothing.
 */
export function applyEntryToMembership(members: Membership, entry: Entry): Membership {
  if (entry.type === 'EntryConfChange') {
    const change = decodeConfChange(entry.data ?? EMPTY_BYTES)
    if (!change.ok || !carriesMember(change.value)) return members
    return members.validateChange(change.value) === null ? members.withChange(change.value) : members
  }
  const payload = entry.type === 'EntryNormal' ? decodeEntryPayload(entry.data) : null
  if (payload?.ok !== true || payload.value.kind === 'empty') return members
  if (payload.value.kind === 'v3') {
    const attributes = payload.value.request.clusterMemberAttrSet
    return attributes === undefined
      ? members
      : members.withAttributes(attributes.memberId, attributes.name, attributes.clientURLs)
  }
  const { path, val } = payload.value.request
  if (!path.endsWith('/attributes')) return members
  const { name, clientURLs } = decodeMemberAttributes(val)
  return members.withAttributes(memberIdFromV2Path(path), name, clientURLs)
}

function carriesMember({ type, context }: ConfChange): boolean {
  if (type === 'ConfChangeRemoveNode') return true
  return context !== null && (isLearnerPromotion(context) || decodeMember(context).ok)
}
