import type { ByteSource } from './byte-source.ts'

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
    let low = 0
    let high = this.starts.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.starts[middle] ?? 0) <= offset) low = middle + 1
      else high = middle
    }
    return Math.max(0, low - 1)
  }
}
