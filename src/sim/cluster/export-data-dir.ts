import { join } from 'shlex'

import { byteSourceFromArray } from '../../base/byte-source.ts'
import { err, ok, type Result } from '../../base/result.ts'
import { isLearnerDir } from '../../etcd/datadir/import-cluster.ts'
import { openDataDirs } from '../../etcd/datadir/open-data-dirs.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { Name } from '../../model/name.ts'
import type { ConfiguredMember } from '../../model/recording/config.ts'
import type { SimMember } from './member.ts'
import type { Simulation } from './simulation.ts'

export interface DiskFileCopy {
  /** Path relative to the data dir, such as `member/wal/…`. */
  readonly path: string
  readonly bytes: Uint8Array
}

export interface DataDirExport {
  /** The members that have files, each with the command that starts a real etcd on them. */
  readonly dirs: readonly {
    readonly member: SimMember
    readonly files: readonly DiskFileCopy[]
    readonly command: string
  }[]
  /** The chosen members that are left out, because they were wiped or have never started. */
  readonly withoutFiles: readonly Name[]
}

/**
 * Returns the data dirs of the member with this name, or of all members for null. Fails if there are no files, or if they
 * are only a learner's, which etcd cannot start alone.
 */
export function exportDataDirs(sim: Simulation, name: Name | null): Result<DataDirExport, UserError> {
  const chosen = sim.members.filter((member) => name === null || member.name === name)
  if (name !== null && chosen.length === 0) return err({ why: 'no-member', member: name })
  const alone = name !== null && sim.members.length > 1
  const dirs = chosen
    .map((member) => ({
      member,
      files: dataDirFiles(member),
      command: realEtcdBootCommand(sim, member, alone),
    }))
    .filter(({ files }) => files.length > 0)
  const withoutFiles = chosen.flatMap((one) => (dirs.some(({ member }) => member === one) ? [] : one.name))
  const [first] = dirs
  if (first === undefined) return err({ why: 'no-data-dir', members: withoutFiles })
  if (alone && (first.member.membershipStatus === 'learner' || areLearnerFiles(first.files)))
    return err({ why: 'lone-learner', member: name })
  return ok({ dirs, withoutFiles })
}

/** A learner that was promoted while it was down is still one in its own files. */
function areLearnerFiles(files: readonly DiskFileCopy[]): boolean {
  const opened = openDataDirs(files.map(({ path, bytes }) => ({ path, source: byteSourceFromArray(bytes) })))
  return opened.ok && opened.value.members.some(isLearnerDir)
}

/**
 * Returns the files of a member's data dir, which a real etcd can boot from. Omits the empty preallocated `.tmp`
 * segment.
 */
export function dataDirFiles({ disk }: SimMember): readonly DiskFileCopy[] {
  return disk
    .paths()
    .filter((path) => !path.endsWith('.tmp'))
    .map((path) => ({ path, bytes: disk.read(path) }))
}

/**
 * Returns the POSIX shell command that starts a real etcd on the member's exported data dir. Set `alone` if the other
 * members' dirs are absent: it adds --force-new-cluster.
 */
export function realEtcdBootCommand(sim: Simulation, member: SimMember, alone: boolean): string {
  const { name } = member
  const { peerURLs, clientURLs } = memberUrls(sim, member)
  const client = clientURLs.join(',')
  return join([
    ...['etcd', '--name', name, '--data-dir', name, '--listen-peer-urls', peerURLs.join(',')],
    ...['--listen-client-urls', client, '--advertise-client-urls', client],
    ...(alone ? ['--force-new-cluster'] : []),
  ])
}

/** Returns a member's URLs from the initial cluster config, or else from a running member's member list. */
function memberUrls({ config, members }: Simulation, { name, id, identity }: SimMember): ConfiguredMember {
  const initial = config.initialCluster.find((one) => one.name === name)
  if (initial !== undefined) return initial
  const known = members.flatMap(({ server }) => server?.membership.member(id) ?? [])[0]
  return { name, peerURLs: known?.peerURLs ?? [], clientURLs: identity.clientURLs }
}
