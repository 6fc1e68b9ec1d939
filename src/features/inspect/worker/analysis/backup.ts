import { sha256 } from '@noble/hashes/sha2.js'

import type { ByteSource } from '../../../../base/byte-source.ts'
import { equalBytes } from '../../../../base/bytes.ts'
import { writeMetaPage } from '../../../../etcd/backend/bolt-encode.ts'
import { MAX_META_REGION_BYTES, readNewestBoltMeta } from '../../../../etcd/backend/bolt-meta.ts'
import type { ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'
import type { Json } from '../../model/big-json.ts'

/**
 * Integrity of a backup. `snapshot save` ends the file with the SHA-256 of all preceding bytes.
 * - `whole`: the hash matches, and `snapshot restore` accepts the file.
 * - `opened`: the data is unchanged, but the file was opened for writing, as `etcdutl hashkv` does.
 * - `changed`: the contents were modified.
 * - `cut`: the file is truncated, for example by an interrupted upload.
 * - `no-hash`: a db copied from a data directory.
 */
type BackupIntegrity = 'whole' | 'opened' | 'changed' | 'cut' | 'no-hash'

export interface InspectedBackup extends BackupCheck {
  readonly file: string
  /** The backup's current revision. For a truncated file, this is only as far as it can be read. */
  readonly revision: number
  readonly keys: number
  /** Actual file length in bytes. Compare `declaredBytes`, the db size according to the file's meta pages. */
  readonly bytes: number
  readonly declaredBytes: number
}

interface BackupCheck {
  readonly state: BackupIntegrity
  /** The error `snapshot restore` fails with unless the hash check is skipped, or null if it accepts the file. */
  readonly restoreError: string | null
}

const HASH_BYTES = 32
/** Sector size in bytes. A db's size is always a multiple of it. */
const SECTOR = 512
const CHUNK_BYTES = 4 * 1024 * 1024
/**
 * Size limit for the "only opened" check. The file is rehashed once per candidate transaction, so larger files would
 * take minutes.
 */
const MAX_REHASH_BYTES = 128 * 1024 * 1024
/** Number of empty transactions to try undoing. Opening and closing a db adds one or two. */
const MAX_UNDONE_TRANSACTIONS = 4

/** Inspects a standalone db file as a backup. Returns null if the input is not a single readable or truncated db. */
export function inspectBackup({ dir, db }: ParsedMemberDir): InspectedBackup | null {
  const file = dir.snap.get('db')
  const isStandalone = !dir.isDataDir && dir.wal.size === 0 && dir.snap.size === 1
  if (!isStandalone || file === undefined) return null
  const { source } = file
  const name = file.path.slice(file.path.lastIndexOf('/') + 1)
  const [bytes, declaredBytes] = [source.size, readDeclaredSize(source)]
  const isTruncated = bytes < declaredBytes || (bytes > declaredBytes && bytes < declaredBytes + HASH_BYTES)
  if (db?.ok !== true && !isTruncated) return null
  const { revision, keys } =
    db?.ok === true
      ? { revision: db.value.currentRevision, keys: db.value.rows.liveRows().length }
      : { revision: 0, keys: 0 }
  const check = checkBackup(source)
  return { ...check, ...(isTruncated && { state: 'cut' }), file: name, revision, keys, bytes, declaredBytes }
}

/** Returns the db size in bytes according to the meta pages, or 0 if they are unreadable. */
function readDeclaredSize(file: ByteSource): number {
  const meta = readNewestBoltMeta(file.read(0, Math.min(MAX_META_REGION_BYTES, file.size)))
  return meta.ok ? meta.value.highWater * meta.value.pageSize : 0
}

export function backupToJson({
  state,
  restoreError,
  revision,
  keys,
  bytes,
  declaredBytes,
}: InspectedBackup): Json {
  if (state === 'cut')
    return { hash_ok: false, state, refused: restoreError, bytes, told_bytes: declaredBytes }
  return {
    hash_ok: state === 'no-hash' ? null : state === 'whole',
    state,
    refused: restoreError,
    revision,
    keys,
  }
}

export function checkBackup(file: ByteSource): BackupCheck {
  if (file.size % SECTOR !== HASH_BYTES)
    return { state: 'no-hash', restoreError: 'snapshot missing hash but --skip-hash-check=false' }
  const end = file.size - HASH_BYTES
  const expected = file.read(end, file.size)
  const head = file.read(0, Math.min(MAX_META_REGION_BYTES, end))
  const got = hashWithHead(head, file, end)
  if (equalBytes(expected, got)) return { state: 'whole', restoreError: null }
  const restoreError = `expected sha256 [${expected.join(' ')}], got [${got.join(' ')}]`
  const isOpened =
    end <= MAX_REHASH_BYTES &&
    earlierHeads(head).some((one) => equalBytes(expected, hashWithHead(one, file, end)))
  return { state: isOpened ? 'opened' : 'changed', restoreError }
}

function hashWithHead(head: Uint8Array, file: ByteSource, end: number): Uint8Array {
  const hash = sha256.create().update(head)
  for (let at = head.length; at < end; at += CHUNK_BYTES)
    hash.update(file.read(at, Math.min(at + CHUNK_BYTES, end)))
  return hash.digest()
}

/**
 * Reconstructs candidates for the file's original meta pages, assuming that only empty transactions ran since it was
 * saved.
 */
function earlierHeads(head: Uint8Array): readonly Uint8Array[] {
  const meta = readNewestBoltMeta(head)
  if (!meta.ok) return []
  return Array.from({ length: MAX_UNDONE_TRANSACTIONS }, (_, i) => {
    const before = new Uint8Array(head)
    const { pageSize } = meta.value
    const txid = meta.value.txid - i - 1
    // A backup has the same meta page twice, the second with the previous txid.
    writeMetaPage(before.subarray(0, pageSize), 0, { ...meta.value, txid }, pageSize)
    writeMetaPage(before.subarray(pageSize), 1, { ...meta.value, txid: txid - 1 }, pageSize)
    return before
  })
}
