import { utf8 } from '../../base/bytes.ts'
import { crc32c } from '../../base/crc32c.ts'
import { encodeKeyValue, encodeTombstone } from '../../model/pb/mvccpb.ts'
import { type Revision, revisionBytes, revisionText } from './revision.ts'
import type { RevisionRow } from './row.ts'

/** Of the rows up to `revision`, less those that the compaction at `compactRevision` takes: what members compare. */
export interface KvHash {
  readonly hash: number
  readonly revision: number
  /** -1 before the first compaction. */
  readonly compactRevision: number
}

/**
 * `keep`: the rows up to `revision` that are still read. A tombstone of exactly the compaction's revision never counts, because some
 * releases keep it and others do not.
 */
export function hashOf(
  rows: Iterable<readonly [Revision, RevisionRow]>,
  { revision, compactRevision }: Omit<KvHash, 'hash'>,
  keep: ReadonlySet<string>,
): KvHash {
  let hash = crc32c(utf8('key'))
  for (const [at, row] of rows) {
    const tombstone = row.kind === 'delete'
    const skipped = keep.size > 0 && at.main <= compactRevision && !keep.has(revisionText(at))
    if (skipped || (tombstone && at.main === compactRevision)) continue
    hash = crc32c(revisionBytes(at, tombstone), hash)
    hash = crc32c(tombstone ? encodeTombstone(row.key) : encodeKeyValue(row.kv), hash)
  }
  return { hash, revision, compactRevision }
}
