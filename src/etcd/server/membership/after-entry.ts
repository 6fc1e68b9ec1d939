import { NO_BYTES } from '../../../base/bytes.ts'
import { decodePayload } from '../../../model/pb/etcdserverpb-codec.ts'
import { decodeAttributes, decodeMember, isPromotion } from '../../../model/pb/membership.ts'
import { decodeConfChange } from '../../../model/pb/raftpb-codec.ts'
import type { ConfChange, Entry } from '../../../model/pb/raftpb.ts'
import { memberOfPath } from '../payload.ts'
import type { Membership } from './membership.ts'

/** The members after a committed entry, for whoever reads a log that no server runs on. What cannot be read changes nothing. */
export function membersAfter(members: Membership, entry: Entry): Membership {
  if (entry.type === 'EntryConfChange') {
    const change = decodeConfChange(entry.data ?? NO_BYTES)
    if (!change.ok || !carriesMember(change.value)) return members
    return members.refuses(change.value) === null ? members.with(change.value) : members
  }
  const payload = entry.type === 'EntryNormal' ? decodePayload(entry.data) : null
  if (payload?.ok !== true || payload.value.kind === 'empty') return members
  if (payload.value.kind === 'v3') {
    const told = payload.value.request.clusterMemberAttrSet
    return told === undefined ? members : members.published(told.memberId, told.name, told.clientURLs)
  }
  const { path, val } = payload.value.request
  if (!path.endsWith('/attributes')) return members
  const { name, clientURLs } = decodeAttributes(val)
  return members.published(memberOfPath(path), name, clientURLs)
}

function carriesMember({ type, context }: ConfChange): boolean {
  if (type === 'ConfChangeRemoveNode') return true
  return context !== null && (isPromotion(context) || decodeMember(context).ok)
}
