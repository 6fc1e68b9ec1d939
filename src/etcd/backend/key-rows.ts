import { decodeKeyValue, type KeyValue } from '../pb/mvccpb.ts'
import type { BoltRow } from './bolt-page.ts'

/** A decoded row of the `key` bucket. For a tombstone, `kv` has only the key. */
export interface KeyBucketRow {
  readonly main: number
  readonly sub: number
  readonly tombstone: boolean
  readonly kv: KeyValue
  /** The row's raw key and value as stored in bbolt. */
  readonly bytes: BoltRow
}

/** The fatal errors etcd reports when it cannot rebuild its key index from the `key` bucket. */
export const KEY_INDEX_RESTORE_ERRORS = {
  unreadable: 'failed to unmarshal mvccpb.KeyValue',
  revisionOutOfOrder: "panic: 'put' with an unexpected smaller revision",
} as const

/** Decodes a row of the `key` bucket. Returns null if the bytes are malformed. */
export function decodeKeyBucketRow(bytes: BoltRow): KeyBucketRow | null {
  const revision = decodeRevisionBytes(bytes.key)
  const kv = decodeKeyValue(bytes.value)
  if (revision === null || !kv.ok) return null
  return { ...revision, tombstone: bytes.key[17] === TOMBSTONE, kv: kv.value, bytes }
}

const TOMBSTONE = 0x74

/** Decodes etcd's 17-byte revision encoding into main and sub revision. Returns null if it is malformed. */
export function decodeRevisionBytes(
  bytes: Uint8Array,
): { readonly main: number; readonly sub: number } | null {
  if (bytes.length < 17) return null
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const main = Number(view.getBigUint64(0))
  const sub = Number(view.getBigUint64(9))
  return Number.isSafeInteger(main) && Number.isSafeInteger(sub) ? { main, sub } : null
}
