import { minorVersionOf, patchNumberOf, type EtcdRelease } from './release-name.ts'
import type { InvariantName } from '../invariants.ts'

/** A known bug in etcd, fixed or not. */
export interface EtcdBug {
  /**
   * The first etcd-io/etcd issue that describes the bug. Null if it is known only from an advisory or from the source
   * of its fix.
   */
  readonly issue: number | null
  /** The affected releases, such as `3.4.0-3.4.33 3.5.2`. */
  readonly releases: string
  /** The invariant that the bug violates, or null if no checker covers it. */
  readonly violates: InvariantName | null
  /** The name of the page in `guide/en/bugs` that shows it. */
  readonly story?: string
  /** The part of the bug that its first fix missed. It is not simulated, and a test checks that `bugs.md` mentions it. */
  readonly remains?: { readonly issue: number; readonly releases: string }
}

/**
 * The known bugs that the simulation has. This and `low-severity-bugs.ts` are the only record of which release has
 * which bug. Where releases differ, the engine calls `ReleaseBehavior.has(bug)`.
 */
export const ETCD_BUGS = {
  /** Replaying the WAL ignores a truncation at or before the snapshot, so the truncated entries after it return. */
  'resurrects-truncated-entries': {
    issue: 22442,
    releases: '3.4.0-3.4.45 3.5.0-3.5.37 3.6.0-3.6.18 3.7.0-3.7.5',
    violates: 'leader-completeness',
    story: 'bug-truncated-entries-return',
  },
  /**
   * Members with no waiting client skip a transaction's reads, and with them the check that the read revision still
   * exists.
   */
  'txn-drops-reads': {
    issue: 18667,
    releases: '3.4.0-3.4.45 3.5.0-3.5.37 3.6.0-3.6.18',
    violates: 'state-machine-safety',
    story: 'bug-members-differ',
  },
  /** A retried ReadIndex request reuses its ID, so a late response to the first attempt is accepted. */
  'read-index-reuses-id': {
    issue: 20418,
    releases: '3.4.20-3.4.41 3.5.0-3.5.27 3.6.0-3.6.8',
    violates: 'linearizability',
    story: 'bug-stale-read',
  },
  /**
   * A leader that has removed itself and left one voter serves linearizable reads without asking that voter. The Raft
   * library has the fix in no tagged version, so only 3.5, which has its own copy of the library, is fixed.
   */
  'removed-leader-serves-reads': {
    issue: 22652,
    releases: '3.4.0-3.4.45 3.5.0-3.5.35 3.6.0-3.6.18 3.7.0-3.7.5',
    violates: 'linearizability',
  },
  /** A single voter applies an entry and responds to the client concurrently with writing it to the WAL. */
  'applies-before-save': {
    issue: 14370,
    releases: '3.4.0-3.4.20 3.5.0-3.5.4',
    violates: 'durability-of-acknowledged-writes',
    story: 'bug-lone-write',
  },
  /** On startup, the current revision is taken from the newest db row, even if compaction removed later rows. */
  'forgets-compacted-revision': {
    issue: 17780,
    releases: '3.4.0-3.4.31 3.5.0-3.5.13',
    violates: 'linearizability',
    story: 'bug-revision-goes-back',
  },
  /** The db records an entry's consistent index before it has the entry's rows. */
  'saves-index-before-rows': {
    issue: 13766,
    releases: '3.5.0-3.5.2',
    violates: 'state-machine-safety',
    story: 'bug-index-before-data',
  },
  /**
   * A synced watcher does not track its progress, so it replays events after a received snapshot replaces the store.
   */
  'watches-from-the-start': {
    issue: 15271,
    releases: '3.4.0-3.4.24 3.5.0-3.5.7',
    violates: 'watch-delivery',
    story: 'bug-watch-back-in-time',
  },
  /** A watch on a future revision is reset to the current revision when it is resynced. */
  'watches-too-early': {
    issue: 20221,
    releases: '3.4.0-3.4.37 3.5.0-3.5.21 3.6.0-3.6.1',
    violates: 'watch-delivery',
    story: 'bug-watch-back-in-time',
  },
  /** A stalled leader revokes and renews leases without checking that it is still leader. */
  'stale-leader-revokes-leases': {
    issue: 15247,
    releases: '3.4.0-3.4.30 3.5.0-3.5.12',
    violates: 'lease-ttl',
    story: 'bug-old-leader-revokes',
  },
  /** Compacting at the revision of a delete also removes that delete's tombstone. */
  'compacts-last-tombstone': {
    issue: 18089,
    releases: '3.4.0-3.4.33 3.5.0-3.5.15',
    violates: 'watch-delivery',
    story: 'bug-silent-delete',
    remains: { issue: 19179, releases: '3.4.34-3.4.35 3.5.16-3.5.17' },
  },
  /**
   * An entry that only lists alarms does not advance the consistent index, so a snapshot at that entry has no matching
   * db.
   */
  'leaves-index-behind': {
    issue: 14382,
    releases: '3.5.3-3.5.4',
    violates: 'no-fatal-exit',
    story: 'bug-alarm-breaks-start',
  },
  /** Adding a member requires a connection to every voter, not just to a quorum. */
  'add-needs-all-voters': {
    issue: 21667,
    releases: '3.4.0-3.4.45 3.5.0-3.5.29 3.6.0-3.6.10',
    violates: null,
  },
  /** `--force-new-cluster` discards entries that the db has applied if the WAL does not yet mark them as committed. */
  'force-new-cluster-drops-applied': {
    issue: 14009,
    releases: '3.4.0-3.4.45 3.5.0-3.5.21 3.6.0',
    violates: null,
  },
  /** `--force-new-cluster` does not detect a db that is ahead of its WAL. */
  'force-new-cluster-trusts-db': {
    issue: 22688,
    releases: '3.4.0-3.4.45 3.5.0-3.5.35 3.6.0-3.6.16 3.7.0-3.7.3',
    violates: null,
  },
  /** A connection that has been silent for 5 s is not closed. Only TCP closes it, after minutes. */
  'no-peer-read-timeout': { issue: 23081, releases: '3.5.0-3.5.36 3.6.0-3.6.17 3.7.0-3.7.4', violates: null },
  /** The server cannot read the v2 entries that 3.5 and older use to publish member names and the cluster version. */
  'panics-on-v2-entries': { issue: 22804, releases: '3.7.0-3.7.3', violates: null },
  /** `endpoint status -w fields` prints the term twice, in the header and again among the fields. */
  'prints-term-twice': {
    issue: 22208,
    releases: '3.4.0-3.4.45 3.5.0-3.5.33 3.6.0-3.6.14 3.7.0-3.7.1',
    violates: null,
  },
  /** Defragmentation commits rows without their consistent index, so their entries are applied again after a crash. */
  'defrags-without-index': { issue: 14685, releases: '3.5.0-3.5.5', violates: 'state-machine-safety' },
  /** A torn last WAL record that is longer than the rest of its file is a fatal error, instead of being truncated. */
  'rejects-torn-record': { issue: 15068, releases: '3.5.5-3.5.6', violates: 'no-fatal-exit' },
} as const satisfies Readonly<Record<string, EtcdBug>>

type BugName = keyof typeof ETCD_BUGS
/** The bugs that violate a checked invariant. */
export type ViolatingBugName = {
  [Name in BugName]: (typeof ETCD_BUGS)[Name]['violates'] extends null ? never : Name
}[BugName]

export function bugsInRelease(release: EtcdRelease): ReadonlySet<BugName> {
  const names = Object.keys(ETCD_BUGS) as BugName[]
  return new Set(names.filter((name) => isReleaseInRanges(release, ETCD_BUGS[name].releases)))
}

/** Returns whether a release is in a list of ranges such as `3.4.0-3.4.33 3.5.2`. */
export function isReleaseInRanges(release: EtcdRelease, ranges: string): boolean {
  return ranges.split(' ').some((range) => {
    const [first = '', last = first] = range.split('-') as EtcdRelease[]
    return (
      minorVersionOf(first as EtcdRelease) === minorVersionOf(release) &&
      patchNumberOf(first as EtcdRelease) <= patchNumberOf(release) &&
      patchNumberOf(release) <= patchNumberOf(last as EtcdRelease)
    )
  })
}
