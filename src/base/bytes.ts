/** Byte array and UTF-8 helpers. They avoid TextEncoder because the engine must not depend on DOM APIs. */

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

/** Decodes UTF-8. Each invalid byte becomes U+FFFD. */
export function decodeUtf8(bytes: Uint8Array): string {
  return decode(bytes, () => 0xfffd)
}

/** Decodes any bytes so that `encodeUtf8` restores them. Each invalid byte becomes a lone surrogate, which JSON preserves. */
export function decodeUtf8Losslessly(bytes: Uint8Array): string {
  return decode(bytes, (byte) => ESCAPED_BYTE_BASE + byte)
}

/** Code points are converted in chunks, because appending each one to a string takes 32 bytes of garbage. */
const DECODE_CHUNK_LENGTH = 4096

function decode(bytes: Uint8Array, replaceInvalid: (byte: number) => number): string {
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
    codes.push(valid ? code : replaceInvalid(lead))
    if (codes.length === DECODE_CHUNK_LENGTH) out += String.fromCodePoint(...codes.splice(0))
    i += valid ? size : 1
  }
  return out + String.fromCodePoint(...codes)
}
