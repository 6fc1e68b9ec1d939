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
 * What patch releases differ in: the only place that says which of them has which bug. The engine asks `facts.has(bug)` and does as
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
  /** A defragmentation that cannot make its new file leaves the server without a db. */
  'dies-of-failed-defrag': { issue: 18842, releases: '3.4.0-3.4.34 3.5.0-3.5.16', breaks: null },
  /** A watch from a revision below 0 is opened. */
  'watches-below-zero': { issue: 20707, releases: '3.4.0-3.4.37 3.5.0-3.5.23 3.6.0-3.6.5', breaks: null },
  /** Who asks how far his watches are is told the store's revision, though they are behind. */
  'progress-overtakes': { issue: 15220, releases: '3.4.0-3.4.24 3.5.0-3.5.7', breaks: null },
  /** A watch from a key on is judged as one of that key alone. */
  'watches-beyond-key': {
    issue: null,
    releases: '3.4.0-3.4.45 3.5.0-3.5.32 3.6.0-3.6.13 3.7.0',
    breaks: null,
  },
  /** Of a put in a transaction only the key is judged, not its lease or the old value that it asks for. */
  'trusts-puts-of-txn': { issue: 21681, releases: '3.4.0-3.4.43 3.5.0-3.5.29 3.6.0-3.6.10', breaks: null },
  /** A transaction inside a transaction is not judged. */
  'trusts-inner-txn': { issue: null, releases: '3.4.0-3.4.41 3.5.0-3.5.27 3.6.0-3.6.8', breaks: null },
  /** Leases, members, alarms and compactions are not kept from who does not say who he is. */
  'answers-everybody': { issue: null, releases: '3.4.0-3.4.41 3.5.0-3.5.27 3.6.0-3.6.8', breaks: null },
  /** Only root is told the members and the alarms. */
  'lists-for-root': { issue: 21549, releases: '3.4.42 3.5.28 3.6.9', breaks: null },
  /** Only root is told the state of a member. */
  'status-for-root': { issue: 21811, releases: '3.4.42-3.4.45 3.5.28-3.5.31 3.6.0-3.6.11', breaks: null },
  /** The keys of a lease are told to who may not read them. */
  'tells-keys-of-lease': { issue: 15814, releases: '3.4.0-3.4.25 3.5.0-3.5.8', breaks: null },
  /** A permission for a range that ends before it begins is taken. */
  'grants-empty-ranges': { issue: 15619, releases: '3.4.0-3.4.24 3.5.0-3.5.7', breaks: null },
  /** A follower hands a promotion on to the leader without saying who asks. */
  'promotes-unnamed': { issue: 20874, releases: '3.4.0-3.4.45 3.5.0-3.5.27 3.6.0-3.6.5', breaks: null },
  /** Over the quota a transaction is refused that puts nothing. */
  'quota-stops-any-txn': { issue: 14254, releases: '3.4.0-3.4.19 3.5.0-3.5.6', breaks: null },
  /** Puts of inner transactions cost nothing. */
  'quota-skips-inner-txn': {
    issue: 22139,
    releases: '3.4.0-3.4.45 3.5.0-3.5.32 3.6.0-3.6.13 3.7.0',
    breaks: null,
  },
  /** A learner with a new address is listed as a voter, which it is not for raft. */
  'update-forgets-learner': {
    issue: 21737,
    releases: '3.4.0-3.4.45 3.5.0-3.5.30 3.6.0-3.6.11',
    breaks: null,
  },
  /** The promotion of a member that the leader does not know is proposed, and refused when it is applied. */
  'promotes-strangers': { issue: 15095, releases: '3.4.0-3.4.23 3.5.0-3.5.6', breaks: null },
  /** A learner gives no backup. */
  'learner-keeps-db': { issue: 16990, releases: '3.4.0-3.4.27', breaks: null },
  /** `--force-new-cluster` does not remove the learners of its snapshot. */
  'rescue-keeps-learners': { issue: 20896, releases: '3.4.0-3.4.45 3.5.0-3.5.24 3.6.0-3.6.5', breaks: null },
  /** The db goes on calling a promoted member a learner. */
  'forgets-promotion': { issue: 19557, releases: '3.5.1-3.5.19', breaks: null },
  /** Members that only the db knows stay there. */
  'keeps-old-members': { issue: 20967, releases: '3.4.0-3.4.45 3.5.0-3.5.25', breaks: null },
  /** etcdctl's `txn` panics at a comparison of a lease. */
  'panics-at-lease': {
    issue: 21422,
    releases: '3.4.0-3.4.45 3.5.0-3.5.37 3.6.0-3.6.15 3.7.0-3.7.4',
    breaks: null,
  },
  /** etcdctl panics when it is to print a promotion in another form than the simple one. */
  'panics-at-promotion': { issue: 19602, releases: '3.4.0-3.4.45 3.5.0-3.5.19', breaks: null },
  /** etcdctl cuts a word in single quotes at the number of words, not at its end. */
  'cuts-single-quotes': { issue: 21402, releases: '3.4.0-3.4.45 3.5.0-3.5.27 3.6.0-3.6.8', breaks: null },
  /** With `--cluster` etcdctl asks for the members without saying who asks. */
  'lists-unnamed': { issue: 21530, releases: '3.4.0-3.4.42 3.5.0-3.5.28 3.6.0-3.6.9', breaks: null },
} as const satisfies Readonly<Record<string, Bug>>

export type BugName = keyof typeof BUGS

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
