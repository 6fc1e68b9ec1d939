import { assertNever } from '../../base/assert.ts'
import { EMPTY_BYTES, encodeUtf8 } from '../../base/bytes.ts'
import type { KeyRangeOption } from './client-request.ts'

const OPEN_RANGE_END = Uint8Array.of(0)

/**
 * Returns etcd's `range_end` for a key span: empty for a single key, the key after the prefix, or `\0` for all keys
 * from `key` on.
 */
export function rangeEndForKeyOption(key: string, span: KeyRangeOption | undefined): Uint8Array {
  if (span === undefined) return EMPTY_BYTES
  switch (span.kind) {
    case 'to':
      return encodeUtf8(span.end)
    case 'from-key':
      return OPEN_RANGE_END
    case 'prefix':
      return prefixRangeEnd(encodeUtf8(key))
    default:
      return assertNever(span)
  }
}

export function prefixRangeEnd(prefix: Uint8Array): Uint8Array {
  for (let i = prefix.length - 1; i >= 0; i--) {
    const byte = prefix[i] ?? 0xff
    if (byte === 0xff) continue
    const end = prefix.slice(0, i + 1)
    end[i] = byte + 1
    return end
  }
  return OPEN_RANGE_END
}
