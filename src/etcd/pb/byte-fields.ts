import { equalBytes, decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import type { Display, Layout } from './schema.ts'

/**
 * A byte range of an encoded protobuf message, with its field name and value. An embedded message covers only its tag
 * and length; its own fields follow, one `depth` deeper. Consecutive fields leave no gaps.
 */
export interface ProtoFieldByteRange {
  readonly from: number
  readonly to: number
  readonly depth: number
  readonly name: string
  /** The value as etcd prints it, truncated if long. For an embedded message, its total size in bytes. */
  readonly value: string
}

const MAX_VALUE_LENGTH = 160

/**
 * Splits protobuf bytes into fields, named according to `layout`. Any undecodable remainder becomes one unnamed field.
 * Never throws.
 */
export function dissectProtoMessage(
  bytes: Uint8Array,
  layout: Layout,
  from = 0,
  depth = 0,
): ProtoFieldByteRange[] {
  const out: ProtoFieldByteRange[] = []
  walk(bytes, layout, { at: 0, end: bytes.length, depth, base: from, out })
  return out
}

/** Returns a layout that labels the bytes field `name` as the message `payload`. With null, the field stays opaque. */
export function withPayload(layout: Layout, name: string, payload: Layout | null): Layout {
  if (payload === null) return layout
  const labels = new Map(layout.labels)
  for (const [number, label] of layout.labels) {
    if (label.name === name) labels.set(number, { name, type: { display: payload } })
  }
  return { labels }
}

interface Cursor {
  at: number
  readonly end: number
  readonly depth: number
  /** The offset added to every reported byte position. */
  readonly base: number
  readonly out: ProtoFieldByteRange[]
}

function walk(bytes: Uint8Array, layout: Layout, cursor: Cursor): void {
  while (cursor.at < cursor.end) {
    const start = cursor.at
    if (!readField(bytes, layout, cursor)) {
      emitField(cursor, start, cursor.end, '', formatBytes(bytes.subarray(start, cursor.end)))
      return
    }
  }
}

function readField(bytes: Uint8Array, layout: Layout, cursor: Cursor): boolean {
  const start = cursor.at
  const tag = varint(bytes, cursor.at, cursor.end)
  if (tag === null) return false
  const number = Number(tag.value >> 3n)
  const label = layout.labels.get(number)
  const name = label?.name ?? `field ${number}`
  const display = label?.type.display ?? 'text'
  const head = varint(bytes, tag.end, cursor.end)
  if (head === null) return false
  switch (Number(tag.value & 7n)) {
    case 0:
      emitField(cursor, start, head.end, name, numberText(head.value, display))
      cursor.at = head.end
      return true
    case 2: {
      const end = head.end + Number(head.value)
      if (end > cursor.end) return false
      if (typeof display === 'object' && 'labels' in display) {
        emitField(cursor, start, head.end, name, `${Number(head.value)} B`)
        const inner = { at: head.end, end, depth: cursor.depth + 1, base: cursor.base, out: cursor.out }
        walk(bytes, display, inner)
      } else emitField(cursor, start, end, name, formatBytes(bytes.subarray(head.end, end)))
      cursor.at = end
      return true
    }
    default:
      return false
  }
}

function emitField(
  { base, depth, out }: Cursor,
  from: number,
  to: number,
  name: string,
  value: string,
): void {
  out.push({ from: base + from, to: base + to, depth, name, value })
}

function numberText(value: bigint, display: Display): string {
  if (display === 'hex') return value.toString(16)
  if (display === 'crc') return value.toString(16).padStart(8, '0')
  if (display === 'bool') return value === 0n ? 'false' : 'true'
  if (Array.isArray(display))
    return `${value} ${(display as readonly string[])[Number(value)] ?? ''}`.trimEnd()
  return BigInt.asIntN(64, value).toString()
}

function varint(bytes: Uint8Array, from: number, end: number): { value: bigint; end: number } | null {
  let value = 0n
  for (let i = 0; i < 10 && from + i < end; i++) {
    const byte = bytes[from + i] as number
    value |= BigInt(byte & 0x7f) << BigInt(7 * i)
    if (byte < 0x80) return { value, end: from + i + 1 }
  }
  return null
}

/** Formats bytes as text if they are printable UTF-8, otherwise as hex. Long values are truncated. */
function formatBytes(all: Uint8Array): string {
  const bytes = all.subarray(0, 4 * MAX_VALUE_LENGTH)
  let text = decodeUtf8(bytes)
  // Drop a character that the truncation split.
  if (bytes.length < all.length) text = text.replace(/\uFFFD{1,3}$/, '')
  const isText =
    PRINTABLE.test(text) && equalBytes(encodeUtf8(text), bytes.subarray(0, encodeUtf8(text).length))
  const shown = isText
    ? Array.from(text)
    : [...bytes]
        .map((byte) => byte.toString(16).padStart(2, '0'))
        .join('')
        .match(/.{1,2}/g)
  const units = shown ?? []
  const cut = units.slice(0, MAX_VALUE_LENGTH).join(isText ? '' : ' ')
  return units.length > MAX_VALUE_LENGTH || bytes.length < all.length ? `${cut}…` : cut
}

const PRINTABLE = /^(?:[^\p{C}]|[\n\t])*$/u
