import { ok, err, type Result } from '../../../base/result.ts'
import { MVCC_ERRORS } from '../../mvcc/key-space.ts'
import type { KvHash } from '../../mvcc/kv-hash.ts'
import { readBackend } from '../storage/backend-image.ts'
import { splitBackupHash } from './db-file.ts'

/** Computes the hash that `endpoint hashkv` would return for a db file. A `revision` of 0 means the latest. */
export function hashDbFile(bytes: Uint8Array, revision: number): Result<KvHash> {
  const read = readBackend(splitBackupHash(bytes).db)
  if (!read.ok) return read
  const { kv } = read.value
  if (revision > 0 && revision < kv.compactRev) return err(MVCC_ERRORS.ErrCompacted)
  if (revision > kv.rev) return err(MVCC_ERRORS.ErrFutureRev)
  return ok(kv.hashAt(revision))
}
