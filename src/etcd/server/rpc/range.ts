import { EMPTY_BYTES, compareBytes } from '../../../base/bytes.ts'
import { ID_NONE } from '../../../base/id64.ts'
import type { RangeRequest } from '../../pb/etcdserverpb.ts'
import type { KeyValue } from '../../pb/mvccpb.ts'
import type { RangeResponse, ResponseHeader } from '../../pb/rpcpb.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import type { RangeResult } from '../../mvcc/key-space.ts'

/** Anything that a key range can be read from: a store or an open write transaction. */
export interface KeyRangeReader {
  range(key: Uint8Array, rangeEnd: Uint8Array | null, atRevision?: number, limit?: number): RangeResult
}

/** Range request behavior that differs between etcd releases. */
export type ReleaseRangeBehavior = Pick<ReleaseBehavior, 'keysOnlyHasLeases'>

/**
 * Executes a range request like etcd's applier: fetch, filter by revision bounds, sort and apply the limit. The caller
 * must check for errors first.
 */
export function executeRange(
  view: KeyRangeReader,
  request: RangeRequest,
  header: (revision: number) => ResponseHeader,
  etcd: ReleaseRangeBehavior,
): RangeResponse {
  const { key, rangeEnd, revision, limit, countOnly, keysOnly } = request
  // Without a sort order, the limit applies before sorting, even if the sort target is not the key.
  const fetchesAll = request.sortOrder !== 'NONE' || hasRevisionBounds(request)
  const fetched = view.range(key, rangeEnd, revision, fetchesAll || limit <= 0 ? 0 : limit + 1)
  let kvs = countOnly ? [] : fetched.kvs.filter((kv) => isWithinBounds(kv, request))
  kvs = sortKeyValues(kvs, request)
  const more = limit > 0 && kvs.length > limit
  if (more) kvs = kvs.slice(0, limit)
  if (keysOnly) {
    // Sorting by value has to read the full key-values, which include the lease.
    const hasLeases = etcd.keysOnlyHasLeases || request.sortTarget === 'VALUE'
    kvs = kvs.map((kv) => ({ ...kv, value: EMPTY_BYTES, lease: hasLeases ? kv.lease : ID_NONE }))
  }
  return { kind: 'range', header: header(fetched.revision), kvs, more, count: fetched.count }
}

function hasRevisionBounds(request: RangeRequest): boolean {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request
  return minModRevision !== 0 || maxModRevision !== 0 || minCreateRevision !== 0 || maxCreateRevision !== 0
}

function isWithinBounds({ modRevision, createRevision }: KeyValue, request: RangeRequest): boolean {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request
  if (maxModRevision !== 0 && modRevision > maxModRevision) return false
  if (minModRevision !== 0 && modRevision < minModRevision) return false
  if (maxCreateRevision !== 0 && createRevision > maxCreateRevision) return false
  return minCreateRevision === 0 || createRevision >= minCreateRevision
}

/**
 * Sorts key-values as the request specifies. DIFF(etcd): ties stay in key order, whereas Go's sort may swap them in
 * long lists.
 */
function sortKeyValues(kvs: KeyValue[], { sortOrder, sortTarget }: RangeRequest): KeyValue[] {
  const order = sortTarget !== 'KEY' && sortOrder === 'NONE' ? 'ASCEND' : sortOrder
  if (order === 'NONE') return kvs
  const compare = comparers[sortTarget]
  return kvs.toSorted((a, b) => (order === 'ASCEND' ? compare(a, b) : compare(b, a)))
}

const comparers: Readonly<Record<RangeRequest['sortTarget'], (a: KeyValue, b: KeyValue) => number>> = {
  KEY: (a, b) => compareBytes(a.key, b.key),
  VERSION: (a, b) => a.version - b.version,
  CREATE: (a, b) => a.createRevision - b.createRevision,
  MOD: (a, b) => a.modRevision - b.modRevision,
  VALUE: (a, b) => compareBytes(a.value, b.value),
}
