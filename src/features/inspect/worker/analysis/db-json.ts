import { decodeUtf8 } from '../../../../base/bytes.ts'
import { idToHex } from '../../../../base/id64.ts'
import type { Result } from '../../../../base/result.ts'
import type { KeyValue } from '../../../../model/pb/mvccpb.ts'
import { type Json, parseBigJson } from '../../model/big-json.ts'
import type { KeyBucketIndex } from '../../../../etcd/datadir/key-table.ts'
import { formatTextOrHex } from './format-bytes.ts'
import { formatValuePreview } from './format-value.ts'
import { type DbFile, getBucketRows } from '../../../../etcd/datadir/db-file.ts'

/** Largest total row size for which keys and history are listed in the JSON. More would not fit in a string. */
const MAX_LISTED_BYTES = 64 * 1024 * 1024

export function dbToJson(db: DbFile): Json {
  const { bolt, rows } = db
  const counts = [...bolt.buckets].sort(([a], [b]) => (a < b ? -1 : 1))
  const liveRows = rows.liveRows()
  const isListed = rows.rowBytes <= MAX_LISTED_BYTES
  return {
    page_size: bolt.pageSize,
    file_size: db.fileSize,
    pages: { high_water: bolt.pages.highWater, used: bolt.pages.used, free: bolt.pages.free },
    txid: bolt.txid,
    freelist_synced: bolt.freelistSynced,
    buckets: Object.fromEntries(counts) as Json,
    consistent_index: db.consistentIndex,
    current_revision: db.currentRevision,
    compact_revision: db.compactRevision,
    scheduled_compact_revision: db.scheduledCompactRevision,
    hashkv: db.hashKv,
    cluster_version: db.known.clusterVersion,
    members: getBucketRows(db, 'members').flatMap(({ value }) =>
      resultToArray(parseBigJson(decodeUtf8(value))),
    ),
    members_removed: getBucketRows(db, 'members_removed').map(({ key }) => decodeUtf8(key)),
    alarms: db.alarms.map(({ memberId, alarm }) => ({ memberID: idToHex(memberId), alarm })),
    leases: db.leases.map(({ id, ttl }) => ({
      id: idToHex(id),
      ttl,
      keys: liveRows.filter((row) => rows.lease(row) === id).map((row) => formatTextOrHex(rows.key(row))),
    })),
    ...(isListed
      ? { keys: keyListToJson(rows, liveRows), history: historyToJson(rows) }
      : { keys: null, history: null, left_out: 'keys and history: the rows are more than 64 MB' }),
  }
}

function keyListToJson(rows: KeyBucketIndex, liveRows: readonly number[]): Json {
  return liveRows.flatMap((row) => rows.kv(row) ?? []).map(keyValueToJson)
}

export function keyValueToJson(kv: KeyValue): Json {
  return {
    key: formatTextOrHex(kv.key),
    value: formatValuePreview(kv),
    create_revision: kv.createRevision,
    mod_revision: kv.modRevision,
    version: kv.version,
    lease: idToHex(kv.lease),
  }
}

function historyToJson(rows: KeyBucketIndex): Json {
  const byRevision = new Map<number, Json[]>()
  for (let i = 0; i < rows.length; i++) {
    const row = rows.row(i)
    if (row === null) continue
    const ops = byRevision.get(row.main) ?? []
    byRevision.set(row.main, ops)
    const { kv, sub } = row
    const key = formatTextOrHex(kv.key)
    if (row.tombstone) ops.push({ sub, op: 'delete', key })
    else {
      const { createRevision: create_revision, version } = kv
      const value = formatValuePreview(kv)
      ops.push({ sub, op: 'put', key, value, create_revision, version, lease: idToHex(kv.lease) })
    }
  }
  return [...byRevision].map(([revision, ops]) => ({ revision, ops }))
}

function resultToArray<T>(result: Result<T>): T[] {
  return result.ok ? [result.value] : []
}
