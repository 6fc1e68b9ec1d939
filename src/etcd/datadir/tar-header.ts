import { decodeUtf8 } from '../../base/bytes.ts'
import { type ByteSource, SparseBytes } from '../../base/byte-source.ts'

export const TAR_BLOCK_BYTES = 512

/** The parsed header block that precedes each file in a tar archive. */
export interface TarHeader {
  readonly path: string
  /** Size in bytes of the content that follows the header. */
  readonly size: number
  readonly type: TarEntryType
  /** The GNU sparse map, or null if the file is not sparse. */
  readonly holes: {
    readonly extents: SparseExtent[]
    readonly size: number
    readonly more: boolean
  } | null
}

export type TarEntryType = 'file' | 'symlink' | 'long-name' | 'pax' | 'other'

const TYPES: Readonly<Record<number, TarEntryType>> = {
  0: 'file',
  0x30: 'file',
  0x32: 'symlink',
  // GNU sparse file.
  0x53: 'file',
  0x4c: 'long-name',
  0x78: 'pax',
}
const SPARSE = 0x53
/** The pax record that lists a sparse file's extents as alternating offsets and lengths. */
export const PAX_SPARSE_MAP_KEY = 'GNU.sparse.map'

/** Parses a tar header block. Returns null if its checksum or size field is invalid. */
export function parseTarHeader(block: Uint8Array): TarHeader | null {
  const size = numberAt(block, 124)
  if (size === null || !hasValidChecksum(block)) return null
  const prefix = fieldAt(block, 257, 5) === 'ustar' && block[262] === 0 ? fieldAt(block, 345, 155) : ''
  const name = fieldAt(block, 0, 100)
  const type = block[156] ?? 0
  return {
    path: prefix === '' ? name : `${prefix}/${name}`,
    size,
    type: TYPES[type] ?? 'other',
    holes:
      type === SPARSE
        ? { extents: extentsAt(block, 386, 4), size: numberAt(block, 483) ?? 0, more: block[482] !== 0 }
        : null,
  }
}

/** Parses an extension block that continues a GNU sparse header's list of extents. */
export function parseTarSparseExtension(block: Uint8Array): {
  readonly extents: readonly SparseExtent[]
  readonly more: boolean
} {
  return { extents: extentsAt(block, 0, 21), more: block[504] !== 0 }
}

/** Parses consecutive newline-terminated pax records, such as `27 path=some/long/name`. */
export function parsePaxRecords(bytes: Uint8Array): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  let at = 0
  while (at < bytes.length) {
    const space = bytes.indexOf(0x20, at)
    const length = space < 0 ? 0 : Number(decodeUtf8(bytes.subarray(at, space)))
    if (!Number.isSafeInteger(length) || length <= space - at) break
    const record = decodeUtf8(bytes.subarray(space + 1, at + length - 1))
    const equals = record.indexOf('=')
    const [name, value] = [record.slice(0, equals), record.slice(equals + 1)]
    // The oldest pax sparse format has one record per number. Later formats join them into a single list.
    const isInList = name === 'GNU.sparse.offset' || name === 'GNU.sparse.numbytes'
    const list = isInList ? found.get(PAX_SPARSE_MAP_KEY) : undefined
    found.set(isInList ? PAX_SPARSE_MAP_KEY : name, list === undefined ? value : `${list},${value}`)
    at += length
  }
  return found
}

function extentsAt(block: Uint8Array, from: number, max: number): SparseExtent[] {
  return Array.from({ length: max }, (_, i) => ({
    offset: numberAt(block, from + 24 * i) ?? 0,
    bytes: numberAt(block, from + 24 * i + 12) ?? 0,
  })).filter(({ offset, bytes }) => offset > 0 || bytes > 0)
}

/** Reads a numeric field: octal text, or GNU's big-endian binary form for large files. */
function numberAt(block: Uint8Array, from: number): number | null {
  if (((block[from] ?? 0) & 0x80) !== 0) {
    let size = 0
    for (let i = from + 4; i < from + 12; i++) size = size * 256 + (block[i] ?? 0)
    return Number.isSafeInteger(size) ? size : null
  }
  const text = fieldAt(block, from, 12).trim()
  return /^[0-7]+$/.test(text) ? Number.parseInt(text, 8) : text === '' ? 0 : null
}

function hasValidChecksum(block: Uint8Array): boolean {
  let sum = 0
  for (let i = 0; i < TAR_BLOCK_BYTES; i++) sum += i >= 148 && i < 156 ? 0x20 : (block[i] ?? 0)
  return Number.parseInt(fieldAt(block, 148, 8).trim(), 8) === sum
}

function fieldAt(block: Uint8Array, from: number, max: number): string {
  const end = block.indexOf(0, from)
  return decodeUtf8(block.subarray(from, end < 0 || end > from + max ? from + max : end))
}

/** A run of data in a sparse file. `tar -S` stores only these runs and a list of their positions. */
export interface SparseExtent {
  readonly offset: number
  readonly bytes: number
}

export interface TarSparseMap {
  readonly extents: readonly SparseExtent[]
  /** Size in bytes of the expanded file, including holes. */
  readonly size: number
}

/** Limit on the expanded size of a sparse file, since reading it has to scan the holes too. */
const MAX_EXPANDED_BYTES = 16 * 1024 ** 3

/**
 * Expands packed data into the full sparse file. `from` is the offset of the data in `packed`. Returns null if the map
 * is invalid.
 */
export function expandSparseFile(
  packed: ByteSource,
  { extents, size }: TarSparseMap,
  from = 0,
): ByteSource | null {
  const out = new SparseBytes()
  let at = from
  for (const { offset, bytes } of extents) {
    if (bytes === 0) continue
    if (offset < out.size || at + bytes > packed.size) return null
    out.addZeros(offset - out.size)
    out.add(packed.read(at, at + bytes).slice())
    at += bytes
  }
  if (size < out.size || size > MAX_EXPANDED_BYTES) return null
  out.addZeros(size - out.size)
  return out
}

/**
 * Expands a sparse file in pax format 1.0, where the map precedes the data as decimal lines padded to a whole block.
 */
export function expandPaxSparseFile(packed: ByteSource, size: number): ByteSource | null {
  const head = decodeUtf8(packed.read(0, Math.min(packed.size, MAX_MAP_BYTES)))
  const count = Number(/^\d{1,6}(?=\n)/.exec(head)?.[0] ?? Number.NaN)
  const lines = head.split('\n', 2 * count + 1)
  if (Number.isNaN(count) || lines.length < 2 * count + 1) return null
  const bytes = lines.reduce((sum, line) => sum + line.length + 1, 0)
  const extents = parseSparseExtents(lines.slice(1))
  return extents === null ? null : expandSparseFile(packed, { extents, size }, Math.ceil(bytes / 512) * 512)
}

const MAX_MAP_BYTES = 4 * 1024 * 1024

/** Parses alternating offsets and lengths into extents. Returns null if a number is invalid. */
export function parseSparseExtents(numbers: readonly string[]): readonly SparseExtent[] | null {
  const extents: SparseExtent[] = []
  for (let i = 0; i + 1 < numbers.length; i += 2) {
    const [offset, bytes] = [Number(numbers[i]), Number(numbers[i + 1])]
    if (!Number.isSafeInteger(offset) || !Number.isSafeInteger(bytes) || offset < 0 || bytes < 0) return null
    extents.push({ offset, bytes })
  }
  return extents
}
