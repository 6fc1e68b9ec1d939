import type { ByteSource } from '../../base/byte-source.ts'
import { BlockCache } from '../../base/block-cache.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import { idToHex } from '../../base/id64.ts'
import { ok, type Result } from '../../base/result.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type { BoltRow } from '../backend/bolt-page.ts'
import { StreamingBoltFile } from '../backend/streaming-bolt-file.ts'
import { decodeRevisionBytes } from '../backend/key-rows.ts'
import type { AuthStore } from '../server/auth/auth-store.ts'
import type { ActiveAlarms } from '../server/rpc/alarms.ts'
import { decodeAlarmRow, decodeLeaseRow, type LeaseRow } from '../server/storage/api-rows.ts'
import { readAuthStore } from '../server/storage/auth-rows.ts'
import { type BackendClusterMetadata, readBackendClusterMetadata } from '../server/storage/cluster-rows.ts'
import { type Json, parseBigJson } from '../../base/big-json.ts'
import { KeyBucketIndex } from './key-table.ts'
import { formatTextOrHex } from './format-bytes.ts'
import { formatValuePreview } from './format-value.ts'

/** The decoded contents of an etcd backend file (`member/snap/db`). */
export interface DbFile extends BackendClusterMetadata {
  readonly bolt: StreamingBoltFile
  readonly fileSize: number
  readonly consistentIndex: number | null
  readonly rows: KeyBucketIndex
  readonly currentRevision: number
  /** The last finished compaction revision, or 0 if the db was never compacted. */
  readonly compactRevision: number
  readonly scheduledCompactRevision: number | null
  /** The hash that `endpoint hashkv` returns at the current revision. */
  readonly hashKv: number
  readonly leases: readonly LeaseRow[]
  readonly alarms: ActiveAlarms
  readonly auth: AuthStore
  /** Rows of every bucket except `key`, by bucket name. */
  readonly smallBuckets: ReadonlyMap<string, readonly BoltRow[]>
}

/** Parses a backend db in a single pass, page by page. The values in the `key` bucket are not kept in memory. */
export function readDb(file: ByteSource): Result<DbFile> {
  const source = new BlockCache(file)
  const rows = new KeyBucketIndex()
  const smallBuckets = new Map<string, BoltRow[]>()
  const bolt = StreamingBoltFile.open(source, (bucket, row, location) => {
    if (bucket === 'key') rows.add(row, location)
    else {
      const list = smallBuckets.get(bucket) ?? []
      smallBuckets.set(bucket, list)
      list.push({ key: row.key.slice(), value: row.value.slice() })
    }
  })
  if (!bolt.ok) return bolt
  rows.attachFile(bolt.value)
  const getBucketRows = (bucket: string): readonly BoltRow[] => smallBuckets.get(bucket) ?? []
  const meta = new Map(getBucketRows('meta').map(({ key, value }) => [decodeUtf8(key), value]))
  const compactRevision = decodeMainRevision(meta.get('finishedCompactRev')) ?? 0
  let currentRevision = 1
  for (let row = 0; row < rows.length; row++) currentRevision = Math.max(currentRevision, rows.main(row))
  return ok({
    bolt: bolt.value,
    fileSize: file.size,
    consistentIndex: decodeUint64(meta.get('consistent_index')),
    rows,
    currentRevision,
    compactRevision,
    scheduledCompactRevision: decodeMainRevision(meta.get('scheduledCompactRev')),
    hashKv: rows.hash(compactRevision),
    ...readBackendClusterMetadata(getBucketRows),
    leases: getBucketRows('lease').flatMap(decodeLeaseRow),
    alarms: getBucketRows('alarm').flatMap(decodeAlarmRow),
    auth: readAuthStore(getBucketRows),
    smallBuckets,
  })
}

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

/** Returns the rows of any bucket other than `key`. */
export function getBucketRows(db: DbFile, bucket: string): readonly BoltRow[] {
  return db.smallBuckets.get(bucket) ?? []
}

function keyListToJson(rows: KeyBucketIndex, liveRows: readonly number[]): Json {
  return liveRows.flatMap((row) => rows.kv(row) ?? []).map(keyValueToJson)
}

export function keyValueToJson(kv: KeyValue): Json {
  return {
    key: formatTextOrHex(kv.key),
    value: formatValuePreview(kv.value),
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
      const value = formatValuePreview(kv.value)
      ops.push({ sub, op: 'put', key, value, create_revision, version, lease: idToHex(kv.lease) })
    }
  }
  return [...byRevision].map(([revision, ops]) => ({ revision, ops }))
}

function decodeUint64(bytes: Uint8Array | undefined): number | null {
  if (bytes?.length !== 8) return null
  const value = Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
  return Number.isSafeInteger(value) ? value : null
}

function decodeMainRevision(bytes: Uint8Array | undefined): number | null {
  return bytes === undefined ? null : (decodeRevisionBytes(bytes)?.main ?? null)
}

function resultToArray<T>(result: Result<T>): T[] {
  return result.ok ? [result.value] : []
}
