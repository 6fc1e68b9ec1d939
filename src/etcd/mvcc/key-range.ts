import { toBinaryString as keyText } from '../../base/binary-string.ts'
import type { KeyRange } from './tree-index.ts'

export { toBinaryString as keyText, fromBinaryString as bytesOfKey } from '../../base/binary-string.ts'

/**
 * Converts etcd's `key` and `range_end` to a key range. An empty end means the single key, and `\0` means all keys from
 * `key` on.
 */
export function toKeyRange(key: Uint8Array, rangeEnd: Uint8Array | null): KeyRange {
  const start = keyText(key)
  if (rangeEnd === null || rangeEnd.length === 0) return { start, end: `${start}\0` }
  return { start, end: rangeEnd.length === 1 && rangeEnd[0] === 0 ? null : keyText(rangeEnd) }
}
