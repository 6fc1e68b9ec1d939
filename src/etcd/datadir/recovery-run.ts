import { defined } from '../../base/assert.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { clusterId } from '../../model/pb/membership.ts'
import { type ClusterConfig, defaultConfig } from '../../model/recording/config.ts'
import type { DataDirMember } from '../../model/data-dirs/data-dirs.ts'
import { DATA_DIRS_BYTES_MOST } from '../../model/data-dirs/parse-data-dirs.ts'
import { printDataDirs } from '../../model/data-dirs/print-data-dirs.ts'
import { factsOf, minorOf } from '../../model/releases/releases.ts'
import { refusesConfig } from '../../model/recording/settings.ts'
import { foundersByFlags } from '../server/initial-members.ts'
import { restoredDir } from '../server/offline/restore.ts'
import type { Opened } from './inspect.ts'
import { initialMember, labConfig } from './lab-run.ts'
import { backupMembers, BUMP, firstToStart, type RestoreSource, sourceOfRestore } from './recovery-plan.ts'
import { releaseOf } from './verdict.ts'

/** The run on which a recovery plan is played: the machines as its first steps leave them. `planScript` has the others. */
export function recoveryConfig(opened: Opened): Result<ClusterConfig> {
  const source = sourceOfRestore(opened)
  if (source !== null) return restoredConfig(opened, source)
  const { dirs, alone } = firstToStart(opened.members)
  return labConfig(dirs, alone)
}

/** Every member has the backup. */
function restoredConfig({ members }: Opened, { read }: RestoreSource): Result<ClusterConfig> {
  const bytes = defined(read.dir.snap.get('db'), 'a backup is a db').source
  const config = defaultConfig(1, releaseOf(members))
  const initialCluster = backupMembers(read).map((member, i) => initialMember(member, member.name, i))
  if (bytes.size * initialCluster.length > DATA_DIRS_BYTES_MOST)
    return refuse('this backup is too large to be played')
  const founders = foundersByFlags(initialCluster, config.token)
  const backup = bytes.read(0, bytes.size)
  const laid: DataDirMember[] = []
  for (const { name } of initialCluster) {
    const files = restoredDir(backup, {
      name,
      members: initialCluster,
      token: config.token,
      bump: minorOf(config.release) > minorOf('3.4') ? BUMP : 0,
      etcd: factsOf(config.release),
      segmentBytes: 1,
    })
    if (!files.ok) return files
    const { id } = defined(
      founders.find((one) => one.name === name),
      'each is one of them',
    )
    laid.push({ name, id, standing: 'voter', unstarted: false, files: files.value })
  }
  const id = clusterId(founders.map((one) => one.id))
  const text = printDataDirs({ clusterId: id, configuredTo: founders.length, alone: '', members: laid })
  if (!text.ok) return text
  const made: ClusterConfig = { ...config, initialCluster, dataDirs: text.value }
  const refusal = refusesConfig(made)
  return refusal === null ? ok(made) : refuse(refusal)
}
