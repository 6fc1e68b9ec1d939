import type { FileSet } from '../../base/file-set.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { decodeWalMetadata, type WalMetadata } from '../pb/walpb.ts'
import { scanWalSegment } from './scan.ts'
import { listWalSegments } from './segments.ts'

/** Bytes to read from the start of a segment, enough to include its metadata record. */
const HEAD_BYTES = 512

/** Reads the member and cluster ID from a WAL. Returns null if they are unreadable. */
export function readWalIds(files: FileSet): WalMetadata | null {
  const last = listWalSegments(files).at(-1)
  if (last === undefined) return null
  const { records } = scanWalSegment(files.source(last.path).read(0, HEAD_BYTES), 0, true)
  const metadata = records.find(({ record }) => record.type === 'metadata')
  const ids = decodeWalMetadata(metadata?.record.data ?? EMPTY_BYTES)
  return metadata !== undefined && ids.ok ? ids.value : null
}
