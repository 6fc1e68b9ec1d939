import { decodeUtf8 } from '../../base/bytes.ts'
import { crc32c } from '../../base/crc32c.ts'
import { STORAGE_LIMITS } from '../../model/frames/storage.ts'
import { shorten } from '../../base/text.ts'
import { maskStoredValue } from '../../model/stored-objects.ts'
import type { KeyValue } from '../../etcd/pb/mvccpb.ts'

const UNPRINTABLE = /[\p{Cc}\uFFFD]/gu
const MAX_BYTES_PER_CHARACTER = 4

/** Returns a key as text. If it is unprintable or too long, the text ends in a checksum, so that keys stay distinct. */
export function formatKey(key: Uint8Array): string {
  const text = toPrintable(key, STORAGE_LIMITS.key)
  if (text.length <= STORAGE_LIMITS.key && !text.includes('\uFFFD')) return text
  const checksum = `#${crc32c(key).toString(16).padStart(8, '0')}`
  return shorten(text, STORAGE_LIMITS.key - checksum.length) + checksum
}

/** Returns the start of a value as printable text, or the placeholder for a stored object. */
export function formatValue({ key, value }: Pick<KeyValue, 'key' | 'value'>): string {
  return maskStoredValue(key, value) ?? shorten(toPrintable(value, STORAGE_LIMITS.text), STORAGE_LIMITS.text)
}

/** Decodes enough bytes to tell whether the text is longer than `limit`. */
function toPrintable(bytes: Uint8Array, limit: number): string {
  return decodeUtf8(bytes.subarray(0, MAX_BYTES_PER_CHARACTER * (limit + 1))).replace(UNPRINTABLE, '\uFFFD')
}
