import { textOf } from '../../base/bytes.ts'
import type { Extent } from './tar-sparse.ts'

export const BLOCK = 512

/** What a block before a file says of it. */
export interface TarHeader {
  readonly path: string
  /** Of what follows in the archive. */
  readonly size: number
  readonly type: TarType
  /** null: it has no holes. */
  readonly holes: {
    readonly extents: readonly Extent[]
    readonly size: number
    readonly more: boolean
  } | null
}

export type TarType = 'file' | 'long-name' | 'pax' | 'other'

const TYPES: Readonly<Record<number, TarType>> = {
  0: 'file',
  0x30: 'file',
  // GNU's file with holes.
  0x53: 'file',
  0x4c: 'long-name',
  0x78: 'pax',
}
const SPARSE = 0x53
/** Offsets and lengths in turn. */
export const SPARSE_MAP = 'GNU.sparse.map'

/** null for a block that is no header. */
export function readHeader(block: Uint8Array): TarHeader | null {
  const size = numberAt(block, 124)
  if (size === null || !checksumHolds(block)) return null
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

/** A block that goes on with the list of a header's extents. */
export function readMoreExtents(block: Uint8Array): {
  readonly extents: readonly Extent[]
  readonly more: boolean
} {
  return { extents: extentsAt(block, 0, 21), more: block[504] !== 0 }
}

/** `27 path=some/long/name\n`, one behind the other. */
export function readPax(bytes: Uint8Array): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  let at = 0
  while (at < bytes.length) {
    const space = bytes.indexOf(0x20, at)
    const length = space < 0 ? 0 : Number(textOf(bytes.subarray(at, space)))
    if (!Number.isSafeInteger(length) || length <= space - at) break
    const record = textOf(bytes.subarray(space + 1, at + length - 1))
    const equals = record.indexOf('=')
    const [name, value] = [record.slice(0, equals), record.slice(equals + 1)]
    // The oldest POSIX form has a record for each number of the list that later ones write as one.
    const isInList = name === 'GNU.sparse.offset' || name === 'GNU.sparse.numbytes'
    const list = isInList ? found.get(SPARSE_MAP) : undefined
    found.set(isInList ? SPARSE_MAP : name, list === undefined ? value : `${list},${value}`)
    at += length
  }
  return found
}

function extentsAt(block: Uint8Array, from: number, most: number): Extent[] {
  return Array.from({ length: most }, (_, i) => ({
    offset: numberAt(block, from + 24 * i) ?? 0,
    bytes: numberAt(block, from + 24 * i + 12) ?? 0,
  })).filter(({ offset, bytes }) => offset > 0 || bytes > 0)
}

/** Octal text, or GNU's big-endian number for large files. */
function numberAt(block: Uint8Array, from: number): number | null {
  if (((block[from] ?? 0) & 0x80) !== 0) {
    let size = 0
    for (let i = from + 4; i < from + 12; i++) size = size * 256 + (block[i] ?? 0)
    return Number.isSafeInteger(size) ? size : null
  }
  const text = fieldAt(block, from, 12).trim()
  return /^[0-7]+$/.test(text) ? Number.parseInt(text, 8) : text === '' ? 0 : null
}

function checksumHolds(block: Uint8Array): boolean {
  let sum = 0
  for (let i = 0; i < BLOCK; i++) sum += i >= 148 && i < 156 ? 0x20 : (block[i] ?? 0)
  return Number.parseInt(fieldAt(block, 148, 8).trim(), 8) === sum
}

function fieldAt(block: Uint8Array, from: number, most: number): string {
  const end = block.indexOf(0, from)
  return textOf(block.subarray(from, end < 0 || end > from + most ? from + most : end))
}
