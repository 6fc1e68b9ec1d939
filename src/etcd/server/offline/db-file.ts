import { concatBytes, utf8 } from '../../../base/bytes.ts'
import { ok, type Result } from '../../../base/result.ts'
import { BoltDb } from '../../backend/bolt-db.ts'
import { openBolt } from '../../backend/bolt-reader.ts'
import { reopenedDb } from '../storage/backend-changes.ts'

/** What etcdutl does to the file `db` of a member that does not run, or to a backup. */

const HASH_BYTES = 32
/** A db is whole pages, so what is left over is the hash that `snapshot save` put behind it. */
const SECTOR_BYTES = 512

/** A backup without its hash, and the hash; empty when it has none. */
export function splitHash(bytes: Uint8Array): { readonly db: Uint8Array; readonly hash: Uint8Array } {
  const end = bytes.length % SECTOR_BYTES === HASH_BYTES ? bytes.length - HASH_BYTES : bytes.length
  return { db: bytes.subarray(0, end), hash: bytes.subarray(end) }
}

/** Whoever opens it to write leaves other bytes, though nothing in it has changed: a backup's hash fits no more. */
export function touchedDb(bytes: Uint8Array): Result<Uint8Array> {
  return changed(bytes, (db) => db)
}

/** Its rows in a new file. */
export function defragmentedDb(bytes: Uint8Array): Result<Uint8Array> {
  return changed(bytes, (db) => db.defragmented())
}

/** It says that its layout is that of another release: `3.6.0`; null: of one that does not say so. */
export function markedDb(bytes: Uint8Array, version: string | null): Result<Uint8Array> {
  return changed(bytes, (db) => {
    const txn = db.begin()
    if (version !== null) txn.put('meta', 'storageVersion', utf8(version))
    else if (db.lookup('meta', 'storageVersion') !== null) txn.delete('meta', 'storageVersion')
    return txn.commit()
  })
}

function changed(bytes: Uint8Array, change: (db: BoltDb) => BoltDb): Result<Uint8Array> {
  const { db, hash } = splitHash(bytes)
  const file = openBolt(db)
  if (!file.ok) return file
  return ok(concatBytes([change(reopenedDb(BoltDb.opened(db, file.value))).bytes(), hash]))
}
