import type { Bug } from './bugs.ts'

/** More lines of the table in `bugs.ts`: they break no promise that is watched, and only the engine asks for them, so the page does not load them. */
export const LESSER_BUGS = {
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
} as const satisfies Readonly<Record<string, Bug & { readonly breaks: null }>>
