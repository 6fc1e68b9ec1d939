import type { ByteSource } from '../../base/byte-source.ts'
import { textOf } from '../../base/bytes.ts'
import { SparseBytes } from '../../base/sparse-bytes.ts'

/** `tar -S` keeps only the data of a file that has holes, and a list of where they lie. */
export interface Extent {
  readonly offset: number
  readonly bytes: number
}

export interface SparseMap {
  readonly extents: readonly Extent[]
  /** Of the file with its holes. */
  readonly size: number
}

/** A file of one archive at most, holes and all: who reads it walks through them. */
const SIZE_MOST = 16 * 1024 ** 3

/** The file with its holes; null when the map makes no sense. `from`: where the data begin in what was packed. */
export function spreadOut(packed: ByteSource, { extents, size }: SparseMap, from = 0): ByteSource | null {
  const out = new SparseBytes()
  let at = from
  for (const { offset, bytes } of extents) {
    if (bytes === 0) continue
    if (offset < out.size || at + bytes > packed.size) return null
    out.addZeros(offset - out.size)
    out.add(packed.read(at, at + bytes).slice())
    at += bytes
  }
  if (size < out.size || size > SIZE_MOST) return null
  out.addZeros(size - out.size)
  return out
}

/** POSIX form 1.0: the list stands before the data, as lines of decimals, filled up to a whole block. */
export function spreadByOwnMap(packed: ByteSource, size: number): ByteSource | null {
  const head = textOf(packed.read(0, Math.min(packed.size, MAP_BYTES_MOST)))
  const count = Number(/^\d{1,6}(?=\n)/.exec(head)?.[0] ?? Number.NaN)
  const lines = head.split('\n', 2 * count + 1)
  if (Number.isNaN(count) || lines.length < 2 * count + 1) return null
  const bytes = lines.reduce((sum, line) => sum + line.length + 1, 0)
  const extents = pairs(lines.slice(1))
  return extents === null ? null : spreadOut(packed, { extents, size }, Math.ceil(bytes / 512) * 512)
}

const MAP_BYTES_MOST = 4 * 1024 * 1024

/** Offsets and lengths in turn. */
export function pairs(numbers: readonly string[]): readonly Extent[] | null {
  const extents: Extent[] = []
  for (let i = 0; i + 1 < numbers.length; i += 2) {
    const [offset, bytes] = [Number(numbers[i]), Number(numbers[i + 1])]
    if (!Number.isSafeInteger(offset) || !Number.isSafeInteger(bytes) || offset < 0 || bytes < 0) return null
    extents.push({ offset, bytes })
  }
  return extents
}
