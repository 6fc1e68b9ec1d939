import { allReleases, type Minor, minorNameOf, patchOf, type Release } from './release-name.ts'

/** A mistake that etcd made and mended, or has yet to mend. */
export interface Bug {
  /** Of etcd-io/etcd, the first one that describes it; null: it is known from an advisory, or from the source of the release that mended it. */
  readonly issue: number | null
  /** All releases that have it: `3.4.0-3.4.33 3.5.2`. */
  readonly releases: string
  /** What a user may rely on, and cannot with it; null: nothing that is watched. */
  readonly breaks: Promised | null
  /** What its first correction left of it. Readers are told; the engine does not play it. */
  readonly remains?: { readonly issue: number; readonly releases: string }
}

/** A promise of `engine/sim/checkers`, by its name. */
type Promised =
  | 'linearizability'
  | 'durability-of-acknowledged-writes'
  | 'state-machine-safety'
  | 'no-process-dies-by-itself'
  | 'watches-tell-all'
  | 'leases-last'

/**
 * What patch releases differ in: with `lesser-bugs.ts` the only place that says which of them has which bug. The engine asks `facts.has(bug)` and does as
 * the release did.
 */
export const BUGS = {
  /** Where nobody waits for the answer, a transaction's reads go, and with them the check whether their revision still exists. */
  'drops-reads-of-txn': {
    issue: 18667,
    releases: '3.4.0-3.4.45 3.5.0-3.5.37 3.6.0-3.6.17',
    breaks: 'state-machine-safety',
  },
  /** A question for the read index that is asked again keeps its id, so that a late answer to the first one counts. */
  'asks-again-by-old-id': {
    issue: 20418,
    releases: '3.4.20-3.4.41 3.5.0-3.5.27 3.6.0-3.6.8',
    breaks: 'linearizability',
  },
  /** The only voter applies an entry, and answers, beside writing it to its log. */
  'applies-before-save': {
    issue: 14370,
    releases: '3.4.0-3.4.20 3.5.0-3.5.4',
    breaks: 'durability-of-acknowledged-writes',
  },
  /** A start takes the newest row's revision for the present one, also where a compaction took later rows. */
  'forgets-compacted-revision': {
    issue: 17780,
    releases: '3.4.0-3.4.31 3.5.0-3.5.13',
    breaks: 'linearizability',
  },
  /** The db says that it has an entry before it has the entry's rows. */
  'saves-index-before-rows': { issue: 13766, releases: '3.5.0-3.5.2', breaks: 'state-machine-safety' },
  /** A watch in step does not note how far it was told, and begins again when a received snapshot has replaced the store. */
  'watches-from-the-start': {
    issue: 15271,
    releases: '3.4.0-3.4.24 3.5.0-3.5.7',
    breaks: 'watches-tell-all',
  },
  /** A watch for a later revision is pulled down to the present one when it is looked up again. */
  'watches-too-early': {
    issue: 20221,
    releases: '3.4.0-3.4.37 3.5.0-3.5.21 3.6.0-3.6.1',
    breaks: 'watches-tell-all',
  },
  /** A leader that is stuck revokes and renews leases without asking whether it still leads. */
  'leads-unasked': { issue: 15247, releases: '3.4.0-3.4.30 3.5.0-3.5.12', breaks: 'leases-last' },
  /** A compaction at the revision of a delete takes the delete along. */
  'compacts-last-tombstone': {
    issue: 18089,
    releases: '3.4.0-3.4.33 3.5.0-3.5.15',
    breaks: 'watches-tell-all',
    remains: { issue: 19179, releases: '3.4.34-3.4.35 3.5.16-3.5.17' },
  },
  /** An entry that only asks for the alarms leaves the db's index behind: a snapshot there has no db that fits. */
  'leaves-index-behind': { issue: 14382, releases: '3.5.3-3.5.4', breaks: 'no-process-dies-by-itself' },
  /** Whoever adds a member must be connected to all voters, not to a quorum. */
  'adding-needs-everybody': {
    issue: 21667,
    releases: '3.4.0-3.4.45 3.5.0-3.5.29 3.6.0-3.6.10',
    breaks: null,
  },
  /** `--force-new-cluster` drops what the db has applied, where the log does not say yet that it was committed. */
  'rescue-drops-applied': { issue: 14009, releases: '3.4.0-3.4.45 3.5.0-3.5.21 3.6.0', breaks: null },
  /** `--force-new-cluster` does not notice a db that is ahead of its log. */
  'rescue-trusts-the-db': {
    issue: null,
    releases: '3.4.0-3.4.45 3.5.0-3.5.35 3.6.0-3.6.16 3.7.0-3.7.3',
    breaks: null,
  },
  /** A connection that nothing has come through for 5 s is not given up: only TCP does that, after minutes. */
  'ignores-silence': { issue: null, releases: '3.5.0-3.5.36 3.6.0-3.6.17 3.7.0-3.7.4', breaks: null },
  /** It cannot read the entries by which 3.5 and older tell a member's name and the cluster's version. */
  'dies-of-v2-entries': { issue: null, releases: '3.7.0-3.7.3', breaks: null },
  /** `endpoint status -w fields` tells the term among the fields, too, not only in the header. */
  'tells-term-twice': {
    issue: 22208,
    releases: '3.4.0-3.4.45 3.5.0-3.5.33 3.6.0-3.6.14 3.7.0-3.7.1',
    breaks: null,
  },
  /** A defragmentation commits rows without the index of their entries: after a crash these are applied again. */
  'defrags-without-index': { issue: 14685, releases: '3.5.0-3.5.5', breaks: 'state-machine-safety' },
} as const satisfies Readonly<Record<string, Bug>>

type BugName = keyof typeof BUGS

export function bugsOf(release: Release): ReadonlySet<BugName> {
  const names = Object.keys(BUGS) as BugName[]
  return new Set(names.filter((name) => isAmong(release, BUGS[name].releases)))
}

/** The newest patch of a minor that has the bug; null when none has. */
export function lastWith(bug: BugName, minor: Minor): Release | null {
  return (
    allReleases().findLast((one) => minorNameOf(one) === minor && isAmong(one, BUGS[bug].releases)) ?? null
  )
}

/** Whether one of its bugs breaks a promise that is watched. */
export function breaksPromises(release: Release): boolean {
  return [...bugsOf(release)].some((name) => BUGS[name].breaks !== null)
}

/** `ranges`: `3.4.0-3.4.33 3.5.2`. */
export function isAmong(release: Release, ranges: string): boolean {
  return ranges.split(' ').some((range) => {
    const [first = '', last = first] = range.split('-') as Release[]
    return (
      minorNameOf(first as Release) === minorNameOf(release) &&
      patchOf(first as Release) <= patchOf(release) &&
      patchOf(release) <= patchOf(last as Release)
    )
  })
}
