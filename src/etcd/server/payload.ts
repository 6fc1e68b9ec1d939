import { NO_BYTES, textOf } from '../../base/bytes.ts'
import { bigintOf, hexOf, id64, ID_NONE, parseId64, type Id64 } from '../../base/id64.ts'
import type { AuthRequest } from '../../model/pb/auth-request.ts'
import { type InternalRaftRequest, putV2, type TxnRequest } from '../../model/pb/etcdserverpb.ts'
import { decodePayload, encodeRequest, type EntryPayload } from '../../model/pb/etcdserverpb-codec.ts'
import { decodeMember } from '../../model/pb/membership.ts'
import { decodeConfChange, decodeConfChangeV2, entrySize } from '../../model/pb/raftpb-codec.ts'
import type { Entry } from '../../model/pb/raftpb.ts'
import type { EntryFacts, EntryKind } from '../../model/events/trace.ts'
import { kindOfChange } from './membership/membership.ts'

export function v2Put(id: Id64, path: string, value: string): Uint8Array {
  return encodeRequest(putV2(id, path, value))
}

/** A ReadIndex context: the id, big-endian. */
export function idBytes(id: Id64): Uint8Array {
  const view = new DataView(new ArrayBuffer(8))
  view.setBigUint64(0, bigintOf(id))
  return new Uint8Array(view.buffer)
}

export function idOfBytes(bytes: Uint8Array): Id64 {
  if (bytes.length !== 8) return ID_NONE
  return id64(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
}

/** The request id of a proposal's bytes; ID_NONE when it has none. */
export function requestIdOf(data: Uint8Array | null, type: Entry['type'] = 'EntryNormal'): Id64 {
  if (type !== 'EntryNormal') {
    const change = decodeConfChange(data ?? NO_BYTES)
    return change.ok ? change.value.id : ID_NONE
  }
  const payload = decodePayload(data)
  if (!payload.ok || payload.value.kind === 'empty') return ID_NONE
  return payload.value.kind === 'v3' ? payload.value.request.header.id : payload.value.request.id
}

/** An entry in the words of the trace. `nameOf` names a member by its id where that is known. */
export function entryFacts(entry: Entry, nameOf: (id: Id64) => string): EntryFacts {
  const { index, term } = entry
  const bytes = entrySize(entry)
  const facts = (
    kind: EntryKind,
    fields: { key?: string; value?: string; subject?: string } = {},
  ): EntryFacts => ({
    index,
    term,
    kind,
    key: fields.key ?? '',
    value: fields.value ?? '',
    subject: fields.subject ?? '',
    bytes,
  })
  if (entry.type !== 'EntryNormal') return facts('conf-change', changedMember(entry, nameOf))
  const payload = decodePayload(entry.data)
  if (!payload.ok) return facts('other')
  const kind = kindOf(payload.value)
  if (payload.value.kind === 'empty') return facts(kind)
  if (payload.value.kind === 'v2') {
    const { path, val } = payload.value.request
    if (kind === 'version') return facts(kind, { subject: val })
    return facts(
      kind,
      kind === 'attributes' ? { subject: nameOf(memberOfPath(path)) } : { key: path, value: val },
    )
  }
  const { request } = payload.value
  if (request.clusterMemberAttrSet !== undefined)
    return facts(kind, { subject: nameOf(request.clusterMemberAttrSet.memberId) })
  return facts(kind, requestFields(request, nameOf))
}

function requestFields(
  request: InternalRaftRequest,
  nameOf: (id: Id64) => string,
): { key?: string; value?: string; subject?: string } {
  const { put, deleteRange, txn, compaction, leaseGrant, leaseRevoke, alarm, auth } = request
  if (put !== undefined) return { key: textOf(put.key), value: textOf(put.value) }
  if (deleteRange !== undefined) return { key: textOf(deleteRange.key) }
  if (txn !== undefined) return { value: [...new Set(keysOf(txn))].join(', ') }
  if (compaction !== undefined) return { value: String(compaction.revision) }
  if (request.clusterVersionSet !== undefined) return { subject: request.clusterVersionSet.ver }
  if (leaseGrant !== undefined) return { subject: hexOf(leaseGrant.id), value: String(leaseGrant.ttl) }
  if (leaseRevoke !== undefined) return { subject: hexOf(leaseRevoke.id) }
  if (auth !== undefined) return { value: authText(auth) }
  if (alarm === undefined) return {}
  return alarm.action === 'GET'
    ? { value: 'list' }
    : { subject: alarmOf(alarm, nameOf), value: ALARMS[alarm.action] }
}

/** Whose alarm it is; '' when it does not say so. */
export function alarmOf({ memberId }: { readonly memberId: Id64 }, nameOf: (id: Id64) => string): string {
  return memberId === ID_NONE ? '' : nameOf(memberId)
}

/** `user add alice`: nearly what etcdctl was told. */
function authText({ call, name, role }: AuthRequest): string {
  const words = call.replace(/^auth_(?=user|role)/, '').replaceAll('_', ' ')
  return `${words} ${name} ${role}`.trimEnd()
}

const ALARMS = { ACTIVATE: 'raised', DEACTIVATE: 'ended' } as const

/** The keys that a transaction may write, whichever way its comparison goes. */
function keysOf({ success, failure }: TxnRequest): readonly string[] {
  return [...success, ...failure].flatMap((op) => {
    if (op.kind === 'put' || op.kind === 'deleteRange') return [textOf(op.request.key)]
    return op.kind === 'txn' ? keysOf(op.request) : []
  })
}

export function kindOf(payload: EntryPayload): EntryKind {
  switch (payload.kind) {
    case 'empty':
      return 'no-op'
    case 'v2':
      return /^\/0\/members\/[0-9a-f]+\/attributes$/.test(payload.request.path)
        ? 'attributes'
        : payload.request.path === '/0/version'
          ? 'version'
          : 'other'
    case 'v3':
      return kindOfRequest(payload.request)
  }
}

function kindOfRequest({
  clusterVersionSet,
  clusterMemberAttrSet,
  put,
  deleteRange,
  txn,
  compaction,
  leaseGrant,
  leaseRevoke,
  alarm,
  auth,
}: InternalRaftRequest): EntryKind {
  if (clusterVersionSet !== undefined) return 'version'
  if (clusterMemberAttrSet !== undefined) return 'attributes'
  if (put !== undefined) return 'put'
  if (deleteRange !== undefined) return 'delete'
  if (txn !== undefined) return 'txn'
  if (compaction !== undefined) return 'compaction'
  if (leaseGrant !== undefined) return 'lease-grant'
  if (leaseRevoke !== undefined) return 'lease-revoke'
  if (auth !== undefined) return 'auth'
  return alarm !== undefined ? 'alarm' : 'other'
}

/** Of `/0/members/<hex id>/attributes`. */
export function memberOfPath(path: string): Id64 {
  return parseId64(path.split('/')[3] ?? '') ?? ID_NONE
}

/** Several at once: `n4 n5 −n1`, empty for the end of a joint configuration. */
function changedMembers(
  { data }: Entry,
  nameOf: (id: Id64) => string,
): { readonly subject: string; readonly value: string } {
  const change = decodeConfChangeV2(data ?? NO_BYTES)
  const words = change.ok
    ? change.value.changes.map(
        ({ type, nodeId }) => `${type === 'ConfChangeRemoveNode' ? '−' : ''}${nameOf(nodeId)}`,
      )
    : []
  return { subject: words.join(' '), value: words.length === 0 ? 'joint-left' : 'joint' }
}

/** `value` says what is changed; a member of the boot carries its name and no word. */
function changedMember(
  entry: Entry,
  nameOf: (id: Id64) => string,
): { readonly subject: string; readonly value: string } {
  if (entry.type === 'EntryConfChangeV2') return changedMembers(entry, nameOf)
  const change = entry.data === null ? null : decodeConfChange(entry.data)
  if (change === null || !change.ok) return { subject: '', value: '' }
  const member = change.value.context === null ? null : decodeMember(change.value.context)
  if (member?.ok === true && member.value.name !== '') return { subject: member.value.name, value: '' }
  return { subject: nameOf(change.value.nodeId), value: kindOfChange(change.value) }
}

/** It changes nothing. */
export function asksForAlarms({ type, data }: Entry): boolean {
  const payload = decodePayload(type === 'EntryNormal' ? data : null)
  return payload.ok && payload.value.kind === 'v3' && payload.value.request.alarm?.action === 'GET'
}
