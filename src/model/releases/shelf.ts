import { BUGS, isAmong } from './bugs.ts'
import { allReleases, compareReleases, MINORS, minorNameOf, type Release } from './release-name.ts'

/** An issue of etcd-io/etcd, and the releases that have what it describes. */
export interface Reported {
  readonly issue: number
  readonly releases: string
}

/** A bug that has a story. `rest`: a second form of it that the story tells of, too, and that was mended later. */
export interface Shelved {
  readonly bug: Reported
  readonly rest?: Reported
}

/** By the names of their pages in the guide. */
export const SHELVED: Readonly<Record<string, Shelved>> = {
  'bug-members-differ': { bug: BUGS['drops-reads-of-txn'] },
  'bug-stale-read': { bug: BUGS['asks-again-by-old-id'] },
  'bug-lone-write': { bug: BUGS['applies-before-save'] },
  'bug-revision-goes-back': { bug: BUGS['forgets-compacted-revision'] },
  'bug-index-before-data': { bug: BUGS['saves-index-before-rows'] },
  'bug-watch-back-in-time': { bug: BUGS['watches-from-the-start'], rest: BUGS['watches-too-early'] },
  'bug-old-leader-revokes': { bug: BUGS['leads-unasked'] },
  'bug-silent-delete': {
    bug: BUGS['compacts-last-tombstone'],
    rest: BUGS['compacts-last-tombstone'].remains,
  },
  'bug-alarm-breaks-start': { bug: BUGS['leaves-index-behind'] },
}

/** How much of it a release has; null: nothing. */
export function formIn(release: Release, { bug, rest }: Shelved): 'bug' | 'rest' | null {
  if (isAmong(release, bug.releases)) return 'bug'
  return rest !== undefined && isAmong(release, rest.releases) ? 'rest' : null
}

/** The first release after this one from which on its line has nothing of it; null while there is none. */
export function mendedAfter(release: Release, shelved: Shelved): Release | null {
  const later = allReleases().filter((one) => compareReleases(one, release) > 0)
  const isRid = (one: Release): boolean =>
    later.every(
      (other) =>
        minorNameOf(other) !== minorNameOf(one) ||
        compareReleases(other, one) < 0 ||
        formIn(other, shelved) === null,
    )
  return later.find(isRid) ?? null
}

/** Where an upgrade may lead: the newest patch of this line and of each later one. */
export function upgradesOf(release: Release): readonly Release[] {
  return MINORS.flatMap((minor) => allReleases().findLast((one) => minorNameOf(one) === minor) ?? []).filter(
    (one) => compareReleases(one, release) > 0,
  )
}

export function issueAddress({ issue }: Reported): string {
  return `https://github.com/etcd-io/etcd/issues/${issue}`
}
