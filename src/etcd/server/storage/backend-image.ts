import { ok, err, type Result } from '../../../base/result.ts'
import { BoltDb } from '../../backend/bolt-db.ts'
import { CORRUPT_TREE_MESSAGE } from '../../backend/bolt-page.ts'
import { openBolt } from '../../backend/bolt-reader.ts'
import { decodeKeyBucketRow, decodeRevisionBytes, KEY_INDEX_RESTORE_ERRORS } from '../../backend/key-rows.ts'
import type { LazyDbFileContent } from '../../disk/content-file.ts'
import { KvStore } from '../../mvcc/kv-store.ts'
import { type MvccRevisionRow, compareRevisions, type Revision } from '../../mvcc/revision.ts'
import { decodeAlarmRow, type LeaseAlarmAuthRows, decodeLeaseRow, readAuthStore } from './api-rows.ts'
import { decodeUint64BE, toBinaryString } from '../../../base/bytes.ts'
import { type BackendClusterMetadata, readBackendClusterMetadata } from './cluster-rows.ts'

/** The contents of the `db` file after one commit. `consistentIndex` is the last log entry that it includes. */
export class BackendImage implements LazyDbFileContent {
  readonly db: BoltDb
  readonly consistentIndex: number

  constructor(db: BoltDb, consistentIndex: number) {
    this.db = db
    this.consistentIndex = consistentIndex
  }

  get length(): number {
    return this.db.length
  }

  get bytesWritten(): number {
    return this.db.bytesWritten
  }

  bytes(): Uint8Array {
    return this.db.bytes()
  }

  tornImage(before: Uint8Array, bytes: number): Uint8Array {
    return this.db.tornImage(before, bytes)
  }
}

/** The state that a server loads from its `db` file at startup. */
export interface LoadedBackend extends LeaseAlarmAuthRows, BackendClusterMetadata {
  readonly db: BoltDb
  readonly kv: KvStore
  readonly consistentIndex: number
}

/** Converts a bbolt error to etcd's fatal log line: a panic for a corrupt tree, otherwise "failed to open database". */
function formatDbOpenError(error: string): string {
  return error.startsWith(CORRUPT_TREE_MESSAGE) ? `panic: ${error}` : `failed to open database: ${error}`
}

/**
 * Loads the key space and other state from a db file, or fails with etcd's fatal log line. For `ignoresScheduledRev`,
 * see `KvStore.restored`.
 */
export function readBackend(bytes: Uint8Array, ignoresScheduledRev = false): Result<LoadedBackend> {
  const file = openBolt(bytes)
  if (!file.ok) return err(formatDbOpenError(file.error))
  const { buckets } = file.value
  const rows: (readonly [Revision, MvccRevisionRow])[] = []
  const newest = new Map<string, Revision>()
  for (const bytesOfRow of buckets.get('key') ?? []) {
    const read = decodeKeyBucketRow(bytesOfRow)
    if (read === null) return err(KEY_INDEX_RESTORE_ERRORS.unreadable)
    const { main, sub, tombstone, kv } = read
    const key = toBinaryString(kv.key)
    const before = newest.get(key)
    if (before !== undefined && compareRevisions(before, { main, sub }) >= 0)
      return err(KEY_INDEX_RESTORE_ERRORS.revisionOutOfOrder)
    newest.set(key, { main, sub })
    const change: MvccRevisionRow = tombstone
      ? { kind: 'delete', key: kv.key.slice(), modRevision: main }
      : { kind: 'put', kv: { ...kv, key: kv.key.slice(), value: kv.value.slice() } }
    rows.push([{ main, sub }, change])
  }
  const meta = new Map(
    (buckets.get('meta') ?? []).map(({ key, value }) => [String.fromCharCode(...key), value]),
  )
  const compaction = (name: string): number =>
    decodeRevisionBytes(meta.get(name) ?? new Uint8Array(0))?.main ?? -1
  const index = meta.get('consistent_index')
  return ok({
    ...readBackendClusterMetadata((bucket) => buckets.get(bucket) ?? []),
    db: BoltDb.open(bytes, file.value),
    kv: KvStore.restored(
      rows,
      compaction('finishedCompactRev'),
      compaction('scheduledCompactRev'),
      ignoresScheduledRev,
    ),
    leases: (buckets.get('lease') ?? []).flatMap(decodeLeaseRow),
    alarms: (buckets.get('alarm') ?? []).flatMap(decodeAlarmRow),
    auth: readAuthStore((bucket) => buckets.get(bucket) ?? []),
    consistentIndex: index?.length === 8 ? decodeUint64BE(index) : 0,
  })
}
