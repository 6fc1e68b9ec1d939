import type { ClusterConfig } from '../../model/recording/config.ts'
import { compareReleases, type EtcdRelease } from '../../model/releases/releases.ts'
import type { SimMember } from './member.ts'

/**
 * Returns the newest etcd release among the members. It is used for etcdctl, since that knows every command and works
 * with older members.
 */
export function newestMemberRelease({
  members,
  config,
}: {
  readonly members: readonly SimMember[]
  readonly config: ClusterConfig
}): EtcdRelease {
  const run = members.map(({ release }) => release ?? config.release)
  return run.toSorted(compareReleases).at(-1) ?? config.release
}
