import { EMPTY_BYTES, decodeUtf8 } from '../../base/bytes.ts'
import { idToBigint, idToHex, id64, ID_NONE, parseId64, type Id64 } from '../../base/id64.ts'
import type { AuthRequest } from '../pb/authpb.ts'
import { type InternalRaftRequest, createV2PutRequest, type TxnRequest } from '../pb/etcdserverpb.ts'
import { decodeEntryPayload, encodeV2Request, type EntryPayload } from '../pb/etcdserverpb-codec.ts'
import { decodeMember } from '../pb/membership.ts'
import { decodeConfChange, decodeConfChangeV2, entrySize } from '../pb/raftpb-codec.ts'
import type { Entry } from '../pb/raftpb.ts'
import type { EntrySummary, EntryKind } from '../../model/events/entry-summary.ts'
import { nameObjectWrite } from '../../model/stored-objects.ts'
import { classifyMemberChange } from './membership/membership.ts'

export function encodeV2Put(id: Id64, path: string, value: string): Uint8Array {
  return encodeV2Request(createV2PutRequest(id, path, value))
}

/** Encodes a request ID as 8 big-endian bytes, for use as a ReadIndex context. */
export function encodeRequestId(id: Id64): Uint8Array {
  const view = new DataView(new ArrayBuffer(8))
  view.setBigUint64(0, idToBigint(id))
  return new Uint8Array(view.buffer)
}

export function decodeRequestId(bytes: Uint8Array): Id64 {
  if (bytes.length !== 8) return ID_NONE
  return id64(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
}

/** Extracts the request ID from an entry's data. Returns ID_NONE if it has none. */
export function extractRequestId(data: Uint8Array | null, type: Entry['type'] = 'EntryNormal'): Id64 {
  if (type !== 'EntryNormal') {
    const change = decodeConfChange(data ?? EMPTY_BYTES)
    return change.ok ? change.value.id : ID_NONE
  }
  const payload = decodeEntryPayload(data)
  if (!payload.ok || payload.value.kind === 'empty') return ID_NONE
  return payload.value.kind === 'v3' ? payload.value.request.header.id : payload.value.request.id
}

/** Summarizes a log entry for the trace: its kind, key, value and subject. `nameOf` resolves a member ID to a name. */
export function summarizeEntryPayload(entry: Entry, nameOf: (id: Id64) => string): EntrySummary {
  const { index, term } = entry
  const bytes = entrySize(entry)
  const summary = (
    kind: EntryKind,
    fields: { key?: string; value?: string; subject?: string } = {},
  ): EntrySummary => ({
    index,
    term,
    kind,
    key: fields.key ?? '',
    value: fields.value ?? '',
    subject: fields.subject ?? '',
    bytes,
  })
  if (entry.type !== 'EntryNormal') return summary('conf-change', describeMemberChange(entry, nameOf))
  const payload = decodeEntryPayload(entry.data)
  if (!payload.ok) return summary('other')
  const kind = classifyEntryPayload(payload.value)
  if (payload.value.kind === 'empty') return summary(kind)
  if (payload.value.kind === 'v2') {
    const { path, val } = payload.value.request
    if (kind === 'version') return summary(kind, { subject: val })
    return summary(
      kind,
      kind === 'attributes' ? { subject: nameOf(memberIdFromV2Path(path)) } : { key: path, value: val },
    )
  }
  const { request } = payload.value
  if (request.clusterMemberAttrSet !== undefined)
    return summary(kind, { subject: nameOf(request.clusterMemberAttrSet.memberId) })
  return summary(kind, requestFields(request, nameOf))
}

function requestFields(
  request: InternalRaftRequest,
  nameOf: (id: Id64) => string,
): { key?: string; value?: string; subject?: string } {
  const { put, deleteRange, txn, compaction, leaseGrant, leaseRevoke, alarm, auth } = request
  if (put !== undefined) return { key: decodeUtf8(put.key), value: decodeUtf8(put.value) }
  if (deleteRange !== undefined) return { key: decodeUtf8(deleteRange.key) }
  if (txn !== undefined) return { value: [...new Set(writtenKeys(txn))].join(', '), subject: nameTxn(txn) }
  if (compaction !== undefined) return { value: String(compaction.revision) }
  if (request.clusterVersionSet !== undefined) return { subject: request.clusterVersionSet.ver }
  if (leaseGrant !== undefined) return { subject: idToHex(leaseGrant.id), value: String(leaseGrant.ttl) }
  if (leaseRevoke !== undefined) return { subject: idToHex(leaseRevoke.id) }
  if (auth !== undefined) return { value: describeAuthRequest(auth) }
  if (alarm === undefined) return {}
  return alarm.action === 'GET'
    ? { value: 'list' }
    : { subject: alarmMemberName(alarm, nameOf), value: ALARMS[alarm.action] }
}

/** Returns the name of the member that an alarm is about, or '' if it names none. */
export function alarmMemberName(
  { memberId }: { readonly memberId: Id64 },
  nameOf: (id: Id64) => string,
): string {
  return memberId === ID_NONE ? '' : nameOf(memberId)
}

/** Describes an auth request roughly as its etcdctl command, such as `user add alice`. */
function describeAuthRequest({ call, name, role }: AuthRequest): string {
  const words = call.replace(/^auth_(?=user|role)/, '').replaceAll('_', ' ')
  return `${words} ${name} ${role}`.trimEnd()
}

const ALARMS = { ACTIVATE: 'raised', DEACTIVATE: 'ended' } as const

/** Returns `create`, `update` or `delete` for a guarded write to a stored object, or else ''. */
function nameTxn({ compare: [guard, ...guards], success: [write, ...writes] }: TxnRequest): string {
  if (guards.length + writes.length > 0 || guard?.target.kind !== 'MOD' || guard.result !== 'EQUAL') return ''
  if (write?.kind !== 'put' && write?.kind !== 'deleteRange') return ''
  const name = nameObjectWrite(
    { key: decodeUtf8(guard.key), revision: guard.target.value },
    { key: decodeUtf8(write.request.key), isDelete: write.kind === 'deleteRange' },
  )
  return name ?? ''
}

/** Returns the keys that a transaction may write in either branch. */
function writtenKeys({ success, failure }: TxnRequest): readonly string[] {
  return [...success, ...failure].flatMap((op) => {
    if (op.kind === 'put' || op.kind === 'deleteRange') return [decodeUtf8(op.request.key)]
    return op.kind === 'txn' ? writtenKeys(op.request) : []
  })
}

export function classifyEntryPayload(payload: EntryPayload): EntryKind {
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
      return classifyRequest(payload.request)
  }
}

function classifyRequest({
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

/** Parses the member ID from a v2 path of the form `/0/members/<hex id>/attributes`. */
export function memberIdFromV2Path(path: string): Id64 {
  return parseId64(path.split('/')[3] ?? '') ?? ID_NONE
}

/** Describes a ConfChangeV2 as a list such as `n4 n5 −n1`. The list is empty for leaving a joint configuration. */
function describeJointChange(
  { data }: Entry,
  nameOf: (id: Id64) => string,
): { readonly subject: string; readonly value: string } {
  const change = decodeConfChangeV2(data ?? EMPTY_BYTES)
  const words = change.ok
    ? change.value.changes.map(
        ({ type, nodeId }) => `${type === 'ConfChangeRemoveNode' ? '−' : ''}${nameOf(nodeId)}`,
      )
    : []
  return { subject: words.join(' '), value: words.length === 0 ? 'joint-left' : 'joint' }
}

/**
 * Describes a conf change: `subject` is the member and `value` the kind of change, which is empty for a bootstrap
 * entry.
 */
function describeMemberChange(
  entry: Entry,
  nameOf: (id: Id64) => string,
): { readonly subject: string; readonly value: string } {
  if (entry.type === 'EntryConfChangeV2') return describeJointChange(entry, nameOf)
  const change = entry.data === null ? null : decodeConfChange(entry.data)
  if (change === null || !change.ok) return { subject: '', value: '' }
  const member = change.value.context === null ? null : decodeMember(change.value.context)
  if (member?.ok === true && member.value.name !== '') return { subject: member.value.name, value: '' }
  return { subject: nameOf(change.value.nodeId), value: classifyMemberChange(change.value) }
}

/** Checks whether an entry is a read-only request to list alarms. */
export function isAlarmListEntry({ type, data }: Entry): boolean {
  const payload = decodeEntryPayload(type === 'EntryNormal' ? data : null)
  return payload.ok && payload.value.kind === 'v3' && payload.value.request.alarm?.action === 'GET'
}
