import { ok, refuse, type Result } from '../../../base/result.ts'
import { BoltDb } from '../../backend/bolt-db.ts'
import { BROKEN_TREE } from '../../backend/bolt-page.ts'
import { openBolt } from '../../backend/bolt-reader.ts'
import { keyRow, readRevision, ROW_ERRORS } from '../../backend/key-rows.ts'
import type { FileContent } from '../../disk/disk.ts'
import { keyText } from '../../mvcc/key-range.ts'
import { KvStore } from '../../mvcc/kv-store.ts'
import type { RevisionRow } from '../../mvcc/row.ts'
import { compareRevisions, type Revision } from '../../mvcc/revision.ts'
import { alarmOfRow, type ApiRows, leaseOfRow } from './api-rows.ts'
import { authOf } from './auth-rows.ts'
import { readBe64 } from '../../../base/be64.ts'
import { type ClusterRows, clusterRows } from './cluster-rows.ts'

/** The file `db` as one commit leaves it. `consistentIndex`: the last entry that is in it. */
export class BackendImage implements FileContent {
  constructor(
    readonly db: BoltDb,
    readonly consistentIndex: number,
  ) {}

  get length(): number {
    return this.db.length
  }

  get bytesWritten(): number {
    return this.db.bytesWritten
  }

  bytes(): Uint8Array {
    return this.db.bytes()
  }

  torn(before: Uint8Array, bytes: number): Uint8Array {
    return this.db.torn(before, bytes)
  }
}

/** What a server takes from its `db` when it starts. */
export interface BackendRead extends ApiRows, ClusterRows {
  readonly db: BoltDb
  readonly kv: KvStore
  readonly consistentIndex: number
}

/** How etcd dies of a file that bbolt refuses, or of a tree that it panics over. */
export function openError(error: string): string {
  return error.startsWith(BROKEN_TREE) ? `panic: ${error}` : `failed to open database: ${error}`
}

/** The key space that a db file holds, or how etcd dies of it. `forgets`: see `KvStore.restored`. */
export function readBackend(bytes: Uint8Array, forgets = false): Result<BackendRead> {
  const file = openBolt(bytes)
  if (!file.ok) return refuse(openError(file.error))
  const { buckets } = file.value
  const rows: (readonly [Revision, RevisionRow])[] = []
  const newest = new Map<string, Revision>()
  for (const bytesOfRow of buckets.get('key') ?? []) {
    const read = keyRow(bytesOfRow)
    if (read === null) return refuse(ROW_ERRORS.unreadable)
    const { main, sub, tombstone, kv } = read
    const key = keyText(kv.key)
    const before = newest.get(key)
    if (before !== undefined && compareRevisions(before, { main, sub }) >= 0)
      return refuse(ROW_ERRORS.notRising)
    newest.set(key, { main, sub })
    const change: RevisionRow = tombstone
      ? { kind: 'delete', key: kv.key.slice(), modRevision: main }
      : { kind: 'put', kv: { ...kv, key: kv.key.slice(), value: kv.value.slice() } }
    rows.push([{ main, sub }, change])
  }
  const meta = new Map(
    (buckets.get('meta') ?? []).map(({ key, value }) => [String.fromCharCode(...key), value]),
  )
  const compaction = (name: string): number => readRevision(meta.get(name) ?? new Uint8Array(0))?.main ?? -1
  const index = meta.get('consistent_index')
  return ok({
    ...clusterRows((bucket) => buckets.get(bucket) ?? []),
    db: BoltDb.opened(bytes, file.value),
    kv: KvStore.restored(rows, compaction('finishedCompactRev'), compaction('scheduledCompactRev'), forgets),
    leases: (buckets.get('lease') ?? []).flatMap(leaseOfRow),
    alarms: (buckets.get('alarm') ?? []).flatMap(alarmOfRow),
    auth: authOf((bucket) => buckets.get(bucket) ?? []),
    consistentIndex: index?.length === 8 ? readBe64(index) : 0,
  })
}
