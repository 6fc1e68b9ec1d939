import { EMPTY_BYTES, decodeUtf8 } from '../../../base/bytes.ts'
import { idToHex, ID_NONE } from '../../../base/id64.ts'
import { formatTextOrHex } from './analysis/format-bytes.ts'
import { formatValuePreview } from './analysis/format-value.ts'
import { decodeEntryPayload } from '../../../model/pb/etcdserverpb-codec.ts'
import type { InternalRaftRequest, PutRequest, RequestOp } from '../../../model/pb/etcdserverpb.ts'
import { decodeConfChange } from '../../../model/pb/raftpb-codec.ts'
import type { Entry } from '../../../model/pb/raftpb.ts'
import { labelKubeKey } from '../../../model/kubernetes/label.ts'
import { nameTxn } from '../../../etcd/server/payload.ts'

/** Formats the request in a log entry as one line, using etcd's terms. */
export function formatEntryRequest(entry: Entry): string {
  if (entry.type !== 'EntryNormal') return confChangeText(entry)
  const payload = decodeEntryPayload(entry.data)
  if (!payload.ok) return payload.error
  if (payload.value.kind === 'empty') return ''
  if (payload.value.kind === 'v3')
    return kubeWriteText(payload.value.request) ?? requestText(payload.value.request)
  const { path, val } = payload.value.request
  return `${path} ${val}`
}

function confChangeText(entry: Entry): string {
  const change = decodeConfChange(entry.data ?? EMPTY_BYTES)
  if (!change.ok) return change.error
  const { type, nodeId, context } = change.value
  return `${type} ${idToHex(nodeId)} ${context === null ? '' : decodeUtf8(context)}`.trim()
}

/** Formats a transaction of the Kubernetes API server, such as `update Pod default/web (KEY) if mod_revision = 7`. */
function kubeWriteText({ txn }: InternalRaftRequest): string | null {
  const [name, guard] = [txn && nameTxn(txn), txn?.compare[0]]
  if (!name || guard?.target.kind !== 'MOD') return null
  const condition = name === 'create' ? '' : ` if mod_revision = ${guard.target.value}`
  const key = formatTruncated(guard.key)
  const label = labelKubeKey(key, 'full')
  // The text is searched, so it keeps the key.
  return `${name} ${label === key ? key : `${label} (${key})`}${condition}`
}

function requestText(request: InternalRaftRequest): string {
  const { put, deleteRange, txn, range, compaction, leaseGrant, leaseRevoke, alarm, leaseCheckpoint } =
    request
  if (put !== undefined) return putText(put)
  if (deleteRange !== undefined) return rangeText(deleteRange)
  if (range !== undefined) return rangeText(range)
  if (txn !== undefined) {
    const compares = txn.compare.map(
      ({ key, target, result }) => `${formatTextOrHex(key)} ${target.kind} ${result}`,
    )
    return `if ${compares.join(', ') || '-'} then ${opsText(txn.success)} else ${opsText(txn.failure)}`
  }
  if (compaction !== undefined) return `revision ${compaction.revision}`
  if (leaseGrant !== undefined) return `${idToHex(leaseGrant.id)} TTL ${leaseGrant.ttl}`
  if (leaseRevoke !== undefined) return idToHex(leaseRevoke.id)
  if (alarm !== undefined) return `${alarm.action} ${alarm.alarm} ${idToHex(alarm.memberId)}`
  if (leaseCheckpoint !== undefined)
    return leaseCheckpoint.checkpoints
      .map(({ id, remainingTtl }) => `${idToHex(id)} ${remainingTtl}`)
      .join(', ')
  if (request.v2 !== undefined) return `${request.v2.method} ${request.v2.path} ${request.v2.val}`
  if (request.auth !== undefined) return [request.auth.name, request.auth.role].join(' ').trimEnd()
  return request.other === undefined ? '' : `${request.other.bytes.length} B`
}

function opsText(ops: readonly RequestOp[]): string {
  const texts = ops.map((op) => {
    if (op.kind === 'put') return `put ${putText(op.request)}`
    if (op.kind === 'txn') return 'txn'
    return `${op.kind === 'range' ? 'get' : 'del'} ${rangeText(op.request)}`
  })
  return texts.join(', ') || '-'
}

function putText({ key, value, lease }: PutRequest): string {
  const text = `${formatTruncated(key)} = ${formatValuePreview({ key, value }).slice(0, 400)}`
  return lease === ID_NONE ? text : `${text} lease ${idToHex(lease)}`
}

function rangeText({ key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): string {
  return rangeEnd.length === 0
    ? formatTruncated(key)
    : `[${formatTruncated(key)}, ${formatTruncated(rangeEnd)})`
}

/** Formats bytes for display, truncated to the first 400, because a value can be a megabyte long. */
function formatTruncated(bytes: Uint8Array): string {
  return bytes.length > 400 ? `${formatTextOrHex(bytes.subarray(0, 400))}…` : formatTextOrHex(bytes)
}

/**
 * Returns true if an entry has a put or delete, possibly inside a transaction, whose key or range satisfies `matches`.
 */
export function entryTouchesKey(
  entry: Entry,
  matches: (key: Uint8Array, rangeEnd: Uint8Array) => boolean,
): boolean {
  const payload = entry.type === 'EntryNormal' ? decodeEntryPayload(entry.data) : null
  if (payload?.ok !== true || payload.value.kind !== 'v3') return false
  const { put, deleteRange, txn } = payload.value.request
  if (put !== undefined) return matches(put.key, EMPTY_BYTES)
  if (deleteRange !== undefined) return matches(deleteRange.key, deleteRange.rangeEnd)
  return txn !== undefined && [...txn.success, ...txn.failure].some((op) => opTouchesKey(op, matches))
}

function opTouchesKey(op: RequestOp, matches: (key: Uint8Array, rangeEnd: Uint8Array) => boolean): boolean {
  if (op.kind === 'put') return matches(op.request.key, EMPTY_BYTES)
  if (op.kind === 'deleteRange') return matches(op.request.key, op.request.rangeEnd)
  return (
    op.kind === 'txn' &&
    [...op.request.success, ...op.request.failure].some((one) => opTouchesKey(one, matches))
  )
}
