import { partitionPoint } from './partition-point.ts'

/**
 * Random access to bytes that need not be in memory, such as a file read in slices. Reads are synchronous (a worker's
 * `FileReaderSync`, Node's `readSync`, or memory). Invariant: `read` returns `to - from` bytes, or fewer only past
 * `size`. Callers must not modify the returned bytes.
 */
export interface ByteSource {
  readonly size: number
  /** An offset from which all bytes are zero, if one is known without reading them. */
  readonly zerosFrom?: number
  read(from: number, to: number): Uint8Array
}

export function byteSourceFromArray(bytes: Uint8Array): ByteSource {
  return { size: bytes.length, read: (from, to) => bytes.subarray(from, to) }
}

/** Read-only access to the files under one directory, on a simulated disk or in a data dir that the user opened. */
export interface FileSet {
  /** Returns all file paths, sorted. */
  paths(): readonly string[]
  /** Opens the file at `path`, which must exist. */
  source(path: string): ByteSource
}

/** An LRU cache of fixed-size blocks over a `ByteSource`, for random access and many small reads. */
export class BlockCache implements ByteSource {
  readonly size: number
  private readonly source: ByteSource
  private readonly blockBytes: number
  private readonly maxBlocks: number
  /** Cached blocks by block number, least recently used first. */
  private readonly blocks = new Map<number, Uint8Array>()

  constructor(source: ByteSource, blockBytes = 256 * 1024, maxBlocks = 64) {
    this.size = source.size
    this.source = source
    this.blockBytes = blockBytes
    this.maxBlocks = maxBlocks
  }

  read(from: number, to: number): Uint8Array {
    const end = Math.min(to, this.size)
    if (end <= from) return new Uint8Array(0)
    const { blockBytes } = this
    const first = Math.floor(from / blockBytes)
    const last = Math.floor((end - 1) / blockBytes)
    if (first === last) return this.block(first).subarray(from - first * blockBytes, end - first * blockBytes)
    // Large reads bypass the cache, so that they do not evict everything else.
    if (last - first > 4) return this.source.read(from, end)
    const out = new Uint8Array(end - from)
    for (let block = first; block <= last; block++) {
      const start = block * blockBytes
      const part = this.block(block).subarray(Math.max(0, from - start), end - start)
      out.set(part, Math.max(0, start - from))
    }
    return out
  }

  private block(number: number): Uint8Array {
    const cached = this.blocks.get(number)
    if (cached !== undefined) {
      this.blocks.delete(number)
      this.blocks.set(number, cached)
      return cached
    }
    const block = this.source.read(number * this.blockBytes, (number + 1) * this.blockBytes)
    this.blocks.set(number, block)
    if (this.blocks.size > this.maxBlocks) {
      const [oldest] = this.blocks.keys()
      if (oldest !== undefined) this.blocks.delete(oldest)
    }
    return block
  }
}

/** A sparse file: ordered, non-overlapping pieces of data, with zeros between and after them. */
export class SparseBytes implements ByteSource {
  size = 0
  zerosFrom = 0
  private readonly starts: number[] = []
  private readonly pieces: Uint8Array[] = []

  /** Appends a piece without copying it. The caller must not modify it afterward. */
  add(piece: Uint8Array): void {
    this.starts.push(this.size)
    this.pieces.push(piece)
    this.size += piece.length
    this.zerosFrom = this.size
  }

  addZeros(bytes: number): void {
    this.size += bytes
  }

  read(from: number, to: number): Uint8Array {
    const end = Math.min(to, this.size)
    if (end <= from) return new Uint8Array(0)
    let i = this.pieceAt(from)
    const start = this.starts[i] ?? 0
    const piece = this.pieces[i]
    if (piece !== undefined && start <= from && end <= start + piece.length) {
      return piece.subarray(from - start, end - start)
    }
    const out = new Uint8Array(end - from)
    for (; i < this.pieces.length; i++) {
      const at = this.starts[i] ?? 0
      if (at >= end) break
      const part = (this.pieces[i] ?? out).subarray(Math.max(0, from - at), end - at)
      out.set(part, Math.max(0, at - from))
    }
    return out
  }

  /** Returns the index of the last piece that starts at or before `offset`, or 0 if there is none. */
  private pieceAt(offset: number): number {
    return Math.max(0, partitionPoint(this.starts, (start) => start <= offset) - 1)
  }
}
