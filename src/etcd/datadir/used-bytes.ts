import type { ByteSource } from '../../base/byte-source.ts'
import { decodeWalFrameSize, isWalFrameTooLarge, WAL_LENGTH_FIELD_BYTES } from '../wal/frame.ts'
import { isAllZeros } from '../../base/zeros.ts'

const CHUNK_BYTES = 1024 * 1024

/**
 * Returns how many bytes of a WAL segment to keep so that reading it gives the same result: up to the last nonzero
 * byte, or the end of the frame that contains it. The rest is preallocated space.
 */
export function walSegmentUsedBytes(segment: ByteSource): number {
  return Math.max(endOfFrames(segment), endOfData(segment))
}

/** Returns the offset where the chain of frame length fields ends, without validating the frames' contents. */
function endOfFrames(segment: ByteSource): number {
  let at = 0
  for (;;) {
    const head = segment.read(at, at + WAL_LENGTH_FIELD_BYTES)
    if (head.length < WAL_LENGTH_FIELD_BYTES) return at
    const frame = decodeWalFrameSize(new DataView(head.buffer, head.byteOffset, WAL_LENGTH_FIELD_BYTES), 0)
    if (frame === null || isWalFrameTooLarge(frame)) return at
    const next = at + WAL_LENGTH_FIELD_BYTES + frame.recordBytes + frame.padBytes
    if (next > segment.size) return at
    at = next
  }
}

function endOfData(segment: ByteSource): number {
  for (let to = segment.zerosFrom ?? segment.size; to > 0; to -= CHUNK_BYTES) {
    const bytes = segment.read(Math.max(0, to - CHUNK_BYTES), to)
    if (isAllZeros(bytes)) continue
    return to - bytes.length + bytes.findLastIndex((byte) => byte !== 0) + 1
  }
  return 0
}
