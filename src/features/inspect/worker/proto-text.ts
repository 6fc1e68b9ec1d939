import { equalBytes, decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'

const MAX_DEPTH = 12
const MAX_TEXT_LENGTH = 64 * 1024

/**
 * Formats a protobuf message without a schema, like `protoc --decode_raw`. Returns null if the bytes are not valid
 * protobuf.
 */
export function formatRawProto(bytes: Uint8Array): string | null {
  const lines = message(bytes, '', 0)
  return lines === null ? null : lines.join('\n').slice(0, MAX_TEXT_LENGTH)
}

function message(bytes: Uint8Array, indent: string, depth: number): readonly string[] | null {
  const lines: string[] = []
  let at = 0
  const varint = (): number => {
    let value = 0
    for (let factor = 1; at < bytes.length; factor *= 128) {
      const byte = bytes[at++] ?? 0
      value += (byte & 0x7f) * factor
      if (byte < 0x80) return value
    }
    return Number.NaN
  }
  while (at < bytes.length) {
    const tag = varint()
    const [field, type] = [Math.floor(tag / 8), tag % 8]
    const size = type === 0 ? 0 : type === 1 ? 8 : type === 5 ? 4 : type === 2 ? varint() : Number.NaN
    if (!(field > 0) || !(at + size <= bytes.length)) return null
    if (type === 0) {
      const value = varint()
      if (Number.isNaN(value)) return null
      lines.push(`${indent}${field}: ${value}`)
      continue
    }
    const part = bytes.subarray(at, at + size)
    at += size
    lines.push(...fieldLines(field, part, type === 2, indent, depth))
  }
  return lines
}

function fieldLines(
  field: number,
  part: Uint8Array,
  isLengthDelimited: boolean,
  indent: string,
  depth: number,
): readonly string[] {
  const text = decodeUtf8(part)
  if (isLengthDelimited && PRINTABLE.test(text) && equalBytes(encodeUtf8(text), part))
    return [`${indent}${field}: ${JSON.stringify(text)}`]
  const inner = isLengthDelimited && depth < MAX_DEPTH ? message(part, `${indent}  `, depth + 1) : null
  if (inner !== null) return [`${indent}${field} {`, ...inner, `${indent}}`]
  const hex = [...part.subarray(0, 400)].map((byte) => byte.toString(16).padStart(2, '0')).join('')
  return [`${indent}${field}: 0x${hex}${part.length > 400 ? '…' : ''}`]
}

const PRINTABLE = /^(?:[^\p{C}]|[\n\t])*$/u
