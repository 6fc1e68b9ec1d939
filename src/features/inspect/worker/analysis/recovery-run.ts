import { defined } from '../../../../base/assert.ts'
import { ok, err, type Result } from '../../../../base/result.ts'
import { computeClusterId } from '../../../../model/pb/membership.ts'
import { type ClusterConfig, defaultClusterConfig } from '../../../../model/recording/config.ts'
import type { DataDirMember } from '../../../../model/data-dirs/data-dirs.ts'
import { MAX_DATA_DIRS_BYTES } from '../../../../model/data-dirs/parse-data-dirs.ts'
import { encodeDataDirs } from '../../../../model/data-dirs/encode-data-dirs.ts'
import { getReleaseBehavior, minorNumberOf } from '../../../../model/releases/releases.ts'
import { validateClusterConfig } from '../../../../model/recording/settings.ts'
import { membersFromInitialCluster } from '../../../../etcd/server/initial-members.ts'
import { restoreDataDir } from '../../../../etcd/server/offline/restore.ts'
import type { OpenedDataDirs } from './inspect.ts'
import { toConfiguredMember, configFromDataDirs } from '../../../../etcd/datadir/import-cluster.ts'
import {
  readBackupMembers,
  RESTORE_REVISION_BUMP,
  findRecoverySeedMembers,
  type RestoreSource,
  findRestoreSource,
} from './recovery-plan.ts'
import { detectRelease } from '../../../../etcd/datadir/detect-release.ts'

/**
 * Builds the cluster config for simulating a recovery plan: the machines as they are after its first steps. The plan's
 * lab script performs the rest.
 */
export function buildRecoveryConfig(opened: OpenedDataDirs): Result<ClusterConfig> {
  const source = findRestoreSource(opened)
  if (source !== null) return buildRestoredConfig(opened, source)
  const { dirs, alone } = findRecoverySeedMembers(opened.members)
  return configFromDataDirs(dirs, alone)
}

/** Builds a cluster config in which every member is restored from the backup. */
function buildRestoredConfig({ members }: OpenedDataDirs, { read }: RestoreSource): Result<ClusterConfig> {
  const bytes = defined(read.dir.snap.get('db'), 'a backup is a db').source
  const config = defaultClusterConfig(1, detectRelease(members))
  const initialCluster = readBackupMembers(read).map((member, i) =>
    toConfiguredMember(member, member.name, i),
  )
  if (bytes.size * initialCluster.length > MAX_DATA_DIRS_BYTES)
    return err('this backup is too large to simulate')
  const founders = membersFromInitialCluster(initialCluster, config.token)
  const backup = bytes.read(0, bytes.size)
  const dirMembers: DataDirMember[] = []
  for (const { name } of initialCluster) {
    const files = restoreDataDir(backup, {
      name,
      members: initialCluster,
      token: config.token,
      bump: minorNumberOf(config.release) > minorNumberOf('3.4') ? RESTORE_REVISION_BUMP : 0,
      etcd: getReleaseBehavior(config.release),
      segmentBytes: 1,
    })
    if (!files.ok) return files
    const { id } = defined(
      founders.find((one) => one.name === name),
      'each is one of them',
    )
    dirMembers.push({ name, id, membership: 'voter', unstarted: false, files: files.value })
  }
  const id = computeClusterId(founders.map((one) => one.id))
  const text = encodeDataDirs({
    clusterId: id,
    confChangeIndex: founders.length,
    forceNewClusterMember: '',
    members: dirMembers,
  })
  if (!text.ok) return text
  const restored: ClusterConfig = { ...config, initialCluster, dataDirs: text.value }
  const error = validateClusterConfig(restored)
  return error === null ? ok(restored) : err(error)
}
