import type { ByteSource } from '../../base/byte-source.ts'
import { formatHex16 } from '../../base/go-format.ts'
import { crc32c } from '../../base/crc32c.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { decodeSnapshot, encodeSnapshot } from '../pb/raftpb-codec.ts'
import type { Snapshot } from '../pb/raftpb.ts'
import * as pb from '../pb/schema.ts'

interface SnapFile {
  readonly crc: number
  readonly data: Uint8Array
}

/** snappb.Snapshot, whose data is an encoded raftpb.Snapshot. */
const SNAP_FILE_SCHEMA = pb.message<SnapFile>({
  crc: pb.required(1, 'crc', pb.crc),
  data: pb.required(2, 'data', pb.bytes),
})

/**
 * Returns a `.snap` file's name: its term and index in hex. A WAL segment's name starts with a sequence number instead.
 */
export function snapFileName(term: number, index: number): string {
  return `${formatHex16(term)}-${formatHex16(index)}.snap`
}

export function isSnapFileName(name: string): boolean {
  return /^[0-9a-f]{16}-[0-9a-f]{16}\.snap$/.test(name)
}

export function encodeSnapFile(snapshot: Snapshot): Uint8Array {
  const data = encodeSnapshot(snapshot)
  return SNAP_FILE_SCHEMA.encode({ crc: crc32c(data), data })
}

/** Returns the CRC stored in a `.snap` file without verifying it, or 0 if there is none. */
export function readSnapFileCrc(bytes: Uint8Array): number {
  const file = SNAP_FILE_SCHEMA.decode(bytes)
  return file.ok ? file.value.crc : 0
}

/** Size limit for a `.snap` file. It holds only the membership and no keys, so a larger file cannot be one. */
const MAX_SNAP_BYTES = 256 * 1024 * 1024

export function readSnapBytes(file: ByteSource): Uint8Array {
  return file.size > MAX_SNAP_BYTES ? EMPTY_BYTES : file.read(0, file.size)
}

/**
 * Decodes a `.snap` file. Fails with etcd's error message for anything that its snapshotter would rename to `.broken`.
 */
export function decodeSnapFile(bytes: Uint8Array): Result<Snapshot> {
  if (bytes.length === 0) return err('snap: empty snapshot')
  const file = SNAP_FILE_SCHEMA.decode(bytes)
  if (!file.ok) return file
  const { crc, data } = file.value
  if (data.length === 0 || crc === 0) return err('snap: empty snapshot')
  if (crc32c(data) !== crc) return err('snap: crc mismatch')
  const snapshot = decodeSnapshot(data)
  return snapshot.ok ? ok(snapshot.value) : snapshot
}
