import { toBinaryString, decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import { cleanPath } from '../../base/go-format.ts'
import { crc32c } from '../../base/crc32c.ts'
import type { ClientFileSystem, SnapshotStatus } from '../../etcd/etcdctl/program.ts'
import type { Name } from '../../model/name.ts'
import type { Input } from '../../model/input/input.ts'
import { openBolt } from '../../etcd/backend/bolt-reader.ts'
import { decodeKeyBucketRow } from '../../etcd/backend/key-rows.ts'
import { splitBackupHash, validateBackupHash, hashDbFile } from '../../etcd/server/offline/db-file.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Path of the backend db within a data dir. */
const DB = 'member/snap/db'

/** Implements etcdutl's file operations on the files that a client has saved in this run. */
export function createClientFileSystem(
  sim: Simulation,
  client: Name,
  apply: (input: Input) => string | null,
): ClientFileSystem {
  const read = (path: string): Uint8Array | null => sim.readFile(client, cleanPath(path))
  const missing = (path: string): string => `stat ${path}: no such file or directory`
  return {
    exists: (path) => sim.hasPath(client, cleanPath(path)),
    isDirectory: (path) => read(path) === null && sim.hasPath(client, cleanPath(path)),
    status(path) {
      const bytes = read(path)
      return bytes === null ? { error: missing(path) } : snapshotStatus(bytes)
    },
    restore({ path, dir, name, cluster, token, bump, skipHashCheck }) {
      const files = { kind: 'restore-files', client, path: cleanPath(path), dir: cleanPath(dir) } as const
      const error = validateSnapshotFile(sim, client, path)
      if (read(path) === null) return error
      // The file is copied first and the copy is verified, so it stays behind if verification fails.
      if (error !== null && !skipHashCheck) return apply(files) ?? error
      return apply({ ...files, name, cluster, token, ...(bump > 0 ? { bump } : {}) })
    },
    hashKv(path, revision) {
      const bytes = read(path)
      if (bytes === null) return { error: missing(path) }
      const found = hashDbFile(bytes, revision)
      apply({ kind: 'write-db', client, path: cleanPath(path), does: 'open' })
      return found.ok ? found.value : found
    },
    defragment(dir) {
      const path = cleanPath(`${dir}/${DB}`)
      if (read(path) === null) return missing(path)
      return apply({ kind: 'write-db', client, path, does: 'defragment' })
    },
  }
}

/** Returns etcd's error for a snapshot file that cannot be restored, or null. */
export function validateSnapshotFile(sim: Simulation, client: Name, path: string): string | null {
  const bytes = sim.readFile(client, cleanPath(path))
  return bytes === null ? `open ${path}: no such file or directory` : validateBackupHash(bytes)
}

/**
 * Computes `snapshot status`: the CRC of all buckets in order, row count, live key count, newest revision and total
 * size.
 */
function snapshotStatus(bytes: Uint8Array): SnapshotStatus | { readonly error: string } {
  const bolt = openBolt(splitBackupHash(bytes).db)
  if (!bolt.ok) return { error: bolt.error }
  let hash = 0
  let rows = 0
  let revision = 0
  const keys = new Set<string>()
  for (const [name, bucket] of [...bolt.value.buckets].sort(([a], [b]) => (a < b ? -1 : 1))) {
    hash = crc32c(encodeUtf8(name), hash)
    rows += bucket.length
    for (const row of bucket) {
      hash = crc32c(row.value, crc32c(row.key, hash))
      const read = name === 'key' ? decodeKeyBucketRow(row) : null
      if (read === null) continue
      revision = read.main
      if (read.tombstone) keys.delete(toBinaryString(read.kv.key))
      else keys.add(toBinaryString(read.kv.key))
    }
  }
  const mark = bolt.value.buckets.get('meta')?.find(({ key }) => decodeUtf8(key) === 'storageVersion')
  const version = mark === undefined ? '' : decodeUtf8(mark.value)
  const totalSize = bolt.value.pages.highWater * bolt.value.pageSize
  return { hash, revision, rows, keys: keys.size, totalSize, version }
}
