/** Byte array and UTF-8 helpers. */
import { utf8toStringLoose } from '@exodus/bytes/utf8.js'
import { base64urlnopad } from '@scure/base'

export const EMPTY_BYTES: Uint8Array = new Uint8Array(0)

export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  let length = 0
  for (const part of parts) length += part.length
  const out = new Uint8Array(length)
  let offset = 0
  for (const part of parts) {
    out.set(part, offset)
    offset += part.length
  }
  return out
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/** Compares byte arrays lexicographically (a prefix sorts first). Returns a negative number, 0 or a positive number. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length)
  for (let i = 0; i < shared; i++) {
    const difference = (a[i] as number) - (b[i] as number)
    if (difference !== 0) return difference
  }
  return a.length - b.length
}

/** A byte that is not part of valid UTF-8 is held in a string as this code unit plus the byte, as in Python's PEP 383. */
const ESCAPED_BYTE_BASE = 0xdc00

/** Encodes text as UTF-8, and restores the bytes that `decodeUtf8Losslessly` escaped. */
export function encodeUtf8(text: string): Uint8Array {
  const ascii = new Uint8Array(text.length)
  let i = 0
  for (; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    if (unit > 0x7f) break
    ascii[i] = unit
  }
  return i === text.length ? ascii : encodeNonAscii(text)
}

function encodeNonAscii(text: string): Uint8Array {
  const out: number[] = []
  for (const character of text) {
    const code = character.codePointAt(0) as number
    if (code < 0x80) out.push(code)
    else if (code >= ESCAPED_BYTE_BASE + 0x80 && code <= ESCAPED_BYTE_BASE + 0xff)
      out.push(code - ESCAPED_BYTE_BASE)
    else if (code < 0x800) out.push(0xc0 | (code >> 6), 0x80 | (code & 63))
    else if (code < 0x10000) out.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63))
    else
      out.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63))
  }
  return Uint8Array.from(out)
}

/** Decodes UTF-8. Each invalid byte becomes U+FFFD, as in Go. `TextDecoder` gives a truncated character only one. */
export function decodeUtf8(bytes: Uint8Array): string {
  const text = utf8toStringLoose(bytes)
  return text.includes('\uFFFD') ? decodeUtf8Losslessly(bytes).toWellFormed() : text
}

/** Code points are converted in chunks, because appending each one to a string takes 32 bytes of garbage. */
const DECODE_CHUNK_LENGTH = 4096

/** Decodes any bytes so that `encodeUtf8` restores them. Each invalid byte becomes a lone surrogate, which JSON preserves. */
export function decodeUtf8Losslessly(bytes: Uint8Array): string {
  let out = ''
  const codes: number[] = []
  let i = 0
  while (i < bytes.length) {
    const lead = bytes[i] as number
    const size =
      lead < 0x80
        ? 1
        : lead >= 0xf0 && lead < 0xf5
          ? 4
          : lead >= 0xe0 && lead < 0xf0
            ? 3
            : lead >= 0xc2 && lead < 0xe0
              ? 2
              : 0
    let code = size === 1 ? lead : lead & (0x7f >> size)
    let valid = size > 0 && i + size <= bytes.length
    for (let k = 1; valid && k < size; k++) {
      const next = bytes[i + k] as number
      valid = (next & 0xc0) === 0x80
      code = (code << 6) | (next & 63)
    }
    const minCode = size === 3 ? 0x800 : size === 4 ? 0x10000 : 0
    if (valid && (code < minCode || code > 0x10ffff || (code >= 0xd800 && code < 0xe000))) valid = false
    codes.push(valid ? code : ESCAPED_BYTE_BASE + lead)
    if (codes.length === DECODE_CHUNK_LENGTH) out += String.fromCodePoint(...codes.splice(0))
    i += valid ? size : 1
  }
  return out + String.fromCodePoint(...codes)
}

/** Bytes are converted in chunks, because appending each one to a string takes 32 bytes of heap. */
const CHUNK_LENGTH = 4096

/**
 * Converts bytes to a string with one UTF-16 code unit per byte. The string sorts like the bytes and works as a Map
 * key.
 */
export function toBinaryString(bytes: Uint8Array): string {
  let text = ''
  for (let at = 0; at < bytes.length; at += CHUNK_LENGTH)
    text += String.fromCharCode.apply(
      null,
      (bytes.length > CHUNK_LENGTH ? bytes.subarray(at, at + CHUNK_LENGTH) : bytes) as unknown as number[],
    )
  return text
}

/** Converts a string with one code unit per byte back to bytes; the inverse of `toBinaryString`. */
export function fromBinaryString(text: string): Uint8Array {
  // `Uint8Array.from` iterates over the string, which is many times slower.
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return bytes
}

/** Returns whether every byte is 0, checking four bytes at a time where alignment allows. */
export function isAllZeros(bytes: Uint8Array): boolean {
  const lead = Math.min((4 - (bytes.byteOffset % 4)) % 4, bytes.length)
  const words = Math.floor((bytes.length - lead) / 4)
  const wide = words > 0 ? new Uint32Array(bytes.buffer, bytes.byteOffset + lead, words) : new Uint32Array(0)
  for (let i = 0; i < lead; i++) if (bytes[i] !== 0) return false
  for (let i = 0; i < words; i++) if (wide[i] !== 0) return false
  for (let i = lead + words * 4; i < bytes.length; i++) if (bytes[i] !== 0) return false
  return true
}

/** Encodes a number as 8 big-endian bytes, the way etcd's backend stores integers. */
export function encodeUint64BE(value: number): Uint8Array {
  const bytes = new Uint8Array(8)
  // Avoids DataView, which would move the bytes off the JS heap and dominate the cost of this function.
  for (let i = 7, rest = value; i >= 0; i--, rest = Math.floor(rest / 256)) bytes[i] = rest
  return bytes
}

export function decodeUint64BE(bytes: Uint8Array): number {
  return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
}

/** Encodes bytes as base64url, without padding. */
export function toBase64url(bytes: Uint8Array): string {
  return base64urlnopad.encode(bytes)
}

/** Decodes base64url, with or without padding. Returns null for empty or invalid input. */
export function fromBase64url(padded: string): Uint8Array | null {
  const text = padded.trim().replace(/={1,2}$/, '')
  if (text === '' || text.length % 4 === 1) return null
  try {
    // The library rejects a last character whose unused bits are set. Go and browsers ignore them, so complete its group.
    const bytes = base64urlnopad.decode(text.padEnd(4 * Math.ceil(text.length / 4), 'A'))
    return bytes.slice(0, Math.floor((text.length * 3) / 4))
  } catch {
    return null
  }
}
