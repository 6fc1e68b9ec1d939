import { encodeWalRecord, type WalRecord } from '../pb/walpb.ts'

/** Size of the length field that precedes each WAL record. */
export const WAL_LENGTH_FIELD_BYTES = 8

/** Exclusive limit on the size of a WAL record plus its padding. */
const MAX_RECORD_BYTES = 10 * 1024 * 1024

/** A decoded WAL length field: the record's size, and the padding that aligns it to 8 bytes. */
export interface WalFrameSize {
  readonly recordBytes: number
  readonly padBytes: number
}

/** Encodes a WAL record as a frame, `[length field][record][padding]`, whose size is a multiple of 8 bytes. */
export function encodeWalFrame(record: WalRecord): Uint8Array {
  const data = encodeWalRecord(record)
  const padBytes = (8 - (data.length % 8)) % 8
  const frame = new Uint8Array(WAL_LENGTH_FIELD_BYTES + data.length + padBytes)
  for (let i = 0; i < 4; i++) frame[i] = data.length >>> (8 * i)
  if (padBytes > 0) frame[7] = 0x80 | padBytes
  frame.set(data, WAL_LENGTH_FIELD_BYTES)
  return frame
}

/** Decodes a frame's length field. Returns null if it is 0, which marks the end of the written data. */
export function decodeWalFrameSize(view: DataView, offset: number): WalFrameSize | null {
  const low = view.getUint32(offset, true)
  const high = view.getUint32(offset + 4, true)
  if (low === 0 && high === 0) return null
  const recordBytes = (high & 0xff_ffff) * 0x1_0000_0000 + low
  return { recordBytes, padBytes: high >= 0x8000_0000 ? (high >>> 24) & 7 : 0 }
}

export function isWalFrameTooLarge({ recordBytes, padBytes }: WalFrameSize): boolean {
  return recordBytes >= MAX_RECORD_BYTES - padBytes
}
