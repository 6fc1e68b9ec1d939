import { ok, err, type Result } from '../../../base/result.ts'
import {
  clusterVersionOf,
  getReleaseBehavior,
  minorNumberOf,
  MINOR_VERSIONS,
  type EtcdRelease,
} from '../../../model/releases/releases.ts'
import { readBackend } from '../storage/backend-image.ts'
import { splitBackupHash } from './db-file.ts'

/**
 * Returns the storage version to write when migrating a db to `target`, such as `3.6.0`, or null if that release stores
 * none. Fails with etcdutl's error messages.
 * DIFF(etcd): the WAL is not checked, since no simulated release writes entries that its predecessor cannot read.
 */
export function planStorageMigration(
  bytes: Uint8Array,
  target: string,
  toolRelease: EtcdRelease,
): Result<string | null> {
  const read = readBackend(splitBackupHash(bytes).db)
  if (!read.ok) return read
  const marked =
    MINOR_VERSIONS.find((release) => getReleaseBehavior(release).recordsStorageVersion) ?? toolRelease
  const first = minorNumberOf(clusterVersionOf(marked))
  if (target.split('.')[0] !== clusterVersionOf(toolRelease).split('.')[0])
    return err('cannot create migration plan: changing major storage version is not supported')
  if (minorNumberOf(target) > minorNumberOf(clusterVersionOf(toolRelease))) {
    const next = `${target.split('.')[0]}.${minorNumberOf(clusterVersionOf(toolRelease)) + 1}.0`
    return err(`cannot create migration plan: version "${next}" is not supported`)
  }
  return ok(minorNumberOf(target) >= first ? target : null)
}
