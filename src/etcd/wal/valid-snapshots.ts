import { ok, err, type Result } from '../../base/result.ts'
import type { WalSnapshot } from '../pb/walpb.ts'
import type { WalRecordIndex } from './wal-log.ts'

/**
 * Returns the WAL's snapshot records that its last hard state has committed (etcd's `ValidSnapshotEntries`). Reading
 * starts at the oldest segment, stops at a torn tail and fails on a corrupt record.
 */
export function validSnapshotEntries(log: WalRecordIndex): Result<readonly WalSnapshot[]> {
  if (log.segments.length === 0) return err('wal: file not found')
  if (log.end.kind === 'corrupt') return err(log.end.error)
  const commit = log.hardState?.commit ?? 0
  return ok(log.snapshots.filter(({ index }) => index <= commit))
}
