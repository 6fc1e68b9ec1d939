import { assertNever } from '../../base/assert.ts'
import { NO_BYTES, utf8 } from '../../base/bytes.ts'
import type { KeySpan } from './client-request.ts'

const EVERYTHING = Uint8Array.of(0)

/** The end of the range, empty for the one key: after the last key with the prefix, or `\0` for all from the key on. */
export function endOfSpan(key: string, span: KeySpan | undefined): Uint8Array {
  if (span === undefined) return NO_BYTES
  switch (span.kind) {
    case 'to':
      return utf8(span.end)
    case 'from-key':
      return EVERYTHING
    case 'prefix':
      return endOfPrefix(utf8(key))
    default:
      return assertNever(span)
  }
}

export function endOfPrefix(prefix: Uint8Array): Uint8Array {
  for (let i = prefix.length - 1; i >= 0; i--) {
    const byte = prefix[i] ?? 0xff
    if (byte === 0xff) continue
    const end = prefix.slice(0, i + 1)
    end[i] = byte + 1
    return end
  }
  return EVERYTHING
}
