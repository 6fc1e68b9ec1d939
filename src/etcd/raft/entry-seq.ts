import { assert } from '../../base/assert.ts'
import type { Entry } from '../pb/raftpb.ts'

const CHUNK_LENGTH = 256

/**
 * A sequence of log entries with contiguous indexes, which can grow at the end and shrink at both ends. Appending is
 * amortized O(1), and cloning copies one pointer per 256 entries.
 *
 * Clones share chunk arrays, each reading only up to its own length. A clone that ends at the end of a shared array
 * pushes in place; any other copies that chunk first.
 */
export class ContiguousEntries {
  private chunks: Entry[][]
  /** Offset of the first entry within the first chunk. */
  private skip: number
  private firstIndex: number
  private count: number

  private constructor(chunks: Entry[][], skip: number, firstIndex: number, count: number) {
    this.chunks = chunks
    this.skip = skip
    this.firstIndex = firstIndex
    this.count = count
  }

  static startingAt(first: number): ContiguousEntries {
    return new ContiguousEntries([], 0, first, 0)
  }

  clone(): ContiguousEntries {
    return new ContiguousEntries(this.chunks.slice(), this.skip, this.firstIndex, this.count)
  }

  /** Index of the first entry, or of the next one to be appended if the sequence is empty. */
  get first(): number {
    return this.firstIndex
  }

  /** One past the index of the last entry. */
  get end(): number {
    return this.firstIndex + this.count
  }

  get length(): number {
    return this.count
  }

  at(index: number): Entry {
    assert(index >= this.firstIndex && index < this.end, 'the entry is in the sequence')
    const position = this.skip + index - this.firstIndex
    const chunk = this.chunks[Math.floor(position / CHUNK_LENGTH)] as Entry[]
    return chunk[position % CHUNK_LENGTH] as Entry
  }

  push(entry: Entry): void {
    assert(entry.index === this.end, 'an entry is appended right after the last')
    const position = this.skip + this.count
    const chunkAt = Math.floor(position / CHUNK_LENGTH)
    const used = position % CHUNK_LENGTH
    let chunk = this.chunks[chunkAt]
    if (chunk === undefined) {
      chunk = []
      this.chunks.push(chunk)
    } else if (chunk.length !== used) {
      chunk = chunk.slice(0, used)
      this.chunks[chunkAt] = chunk
    }
    chunk.push(entry)
    this.count++
  }

  pushAll(entries: readonly Entry[]): void {
    for (const entry of entries) this.push(entry)
  }

  /** Removes the entries at index `end` and above. */
  truncate(end: number): void {
    assert(end >= this.firstIndex && end <= this.end, 'the index is inside the sequence')
    this.count = end - this.firstIndex
    this.chunks.length = Math.ceil((this.skip + this.count) / CHUNK_LENGTH)
  }

  /** Removes the entries below index `first`. */
  dropBefore(first: number): void {
    assert(first >= this.firstIndex && first <= this.end, 'the index is inside the sequence')
    this.skip += first - this.firstIndex
    this.count -= first - this.firstIndex
    this.firstIndex = first
    const emptiedChunks = Math.floor(this.skip / CHUNK_LENGTH)
    if (emptiedChunks > 0) {
      this.chunks.splice(0, emptiedChunks)
      this.skip -= emptiedChunks * CHUNK_LENGTH
    }
  }

  /** Returns a copy of the entries in [low, high). */
  slice(low: number, high: number): Entry[] {
    assert(low >= this.firstIndex && low <= high && high <= this.end, 'the slice is inside the sequence')
    const out: Entry[] = []
    let position = this.skip + low - this.firstIndex
    let left = high - low
    while (left > 0) {
      const chunk = this.chunks[Math.floor(position / CHUNK_LENGTH)] as Entry[]
      const from = position % CHUNK_LENGTH
      const take = Math.min(left, CHUNK_LENGTH - from)
      for (let i = from; i < from + take; i++) out.push(chunk[i] as Entry)
      position += take
      left -= take
    }
    return out
  }
}
