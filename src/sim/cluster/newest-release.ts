import type { ClusterConfig } from '../../model/recording/config.ts'
import { compareReleases, type Release } from '../../model/releases/releases.ts'
import type { SimMember } from './member.ts'

/** An operator has the etcdctl of the newest member: it knows all commands, and the older members understand it. */
export function newestRelease({
  members,
  config,
}: {
  readonly members: readonly SimMember[]
  readonly config: ClusterConfig
}): Release {
  const run = members.map(({ release }) => release ?? config.release)
  return run.toSorted(compareReleases).at(-1) ?? config.release
}
