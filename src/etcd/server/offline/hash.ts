import { ok, refuse, type Result } from '../../../base/result.ts'
import { MVCC_ERRORS } from '../../mvcc/key-space.ts'
import type { KvHash } from '../../mvcc/kv-hash.ts'
import { readBackend } from '../storage/backend-image.ts'
import { splitHash } from './db-file.ts'

/** What `endpoint hashkv` would answer of this db; `revision` 0: the newest. */
export function hashOfDb(bytes: Uint8Array, revision: number): Result<KvHash> {
  const read = readBackend(splitHash(bytes).db)
  if (!read.ok) return read
  const { kv } = read.value
  if (revision > 0 && revision < kv.compactRev) return refuse(MVCC_ERRORS.ErrCompacted)
  if (revision > kv.rev) return refuse(MVCC_ERRORS.ErrFutureRev)
  return ok(kv.hashAt(revision))
}
