import type { Name } from '../../name.ts'
import {
  type MinorVersion,
  minorVersionOf,
  MINOR_VERSIONS,
  type EtcdRelease,
} from '../../releases/releases.ts'
import type { MembershipView, World } from './world.ts'

/** The plan and progress of a rolling upgrade to the next minor release, following etcd's documented procedure. */
export interface RollingUpgrade {
  readonly to: MinorVersion
  /** The members in upgrade order, with the leader last. */
  readonly order: readonly MembershipView[]
  /** The members that are already upgraded. */
  readonly done: readonly Name[]
  /** Whether the cluster version has reached the release being upgraded from. */
  readonly isClusterVersionReady: boolean
  /**
   * Whether the next member can be upgraded now. It must wait while another is down, since two of three down would lose
   * quorum.
   */
  readonly canProceed: boolean
}

/** Returns the next rolling upgrade, or null if all members run the newest release. */
export function planRollingUpgrade({ cluster, members }: World): RollingUpgrade | null {
  const { memberships, leader, version } = cluster
  const present = memberships.filter(({ membership }) => membership !== 'removed')
  const minorIndex = (release: EtcdRelease): number => MINOR_VERSIONS.indexOf(minorVersionOf(release))
  const oldest = Math.min(...present.map(({ release }) => minorIndex(release)))
  const to = MINOR_VERSIONS[oldest + 1]
  if (to === undefined || present.length === 0) return null
  const isClusterVersionReady = version?.startsWith(`${MINOR_VERSIONS[oldest] ?? ''}.`) === true
  const allRunning = present.every(
    ({ name, unstarted }) =>
      unstarted || members.some((one) => one.name === name && one.status === 'running'),
  )
  return {
    to,
    order: present.toSorted((a, b) => Number(a.name === leader) - Number(b.name === leader)),
    done: present.filter(({ release }) => minorIndex(release) > oldest).map(({ name }) => name),
    isClusterVersionReady,
    canProceed: allRunning && isClusterVersionReady,
  }
}
