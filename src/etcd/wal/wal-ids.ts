import type { FileSet } from '../../base/file-set.ts'
import { NO_BYTES } from '../../base/bytes.ts'
import { decodeMetadata, type Metadata } from '../../model/pb/walpb.ts'
import { scanSegment } from './scan.ts'
import { allSegments } from './segments.ts'

/** Every segment begins with it. */
const HEAD_BYTES = 512

/** Whose log it is, and of which cluster; null when it cannot be read. */
export function walIds(files: FileSet): Metadata | null {
  const last = allSegments(files).at(-1)
  if (last === undefined) return null
  const { records } = scanSegment(files.source(last.path).read(0, HEAD_BYTES), 0, true)
  const metadata = records.find(({ record }) => record.type === 'metadata')
  const ids = decodeMetadata(metadata?.record.data ?? NO_BYTES)
  return metadata !== undefined && ids.ok ? ids.value : null
}
