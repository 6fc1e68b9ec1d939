import { encodeUint64BE } from '../../base/bytes.ts'
import type { KeyValue } from '../pb/mvccpb.ts'

/** An MVCC revision: `main` numbers the write transactions, and `sub` the changes within one. */
export interface Revision {
  readonly main: number
  readonly sub: number
}

export function compareRevisions(a: Revision, b: Revision): number {
  return a.main - b.main || a.sub - b.sub
}

/** Returns a revision as a `main.sub` string, for use as a Set or Map key. */
export function revisionToString({ main, sub }: Revision): string {
  return `${main}.${sub}`
}

/**
 * Encodes a revision as a key of etcd's `key` bucket: big-endian main, `_`, big-endian sub, and a trailing `t` for a
 * tombstone.
 */
export function revisionToBytes({ main, sub }: Revision, tombstone: boolean): Uint8Array {
  const bytes = new Uint8Array(tombstone ? 18 : 17)
  bytes.set(encodeUint64BE(main))
  bytes[8] = 0x5f
  bytes.set(encodeUint64BE(sub), 9)
  if (tombstone) bytes[17] = 0x74
  return bytes
}

/** One put or delete, stored as a row of etcd's `key` bucket. */
export type MvccRevisionRow =
  | { readonly kind: 'put'; readonly kv: KeyValue }
  | { readonly kind: 'delete'; readonly key: Uint8Array; readonly modRevision: number }
