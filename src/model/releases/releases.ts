import { ETCD_BUGS, isReleaseInRanges } from './bugs.ts'
import {
  ETCD_3_4_BEHAVIOR,
  ETCD_3_5_BEHAVIOR,
  ETCD_3_6_BEHAVIOR,
  ETCD_3_7_BEHAVIOR,
} from './minor-versions.ts'
import { LOW_SEVERITY_BUGS } from './low-severity-bugs.ts'
import type { MinorVersionBehavior, ReleaseBehavior } from './release-behavior.ts'
import {
  type MinorVersion,
  minorVersionOf,
  MINOR_VERSIONS,
  type EtcdRelease,
  resolveRelease,
  type ReleaseName,
} from './release-name.ts'

export type { ReleaseAuthBehavior, BugName, ReleaseBehavior } from './release-behavior.ts'
export {
  allReleases,
  compareReleases,
  type MinorVersion,
  minorVersionOf,
  MINOR_VERSIONS,
  DEFAULT_RELEASE,
  parseRelease,
  type EtcdRelease,
  resolveRelease,
  type ReleaseName,
  defaultPatchRelease,
} from './release-name.ts'

const BEHAVIOR_BY_MINOR: Readonly<Record<MinorVersion, MinorVersionBehavior>> = {
  '3.4': ETCD_3_4_BEHAVIOR,
  '3.5': ETCD_3_5_BEHAVIOR,
  '3.6': ETCD_3_6_BEHAVIOR,
  '3.7': ETCD_3_7_BEHAVIOR,
}

/** Returns the behavior of a release's minor version. The page uses this to avoid loading the full bug table. */
export function getMinorVersionBehavior(name: ReleaseName): MinorVersionBehavior {
  return BEHAVIOR_BY_MINOR[minorVersionOf(name)]
}

const CACHE = new Map<EtcdRelease, ReleaseBehavior>()

/** Returns the behavior and bugs of a release. The result is cached, so equal releases give the same object. */
export function getReleaseBehavior(name: ReleaseName): ReleaseBehavior {
  const release = resolveRelease(name)
  const cached = CACHE.get(release)
  if (cached !== undefined) return cached
  const had = Object.entries({ ...ETCD_BUGS, ...LOW_SEVERITY_BUGS }).filter(([, bug]) =>
    isReleaseInRanges(release, bug.releases),
  )
  const bugs = new Set(had.map(([bug]) => bug))
  const behavior = {
    ...getMinorVersionBehavior(release),
    release,
    version: release,
    has: (bug: Parameters<ReleaseBehavior['has']>[0]) => bugs.has(bug),
  }
  CACHE.set(release, behavior)
  return behavior
}

/** Returns the cluster version, such as `3.7.0`, for a cluster whose oldest member runs this release. */
export function clusterVersionOf(release: ReleaseName): string {
  return `${minorVersionOf(release)}.0`
}

/** Returns the minor number of a version string, such as 7 for `3.7.0`. */
export function minorNumberOf(version: string): number {
  return Number(version.split('.')[1])
}

/** Returns whether a release adds a member only while every voter is connected. Later ones need a majority of the new size. */
export function needsAllVotersToAddMember({ release }: Pick<ReleaseBehavior, 'release'>): boolean {
  return isReleaseInRanges(release, ETCD_BUGS['add-needs-all-voters'].releases)
}

/**
 * Returns how many voters a member must be connected to, including itself, to add a member to a cluster with `voters`
 * voters.
 */
export function connectionsNeededToAddMember(etcd: Pick<ReleaseBehavior, 'release'>, voters: number): number {
  return needsAllVotersToAddMember(etcd) || voters === 1 ? voters : Math.floor((voters + 1) / 2) + 1
}

/** A table of values that vary by minor version, keyed by the first version that has each value. */
export type ByRelease<T> = { readonly '3.4': T } & { readonly [M in MinorVersion]?: T }

/** Looks up the value for a release: the newest entry that is not newer than the release. */
export function valueForRelease<T>(table: ByRelease<T>, release: ReleaseName): T {
  let value = table['3.4']
  for (const one of MINOR_VERSIONS.slice(0, MINOR_VERSIONS.indexOf(minorVersionOf(release)) + 1)) {
    const newer = table[one]
    if (newer !== undefined) value = newer
  }
  return value
}

/** The range of minor versions that have a feature. An omitted bound is open. */
export interface VersionRange {
  readonly since?: MinorVersion
  /** The last minor version that has the feature. */
  readonly until?: MinorVersion
}

export function isInVersionRange(
  { since = '3.4', until = '3.7' }: VersionRange,
  release: ReleaseName,
): boolean {
  const index = MINOR_VERSIONS.indexOf(minorVersionOf(release))
  return MINOR_VERSIONS.indexOf(since) <= index && index <= MINOR_VERSIONS.indexOf(until)
}
