import { decodeUtf8 } from '../../base/bytes.ts'
import type { SparseExtent } from './tar-sparse.ts'

export const TAR_BLOCK_BYTES = 512

/** The parsed header block that precedes each file in a tar archive. */
export interface TarHeader {
  readonly path: string
  /** Size in bytes of the content that follows the header. */
  readonly size: number
  readonly type: TarEntryType
  /** The GNU sparse map, or null if the file is not sparse. */
  readonly holes: {
    readonly extents: readonly SparseExtent[]
    readonly size: number
    readonly more: boolean
  } | null
}

export type TarEntryType = 'file' | 'long-name' | 'pax' | 'other'

const TYPES: Readonly<Record<number, TarEntryType>> = {
  0: 'file',
  0x30: 'file',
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
