import type { ByteSource } from '../../base/byte-source.ts'
import { BlockCache } from '../../base/block-cache.ts'
import { textOf } from '../../base/bytes.ts'
import { hexOf } from '../../base/id64.ts'
import { ok, type Result } from '../../base/result.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type { BoltRow } from '../backend/bolt-page.ts'
import { BoltSlices } from '../backend/bolt-slices.ts'
import { readRevision } from '../backend/key-rows.ts'
import type { AuthStore } from '../server/auth/auth-store.ts'
import type { Alarms } from '../server/rpc/alarms.ts'
import { alarmOfRow, leaseOfRow, type LeaseRow } from '../server/storage/api-rows.ts'
import { authOf } from '../server/storage/auth-rows.ts'
import { type ClusterRows, clusterRows } from '../server/storage/cluster-rows.ts'
import { type Json, parseBigJson } from '../../base/big-json.ts'
import { KeyTable } from './key-table.ts'
import { shownBytes } from './shown-bytes.ts'
import { shownValue } from './shown-value.ts'

/** etcd's backend: what its buckets say. */
export interface DbFile extends ClusterRows {
  readonly bolt: BoltSlices
  readonly fileSize: number
  readonly consistentIndex: number | null
  readonly rows: KeyTable
  readonly currentRevision: number
  /** 0: never compacted. */
  readonly compactRevision: number
  readonly scheduledCompactRevision: number | null
  /** What `endpoint hashkv` answers at the current revision. */
  readonly hashKv: number
  readonly leases: readonly LeaseRow[]
  readonly alarms: Alarms
  readonly auth: AuthStore
  /** Rows of the small buckets: all but `key`. */
  readonly others: ReadonlyMap<string, readonly BoltRow[]>
}

/** Reads the file once, page by page; the values of keys are not kept. */
export function readDb(file: ByteSource): Result<DbFile> {
  const source = new BlockCache(file)
  const rows = new KeyTable()
  const others = new Map<string, BoltRow[]>()
  const bolt = BoltSlices.open(source, (bucket, row, place) => {
    if (bucket === 'key') rows.add(row, place)
    else {
      const list = others.get(bucket) ?? []
      others.set(bucket, list)
      list.push({ key: row.key.slice(), value: row.value.slice() })
    }
  })
  if (!bolt.ok) return bolt
  rows.opened(bolt.value)
  const rowsOf = (bucket: string): readonly BoltRow[] => others.get(bucket) ?? []
  const meta = new Map(rowsOf('meta').map(({ key, value }) => [textOf(key), value]))
  const compactRevision = mainOf(meta.get('finishedCompactRev')) ?? 0
  let currentRevision = 1
  for (let row = 0; row < rows.length; row++) currentRevision = Math.max(currentRevision, rows.main(row))
  return ok({
    bolt: bolt.value,
    fileSize: file.size,
    consistentIndex: numberOf(meta.get('consistent_index')),
    rows,
    currentRevision,
    compactRevision,
    scheduledCompactRevision: mainOf(meta.get('scheduledCompactRev')),
    hashKv: rows.hash(compactRevision),
    ...clusterRows(rowsOf),
    leases: rowsOf('lease').flatMap(leaseOfRow),
    alarms: rowsOf('alarm').flatMap(alarmOfRow),
    auth: authOf(rowsOf),
    others,
  })
}

/** Rows of this many bytes are listed in JSON; more would not fit into a text. */
const LISTED_BYTES_MOST = 64 * 1024 * 1024

export function dbFacts(db: DbFile): Json {
  const { bolt, rows } = db
  const counts = [...bolt.buckets].sort(([a], [b]) => (a < b ? -1 : 1))
  const living = rows.living()
  const isListed = rows.rowBytes <= LISTED_BYTES_MOST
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
    members: rowsOf(db, 'members').flatMap(({ value }) => listOf(parseBigJson(textOf(value)))),
    members_removed: rowsOf(db, 'members_removed').map(({ key }) => textOf(key)),
    alarms: db.alarms.map(({ memberId, alarm }) => ({ memberID: hexOf(memberId), alarm })),
    leases: db.leases.map(({ id, ttl }) => ({
      id: hexOf(id),
      ttl,
      keys: living.filter((row) => rows.lease(row) === id).map((row) => shownBytes(rows.key(row))),
    })),
    ...(isListed
      ? { keys: keyListFacts(rows, living), history: historyFacts(rows) }
      : { keys: null, history: null, left_out: 'keys and history: the rows are more than 64 MB' }),
  }
}

/** Rows of a bucket other than `key`. */
export function rowsOf(db: DbFile, bucket: string): readonly BoltRow[] {
  return db.others.get(bucket) ?? []
}

function keyListFacts(rows: KeyTable, living: readonly number[]): Json {
  return living.flatMap((row) => rows.kv(row) ?? []).map(keyFacts)
}

export function keyFacts(kv: KeyValue): Json {
  return {
    key: shownBytes(kv.key),
    value: shownValue(kv.value),
    create_revision: kv.createRevision,
    mod_revision: kv.modRevision,
    version: kv.version,
    lease: hexOf(kv.lease),
  }
}

function historyFacts(rows: KeyTable): Json {
  const byRevision = new Map<number, Json[]>()
  for (let i = 0; i < rows.length; i++) {
    const row = rows.row(i)
    if (row === null) continue
    const ops = byRevision.get(row.main) ?? []
    byRevision.set(row.main, ops)
    const { kv, sub } = row
    const key = shownBytes(kv.key)
    if (row.tombstone) ops.push({ sub, op: 'delete', key })
    else {
      const { createRevision: create_revision, version } = kv
      const value = shownValue(kv.value)
      ops.push({ sub, op: 'put', key, value, create_revision, version, lease: hexOf(kv.lease) })
    }
  }
  return [...byRevision].map(([revision, ops]) => ({ revision, ops }))
}

function numberOf(bytes: Uint8Array | undefined): number | null {
  if (bytes?.length !== 8) return null
  const value = Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
  return Number.isSafeInteger(value) ? value : null
}

function mainOf(bytes: Uint8Array | undefined): number | null {
  return bytes === undefined ? null : (readRevision(bytes)?.main ?? null)
}

function listOf<T>(result: Result<T>): T[] {
  return result.ok ? [result.value] : []
}
