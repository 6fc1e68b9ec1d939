import type { ByteSource } from '../../base/byte-source.ts'
import { BlockCache } from '../../base/block-cache.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import { ok, type Result } from '../../base/result.ts'
import type { BoltRow } from '../backend/bolt-page.ts'
import { StreamingBoltFile } from '../backend/streaming-bolt-file.ts'
import { decodeRevisionBytes } from '../backend/key-rows.ts'
import type { AuthStore } from '../server/auth/auth-store.ts'
import type { ActiveAlarms } from '../server/rpc/alarms.ts'
import { decodeAlarmRow, decodeLeaseRow, type LeaseRow } from '../server/storage/api-rows.ts'
import { readAuthStore } from '../server/storage/auth-rows.ts'
import { type BackendClusterMetadata, readBackendClusterMetadata } from '../server/storage/cluster-rows.ts'
import { KeyBucketIndex } from './key-table.ts'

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

/** Returns the rows of any bucket other than `key`. */
export function getBucketRows(db: DbFile, bucket: string): readonly BoltRow[] {
  return db.smallBuckets.get(bucket) ?? []
}

function decodeUint64(bytes: Uint8Array | undefined): number | null {
  if (bytes?.length !== 8) return null
  const value = Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
  return Number.isSafeInteger(value) ? value : null
}

function decodeMainRevision(bytes: Uint8Array | undefined): number | null {
  return bytes === undefined ? null : (decodeRevisionBytes(bytes)?.main ?? null)
}
