import { encodeWalRecord, type WalRecord } from '../../model/pb/walpb.ts'

/** Size of the length field that precedes each WAL record. */
export const FRAME_LENGTH_BYTES = 8

/** Exclusive limit on the size of a WAL record plus its padding. */
const MAX_RECORD_BYTES = 10 * 1024 * 1024

/** A decoded WAL length field: the record's size, and the padding that aligns it to 8 bytes. */
export interface FrameSize {
  readonly recordBytes: number
  readonly padBytes: number
}

/** Encodes a WAL record as a frame, `[length field][record][padding]`, whose size is a multiple of 8 bytes. */
export function encodeFrame(record: WalRecord): Uint8Array {
  const data = encodeWalRecord(record)
  const padBytes = (8 - (data.length % 8)) % 8
  const frame = new Uint8Array(FRAME_LENGTH_BYTES + data.length + padBytes)
  for (let i = 0; i < 4; i++) frame[i] = data.length >>> (8 * i)
  if (padBytes > 0) frame[7] = 0x80 | padBytes
  frame.set(data, FRAME_LENGTH_BYTES)
  return frame
}

/** Decodes a frame's length field. Returns null if it is 0, which marks the end of the written data. */
export function decodeFrameSize(view: DataView, offset: number): FrameSize | null {
  const low = view.getUint32(offset, true)
  const high = view.getUint32(offset + 4, true)
  if (low === 0 && high === 0) return null
  const recordBytes = (high & 0xff_ffff) * 0x1_0000_0000 + low
  return { recordBytes, padBytes: high >= 0x8000_0000 ? (high >>> 24) & 7 : 0 }
}

export function isFrameTooLarge({ recordBytes, padBytes }: FrameSize): boolean {
  return recordBytes >= MAX_RECORD_BYTES - padBytes
}
