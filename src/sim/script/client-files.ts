import { sha256 } from '@noble/hashes/sha2.js'

import { byteText } from '../../base/byte-text.ts'
import { equalBytes, textOf, utf8 } from '../../base/bytes.ts'
import { cleanPath } from '../../base/clean-path.ts'
import { crc32c } from '../../base/crc32c.ts'
import type { ClientFiles, SnapshotStatus } from '../../etcd/etcdctl/program.ts'
import type { Input, Name } from '../../model/input/input.ts'
import { openBolt } from '../../etcd/backend/bolt-reader.ts'
import { keyRow } from '../../etcd/backend/key-rows.ts'
import { splitHash } from '../../etcd/server/offline/db-file.ts'
import { hashOfDb } from '../../etcd/server/offline/hash.ts'
import { migrates } from '../../etcd/server/offline/migrate.ts'
import { newestRelease } from '../cluster/newest-release.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Of a data directory. */
const DB = 'member/snap/db'

/** The files that a client has saved in this run. */
export function clientFiles(
  sim: Simulation,
  client: Name,
  apply: (input: Input) => string | null,
): ClientFiles {
  const read = (path: string): Uint8Array | null => sim.fileOf(client, cleanPath(path))
  const missing = (path: string): string => `stat ${path}: no such file or directory`
  return {
    exists: (path) => sim.hasPath(client, cleanPath(path)),
    isFolder: (path) => read(path) === null && sim.hasPath(client, cleanPath(path)),
    status(path) {
      const bytes = read(path)
      return bytes === null ? { error: missing(path) } : statusOf(bytes)
    },
    restore({ path, dir, name, cluster, token, bump, skipHashCheck }) {
      const files = { kind: 'restore-files', client, path: cleanPath(path), dir: cleanPath(dir) } as const
      const refusal = refusesBackup(sim, client, path)
      if (read(path) === null) return refusal
      // The copy is made first, and is what gets checked: it stays when it is refused.
      if (refusal !== null && !skipHashCheck) return apply(files) ?? refusal
      return apply({ ...files, name, cluster, token, ...(bump > 0 ? { bump } : {}) })
    },
    hashKv(path, revision) {
      const bytes = read(path)
      if (bytes === null) return { error: missing(path) }
      const found = hashOfDb(bytes, revision)
      apply({ kind: 'write-db', client, path: cleanPath(path), does: 'open' })
      return found.ok ? found.value : found
    },
    defragment(dir) {
      const path = cleanPath(`${dir}/${DB}`)
      if (read(path) === null) return missing(path)
      return apply({ kind: 'write-db', client, path, does: 'defragment' })
    },
    migrate(dir, version, force) {
      const path = cleanPath(`${dir}/${DB}`)
      const bytes = read(path)
      if (bytes === null) return missing(path)
      const plan = migrates(bytes, version, newestRelease(sim))
      if (!plan.ok && !force) return plan.error
      const mark = plan.ok ? plan.value : version
      return apply({
        kind: 'write-db',
        client,
        path,
        does: 'mark',
        ...(mark === null ? {} : { version: mark }),
      })
    },
  }
}

/** Why a backup cannot be restored, in etcd's words; null when it can. */
export function refusesBackup(sim: Simulation, client: Name, path: string): string | null {
  const bytes = sim.fileOf(client, cleanPath(path))
  return bytes === null ? `open ${path}: no such file or directory` : refusesHash(bytes)
}

function refusesHash(bytes: Uint8Array): string | null {
  const { db, hash } = splitHash(bytes)
  if (hash.length === 0) return 'snapshot missing hash but --skip-hash-check=false'
  const got = sha256(db)
  if (equalBytes(hash, got)) return null
  return `expected sha256 [${hash.join(' ')}], got [${got.join(' ')}]`
}

/** CRC of all buckets in order, their rows counted, the keys that are there, the newest revision, and the pages in use. */
function statusOf(bytes: Uint8Array): SnapshotStatus | { readonly error: string } {
  const bolt = openBolt(splitHash(bytes).db)
  if (!bolt.ok) return { error: bolt.error }
  let hash = 0
  let rows = 0
  let revision = 0
  const keys = new Set<string>()
  for (const [name, bucket] of [...bolt.value.buckets].sort(([a], [b]) => (a < b ? -1 : 1))) {
    hash = crc32c(utf8(name), hash)
    rows += bucket.length
    for (const row of bucket) {
      hash = crc32c(row.value, crc32c(row.key, hash))
      const read = name === 'key' ? keyRow(row) : null
      if (read === null) continue
      revision = read.main
      if (read.tombstone) keys.delete(byteText(read.kv.key))
      else keys.add(byteText(read.kv.key))
    }
  }
  const mark = bolt.value.buckets.get('meta')?.find(({ key }) => textOf(key) === 'storageVersion')
  const version = mark === undefined ? '' : textOf(mark.value)
  const totalSize = bolt.value.pages.highWater * bolt.value.pageSize
  return { hash, revision, rows, keys: keys.size, totalSize, version }
}
