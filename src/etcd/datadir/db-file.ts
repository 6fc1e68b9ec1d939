import { BlockCache } from '../../base/block-cache.ts'
import type { ByteSource } from '../../base/byte-source.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import { ok, type Result } from '../../base/result.ts'
import type { BoltRow } from '../backend/bolt-page.ts'
import { decodeRevisionBytes } from '../backend/key-rows.ts'
import { StreamingBoltFile } from '../backend/streaming-bolt-file.ts'
import { type BackendClusterMetadata, readBackendClusterMetadata } from '../server/storage/cluster-rows.ts'

/** A summary of an etcd backend file (`member/snap/db`). */
export interface DbFile extends BackendClusterMetadata {
  readonly bolt: StreamingBoltFile
  readonly consistentIndex: number | null
  readonly currentRevision: number
}

/** Summarizes a backend db in a single pass, page by page. The rows of the `key` bucket are not kept. */
export function readDb(file: ByteSource): Result<DbFile> {
  const buckets = new Map<string, BoltRow[]>()
  let currentRevision = 1
  const bolt = StreamingBoltFile.open(new BlockCache(file), (bucket, row) => {
    if (bucket === 'key') currentRevision = Math.max(currentRevision, decodeRevisionBytes(row.key)?.main ?? 0)
    else {
      const list = buckets.get(bucket) ?? []
      buckets.set(bucket, list)
      list.push({ key: row.key.slice(), value: row.value.slice() })
    }
  })
  if (!bolt.ok) return bolt
  const index = buckets.get('meta')?.find(({ key }) => decodeUtf8(key) === 'consistent_index')
  return ok({
    bolt: bolt.value,
    consistentIndex: decodeUint64(index?.value),
    currentRevision,
    ...readBackendClusterMetadata((bucket) => buckets.get(bucket) ?? []),
  })
}

function decodeUint64(bytes: Uint8Array | undefined): number | null {
  if (bytes?.length !== 8) return null
  const value = Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
  return Number.isSafeInteger(value) ? value : null
}
