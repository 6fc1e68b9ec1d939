import { ok, refuse, type Result } from '../../base/result.ts'
import type { WalSnapshot } from '../../model/pb/walpb.ts'
import type { WalLog } from './wal-log.ts'

/**
 * Snapshots that the log names and that its last hard state has committed (etcd's `ValidSnapshotEntries`). Read from the
 * oldest segment that is left. A torn tail ends the reading, a bad record refuses it.
 */
export function validSnapshots(log: WalLog): Result<readonly WalSnapshot[]> {
  if (log.segments.length === 0) return refuse('wal: file not found')
  if (log.end.kind === 'corrupt') return refuse(log.end.error)
  const commit = log.hardState?.commit ?? 0
  return ok(log.snapshots.filter(({ index }) => index <= commit))
}
