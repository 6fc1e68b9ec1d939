import { ETCD_BUGS, isReleaseInRanges } from './bugs.ts'
import {
  allReleases,
  compareReleases,
  MINOR_VERSIONS,
  minorVersionOf,
  type EtcdRelease,
} from './release-name.ts'

/** An etcd-io/etcd issue and the releases that it affects. */
export interface EtcdGithubIssue {
  readonly issue: number
  readonly releases: string
}

/**
 * A bug that has a story in the bug catalog. `rest` is a second variant, also covered by the story, that was fixed
 * later.
 */
export interface CatalogedBug {
  readonly bug: EtcdGithubIssue
  readonly rest?: EtcdGithubIssue
}

/** The bugs that have a story, keyed by the name of their guide page. */
export const BUG_CATALOG: Readonly<Record<string, CatalogedBug>> = {
  'bug-members-differ': { bug: ETCD_BUGS['txn-drops-reads'] },
  'bug-stale-read': { bug: ETCD_BUGS['read-index-reuses-id'] },
  'bug-lone-write': { bug: ETCD_BUGS['applies-before-save'] },
  'bug-revision-goes-back': { bug: ETCD_BUGS['forgets-compacted-revision'] },
  'bug-index-before-data': { bug: ETCD_BUGS['saves-index-before-rows'] },
  'bug-watch-back-in-time': {
    bug: ETCD_BUGS['watches-from-the-start'],
    rest: ETCD_BUGS['watches-too-early'],
  },
  'bug-old-leader-revokes': { bug: ETCD_BUGS['stale-leader-revokes-leases'] },
  'bug-silent-delete': {
    bug: ETCD_BUGS['compacts-last-tombstone'],
    rest: ETCD_BUGS['compacts-last-tombstone'].remains,
  },
  'bug-alarm-breaks-start': { bug: ETCD_BUGS['leaves-index-behind'] },
}

/** Returns which variant of a cataloged bug a release has, or null if it is unaffected. */
export function bugVariantInRelease(
  release: EtcdRelease,
  { bug, rest }: CatalogedBug,
): 'bug' | 'rest' | null {
  if (isReleaseInRanges(release, bug.releases)) return 'bug'
  return rest !== undefined && isReleaseInRanges(release, rest.releases) ? 'rest' : null
}

/** Returns the first later release from which its minor version is free of the bug, or null if there is none yet. */
export function firstFixedRelease(release: EtcdRelease, entry: CatalogedBug): EtcdRelease | null {
  const later = allReleases().filter((one) => compareReleases(one, release) > 0)
  const isFixedFrom = (one: EtcdRelease): boolean =>
    later.every(
      (other) =>
        minorVersionOf(other) !== minorVersionOf(one) ||
        compareReleases(other, one) < 0 ||
        bugVariantInRelease(other, entry) === null,
    )
  return later.find(isFixedFrom) ?? null
}

/** Returns the possible upgrade targets: the newest patch of this minor version and of each later one. */
export function upgradeTargets(release: EtcdRelease): readonly EtcdRelease[] {
  return MINOR_VERSIONS.flatMap(
    (minor) => allReleases().findLast((one) => minorVersionOf(one) === minor) ?? [],
  ).filter((one) => compareReleases(one, release) > 0)
}

export function issueUrl({ issue }: EtcdGithubIssue): string {
  return `https://github.com/etcd-io/etcd/issues/${issue}`
}
