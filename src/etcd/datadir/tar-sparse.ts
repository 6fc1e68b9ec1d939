import type { ByteSource } from '../../base/byte-source.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import { SparseBytes } from '../../base/sparse-bytes.ts'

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
