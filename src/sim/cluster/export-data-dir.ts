import { join } from 'shlex'

import type { ConfiguredMember } from '../../model/recording/config.ts'
import type { SimMember } from './member.ts'
import type { Simulation } from './simulation.ts'

export interface DiskFileCopy {
  /** Path relative to the data dir, such as `member/wal/…`. */
  readonly path: string
  readonly bytes: Uint8Array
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
