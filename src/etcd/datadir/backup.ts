import { sha256 } from '@noble/hashes/sha2.js'

import type { ByteSource } from '../../base/byte-source.ts'
import { equalBytes } from '../../base/bytes.ts'
import { putMeta } from '../backend/bolt-encode.ts'
import { METAS_WITHIN, newestMeta } from '../backend/bolt-meta.ts'
import type { MemberRead } from './facts.ts'
import type { Json } from '../../base/big-json.ts'

/**
 * A file that `snapshot save` wrote ends with the SHA-256 of all before. `whole`: it fits, and `snapshot restore` takes the file.
 * `opened`: nothing in it has changed, but somebody opened it to write, as `etcdutl hashkv` does. `changed`: other bytes are in it.
 * `cut`: its end is missing, as after an upload that stopped. `no-hash`: a db that was copied from a data dir.
 */
export type BackupState = 'whole' | 'opened' | 'changed' | 'cut' | 'no-hash'

export interface Backup extends BackupCheck {
  readonly file: string
  /** Of one that was cut, as far as it can be read. */
  readonly revision: number
  readonly keys: number
  /** How long the file is, and how long its own first pages say that the db is. */
  readonly bytes: number
  readonly told: number
}

interface BackupCheck {
  readonly state: BackupState
  /** What `snapshot restore` ends with, unless it is told to skip the hash; null: it takes the file. */
  readonly refused: string | null
}

const HASH_BYTES = 32
/** A db is whole sectors. */
const SECTOR = 512
const STEP = 4 * 1024 * 1024
/** Hashed again for each transaction that may have been begun since; larger ones would take minutes. */
const TRIED_BYTES_MOST = 128 * 1024 * 1024
/** An open and a close make one or two. */
const TRANSACTIONS_TRIED = 4

/** null for what is no lone db that can be read. */
export function backupIn({ dir, db }: MemberRead): Backup | null {
  const file = dir.snap.get('db')
  const isLone = !dir.isDataDir && dir.wal.size === 0 && dir.snap.size === 1
  if (!isLone || file === undefined) return null
  const { source } = file
  const name = file.path.slice(file.path.lastIndexOf('/') + 1)
  const [bytes, told] = [source.size, toldBytes(source)]
  const isCut = bytes < told || (bytes > told && bytes < told + HASH_BYTES)
  if (db?.ok !== true && !isCut) return null
  const { revision, keys } =
    db?.ok === true
      ? { revision: db.value.currentRevision, keys: db.value.rows.living().length }
      : { revision: 0, keys: 0 }
  const check = checkBackup(source)
  return { ...check, ...(isCut && { state: 'cut' }), file: name, revision, keys, bytes, told }
}

/** 0 when they do not say. */
function toldBytes(file: ByteSource): number {
  const meta = newestMeta(file.read(0, Math.min(METAS_WITHIN, file.size)))
  return meta.ok ? meta.value.highWater * meta.value.pageSize : 0
}

export function backupFacts({ state, refused, revision, keys, bytes, told }: Backup): Json {
  if (state === 'cut') return { hash_ok: false, state, refused, bytes, told_bytes: told }
  return { hash_ok: state === 'no-hash' ? null : state === 'whole', state, refused, revision, keys }
}

export function checkBackup(file: ByteSource): BackupCheck {
  if (file.size % SECTOR !== HASH_BYTES)
    return { state: 'no-hash', refused: 'snapshot missing hash but --skip-hash-check=false' }
  const end = file.size - HASH_BYTES
  const expected = file.read(end, file.size)
  const head = file.read(0, Math.min(METAS_WITHIN, end))
  const got = hashOf(head, file, end)
  if (equalBytes(expected, got)) return { state: 'whole', refused: null }
  const refused = `expected sha256 [${expected.join(' ')}], got [${got.join(' ')}]`
  const isOpened =
    end <= TRIED_BYTES_MOST && earlierHeads(head).some((one) => equalBytes(expected, hashOf(one, file, end)))
  return { state: isOpened ? 'opened' : 'changed', refused }
}

function hashOf(head: Uint8Array, file: ByteSource, end: number): Uint8Array {
  const hash = sha256.create().update(head)
  for (let at = head.length; at < end; at += STEP) hash.update(file.read(at, Math.min(at + STEP, end)))
  return hash.digest()
}

/** The file's beginning as it was saved, if all that happened since are transactions that changed nothing. */
function earlierHeads(head: Uint8Array): readonly Uint8Array[] {
  const meta = newestMeta(head)
  if (!meta.ok) return []
  return Array.from({ length: TRANSACTIONS_TRIED }, (_, i) => {
    const before = new Uint8Array(head)
    const { pageSize } = meta.value
    const txid = meta.value.txid - i - 1
    // A copy has the same meta twice, the second with the number before.
    putMeta(before.subarray(0, pageSize), 0, { ...meta.value, txid }, pageSize)
    putMeta(before.subarray(pageSize), 1, { ...meta.value, txid: txid - 1 }, pageSize)
    return before
  })
}
