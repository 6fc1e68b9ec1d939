import type { EtcdBug } from './bugs.ts'

/**
 * The rest of the bug table in `bugs.ts`: bugs that violate no checked invariant. Only the engine needs
 * them.
 */
export const LOW_SEVERITY_BUGS = {
  /** If defragmentation cannot create its new file, the server is left without a db. */
  'panics-after-failed-defrag': { issue: 18842, releases: '3.4.0-3.4.34 3.5.0-3.5.16', violates: null },
  /** A watch with a negative start revision is accepted. */
  'watches-negative-revision': {
    issue: 20707,
    releases: '3.4.0-3.4.37 3.5.0-3.5.23 3.6.0-3.6.5',
    violates: null,
  },
  /** A stalled leader holds a keep-alive for a ReadIndex round, even if its Raft node already follows another leader. */
  'stale-leader-waits-for-read': {
    issue: 23101,
    releases: '3.4.31-3.4.45 3.5.13-3.5.36 3.6.0-3.6.17 3.7.0-3.7.4',
    violates: null,
  },
  /** A watch progress request reports the store's current revision even if the watchers are behind. */
  'progress-overtakes': { issue: 15220, releases: '3.4.0-3.4.24 3.5.0-3.5.7', violates: null },
  /** A watch on all keys from a given key onward is authorized as a watch on that key alone. */
  'watches-beyond-key': {
    issue: null,
    releases: '3.4.0-3.4.45 3.5.0-3.5.32 3.6.0-3.6.13 3.7.0',
    violates: null,
  },
  /** For a put inside a transaction, only the key is authorized, not its lease or the previous value it requests. */
  'txn-put-skips-auth': { issue: 21681, releases: '3.4.0-3.4.43 3.5.0-3.5.29 3.6.0-3.6.10', violates: null },
  /** Nested transactions skip permission checks. */
  'nested-txn-skips-auth': { issue: null, releases: '3.4.0-3.4.41 3.5.0-3.5.27 3.6.0-3.6.8', violates: null },
  /** Lease, member, alarm and compaction RPCs skip authentication. */
  'missing-auth-checks': { issue: null, releases: '3.4.0-3.4.41 3.5.0-3.5.27 3.6.0-3.6.8', violates: null },
  /** Listing members and alarms requires the root role. */
  'list-requires-root': { issue: 21549, releases: '3.4.42 3.5.28 3.6.9', violates: null },
  /** The Status RPC requires the root role. */
  'status-requires-root': {
    issue: 21811,
    releases: '3.4.42-3.4.45 3.5.28-3.5.31 3.6.0-3.6.11',
    violates: null,
  },
  /** The keys attached to a lease are revealed to users who may not read them. */
  'leaks-lease-keys': { issue: 15814, releases: '3.4.0-3.4.25 3.5.0-3.5.8', violates: null },
  /** A permission is accepted for a range whose end precedes its start. */
  'grants-empty-ranges': { issue: 15619, releases: '3.4.0-3.4.24 3.5.0-3.5.7', violates: null },
  /** A follower forwards a learner promotion to the leader without the caller's credentials. */
  'promote-drops-credentials': {
    issue: 20874,
    releases: '3.4.0-3.4.45 3.5.0-3.5.27 3.6.0-3.6.5',
    violates: null,
  },
  /** When over quota, a transaction is rejected even if it contains no puts. */
  'quota-stops-any-txn': { issue: 14254, releases: '3.4.0-3.4.19 3.5.0-3.5.6', violates: null },
  /** Puts in nested transactions are not counted against the quota. */
  'quota-skips-inner-txn': {
    issue: 22139,
    releases: '3.4.0-3.4.45 3.5.0-3.5.32 3.6.0-3.6.13 3.7.0',
    violates: null,
  },
  /** Updating a learner's peer URL lists it as a voter, although Raft still treats it as a learner. */
  'update-forgets-learner': {
    issue: 21737,
    releases: '3.4.0-3.4.45 3.5.0-3.5.30 3.6.0-3.6.11',
    violates: null,
  },
  /** Promoting a member that the leader does not know is proposed anyway, and rejected on apply. */
  'promotes-unknown-member': { issue: 15095, releases: '3.4.0-3.4.23 3.5.0-3.5.6', violates: null },
  /** A learner rejects snapshot (backup) requests. */
  'learner-keeps-db': { issue: 16990, releases: '3.4.0-3.4.27', violates: null },
  /** `--force-new-cluster` does not remove the learners in its snapshot. */
  'force-new-cluster-keeps-learners': {
    issue: 20896,
    releases: '3.4.0-3.4.45 3.5.0-3.5.24 3.6.0-3.6.5',
    violates: null,
  },
  /** The db still records a promoted member as a learner. */
  'forgets-promotion': { issue: 19557, releases: '3.5.1-3.5.19', violates: null },
  /** Stale members that exist only in the db are never removed from it. */
  'keeps-old-members': { issue: 20967, releases: '3.4.0-3.4.45 3.5.0-3.5.25', violates: null },
  /** `etcdctl txn` panics on a lease comparison. */
  'panics-at-lease': {
    issue: 21422,
    releases: '3.4.0-3.4.45 3.5.0-3.5.37 3.6.0-3.6.15 3.7.0-3.7.5',
    violates: null,
  },
  /** etcdctl panics when printing a member promotion in any format other than `simple`. */
  'panics-at-promotion': { issue: 19602, releases: '3.4.0-3.4.45 3.5.0-3.5.19', violates: null },
  /** etcdctl truncates a single-quoted argument at the argument count instead of at its closing quote. */
  'cuts-single-quotes': { issue: 21402, releases: '3.4.0-3.4.45 3.5.0-3.5.27 3.6.0-3.6.8', violates: null },
  /** With `--cluster`, etcdctl lists the members without sending credentials. */
  'member-list-drops-credentials': {
    issue: 21530,
    releases: '3.4.0-3.4.42 3.5.0-3.5.28 3.6.0-3.6.9',
    violates: null,
  },
} as const satisfies Readonly<Record<string, EtcdBug & { readonly violates: null }>>
