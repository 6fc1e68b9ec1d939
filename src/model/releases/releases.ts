import { BUGS, isAmong } from './bugs.ts'
import { ETCD_3_4 } from './etcd-3-4.ts'
import { ETCD_3_5 } from './etcd-3-5.ts'
import { ETCD_3_6 } from './etcd-3-6.ts'
import { ETCD_3_7 } from './etcd-3-7.ts'
import { LESSER_BUGS } from './lesser-bugs.ts'
import type { MinorFacts, ReleaseFacts } from './release-facts.ts'
import {
  type Minor,
  minorNameOf,
  MINORS,
  type Release,
  releaseNamed,
  type ReleaseName,
} from './release-name.ts'

export type { AuthFacts, BugName, MinorFacts, ReleaseFacts } from './release-facts.ts'
export {
  allReleases,
  compareReleases,
  type Minor,
  minorNameOf,
  MINORS,
  NEWEST,
  parseRelease,
  type Release,
  releaseNamed,
  type ReleaseName,
  usualPatch,
} from './release-name.ts'

const FACTS: Readonly<Record<Minor, MinorFacts>> = {
  '3.4': ETCD_3_4,
  '3.5': ETCD_3_5,
  '3.6': ETCD_3_6,
  '3.7': ETCD_3_7,
}

/** For the page, which needs no more, and so does without the table of all bugs. */
export function minorFactsOf(name: ReleaseName): MinorFacts {
  return FACTS[minorNameOf(name)]
}

const KNOWN = new Map<Release, ReleaseFacts>()

/** The same object for the same release. */
export function factsOf(name: ReleaseName): ReleaseFacts {
  const release = releaseNamed(name)
  const known = KNOWN.get(release)
  if (known !== undefined) return known
  const had = Object.entries({ ...BUGS, ...LESSER_BUGS }).filter(([, bug]) => isAmong(release, bug.releases))
  const bugs = new Set(had.map(([bug]) => bug))
  const facts = {
    ...minorFactsOf(release),
    release,
    version: release,
    has: (bug: Parameters<ReleaseFacts['has']>[0]) => bugs.has(bug),
  }
  KNOWN.set(release, facts)
  return facts
}

/** What a cluster agrees on whose oldest member runs this release: `3.7.0`. */
export function clusterVersionOf(release: ReleaseName): string {
  return `${minorNameOf(release)}.0`
}

/** Of a version, `3.7.0`: what two releases are compared by. */
export function minorOf(version: string): number {
  return Number(version.split('.')[1])
}

/** How many voters a member must have been connected to, itself included, before it adds another to so many. */
export function connectedToAdd({ release }: Pick<ReleaseFacts, 'release'>, voters: number): number {
  return isAmong(release, BUGS['adding-needs-everybody'].releases) || voters === 1
    ? voters
    : Math.floor((voters + 1) / 2) + 1
}

/** What differs from minor to minor, by the first one that has it. */
export type ByRelease<T> = { readonly '3.4': T } & { readonly [M in Minor]?: T }

/** What a release has: that of the newest entry that is not newer. */
export function ofRelease<T>(table: ByRelease<T>, release: ReleaseName): T {
  let own = table['3.4']
  for (const one of MINORS.slice(0, MINORS.indexOf(minorNameOf(release)) + 1)) {
    const newer = table[one]
    if (newer !== undefined) own = newer
  }
  return own
}

/** When something was there; nothing said: always. */
export interface Lifetime {
  readonly since?: Minor
  /** The last one that has it. */
  readonly until?: Minor
}

export function isThere({ since = '3.4', until = '3.7' }: Lifetime, release: ReleaseName): boolean {
  const place = MINORS.indexOf(minorNameOf(release))
  return MINORS.indexOf(since) <= place && place <= MINORS.indexOf(until)
}
