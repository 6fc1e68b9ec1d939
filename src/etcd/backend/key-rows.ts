import { decodeKeyValue, type KeyValue } from '../../model/pb/mvccpb.ts'
import type { BoltRow } from './bolt-page.ts'

/** A row of the `key` bucket. A tombstone's `kv` has only the key. */
export interface KeyRow {
  readonly main: number
  readonly sub: number
  readonly tombstone: boolean
  readonly kv: KeyValue
  /** The row's key and value as they are stored. */
  readonly bytes: BoltRow
}

/** How etcd dies of rows that it cannot restore its index from. */
export const ROW_ERRORS = {
  unreadable: 'failed to unmarshal mvccpb.KeyValue',
  notRising: "panic: 'put' with an unexpected smaller revision",
} as const

/** null for bytes that are no row of that bucket. */
export function keyRow(bytes: BoltRow): KeyRow | null {
  const revision = readRevision(bytes.key)
  const kv = decodeKeyValue(bytes.value)
  if (revision === null || !kv.ok) return null
  return { ...revision, tombstone: bytes.key[17] === TOMBSTONE, kv: kv.value, bytes }
}

const TOMBSTONE = 0x74

/** Main and sub of the 17 bytes that etcd keeps of a revision. */
export function readRevision(bytes: Uint8Array): { readonly main: number; readonly sub: number } | null {
  if (bytes.length < 17) return null
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const main = Number(view.getBigUint64(0))
  const sub = Number(view.getBigUint64(9))
  return Number.isSafeInteger(main) && Number.isSafeInteger(sub) ? { main, sub } : null
}
