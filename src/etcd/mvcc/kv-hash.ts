import { encodeUtf8 } from '../../base/bytes.ts'
import { crc32c } from '../../base/crc32c.ts'
import { encodeKeyValue, encodeTombstone } from '../pb/mvccpb.ts'
import { type Revision, revisionToBytes, revisionToString, type MvccRevisionRow } from './revision.ts'

/**
 * A hash of the rows up to `revision`, excluding those compacted at `compactRevision`. Members compare it to detect
 * corruption.
 */
export interface KvHash {
  readonly hash: number
  readonly revision: number
  /** The compaction revision, or -1 before the first compaction. */
  readonly compactRevision: number
}

/**
 * Computes etcd's KV hash (CRC-32C) over the rows. `keep` holds the revisions that survive compaction. A tombstone at
 * exactly the compaction revision is always skipped, because only some releases keep it.
 */
export function computeKvHash(
  rows: Iterable<readonly [Revision, MvccRevisionRow]>,
  { revision, compactRevision }: Omit<KvHash, 'hash'>,
  keep: ReadonlySet<string>,
): KvHash {
  let hash = crc32c(encodeUtf8('key'))
  for (const [at, row] of rows) {
    const tombstone = row.kind === 'delete'
    const skipped = keep.size > 0 && at.main <= compactRevision && !keep.has(revisionToString(at))
    if (skipped || (tombstone && at.main === compactRevision)) continue
    hash = crc32c(revisionToBytes(at, tombstone), hash)
    hash = crc32c(tombstone ? encodeTombstone(row.key) : encodeKeyValue(row.kv), hash)
  }
  return { hash, revision, compactRevision }
}
