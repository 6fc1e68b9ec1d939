import { sha256 } from '@noble/hashes/sha2.js'

import { concatBytes, equalBytes } from '../../../base/bytes.ts'
import { ok, type Result, err } from '../../../base/result.ts'
import { BoltDb } from '../../backend/bolt-db.ts'
import { openBolt } from '../../backend/bolt-reader.ts'
import { applyStartupBoltCommits } from '../storage/backend-changes.ts'
import { MVCC_ERRORS } from '../../mvcc/key-space.ts'
import type { KvHash } from '../../mvcc/kv-hash.ts'
import { readBackend } from '../storage/backend-image.ts'

/** etcdutl's offline operations on a stopped member's `db` file or on a backup. */

const HASH_BYTES = 32
/** A db's size is a multiple of this, so any remainder is the hash that `snapshot save` appended. */
const SECTOR_BYTES = 512

/** Splits a backup into the db and its trailing SHA-256. The hash is empty if there is none. */
export function splitBackupHash(bytes: Uint8Array): { readonly db: Uint8Array; readonly hash: Uint8Array } {
  const end = bytes.length % SECTOR_BYTES === HASH_BYTES ? bytes.length - HASH_BYTES : bytes.length
  return { db: bytes.subarray(0, end), hash: bytes.subarray(end) }
}

/** Returns the error of `snapshot restore` if a backup's hash is missing or wrong, or else null. */
export function validateBackupHash(bytes: Uint8Array): string | null {
  const { db, hash } = splitBackupHash(bytes)
  if (hash.length === 0) return 'snapshot missing hash but --skip-hash-check=false'
  const got = sha256(db)
  if (equalBytes(hash, got)) return null
  return `expected sha256 [${hash.join(' ')}], got [${got.join(' ')}]`
}

/**
 * Returns a db's bytes after it is opened for writing and closed. The data is the same, but a backup's hash no longer
 * matches.
 */
export function dbBytesAfterReopen(bytes: Uint8Array): Result<Uint8Array> {
  return modifyDbFile(bytes, (db) => db)
}

/** Returns a defragmented copy of a db file. */
export function defragmentDbFile(bytes: Uint8Array): Result<Uint8Array> {
  return modifyDbFile(bytes, (db) => db.defragment())
}

function modifyDbFile(bytes: Uint8Array, change: (db: BoltDb) => BoltDb): Result<Uint8Array> {
  const { db, hash } = splitBackupHash(bytes)
  const file = openBolt(db)
  if (!file.ok) return file
  return ok(concatBytes([change(applyStartupBoltCommits(BoltDb.open(db, file.value))).bytes(), hash]))
}

/** Computes the hash that `endpoint hashkv` would return for a db file. A `revision` of 0 means the latest. */
export function hashDbFile(bytes: Uint8Array, revision: number): Result<KvHash> {
  const read = readBackend(splitBackupHash(bytes).db)
  if (!read.ok) return read
  const { kv } = read.value
  if (revision > 0 && revision < kv.compactRev) return err(MVCC_ERRORS.ErrCompacted)
  if (revision > kv.rev) return err(MVCC_ERRORS.ErrFutureRev)
  return ok(kv.hashAt(revision))
}
