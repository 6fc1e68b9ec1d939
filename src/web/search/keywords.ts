import type { WhyCardRuleId } from '../../model/claims/why-card.ts'
import type { DemoId } from '../../model/steps/demos.ts'

/*
 * Search phrases for results that are not guide pages, separated by commas. The synonym table maps Chinese queries to
 * the same tokens.
 */

const SHOW_ME_KEYWORDS: Readonly<Record<DemoId, string>> = {
  heartbeats: 'heartbeats, heartbeat animation, election timer',
  election: 'election, leader election animation, raft animation',
  'rejected-vote': 'rejected vote, rejected vote animation',
  commit: 'commit, log replication animation',
  'add-member': 'add a member animation',
  'replace-member': 'replace a member animation',
  'catch-up': 'catch up by snapshot',
  'read-the-past': 'read the past',
  compaction: 'compaction animation',
  purge: 'purge animation',
  'crash-recovery': 'crash recovery animation',
  'revision-history': 'revision history, revisions, MVCC animation',
  'wal-rotation': 'WAL rotation, rotation, WAL animation',
  snapshot: 'snapshot, snapshot animation',
}

/** The views that a result can open: demos, pages, the stage's views and the Details panels. */
export const VIEW_KEYWORDS = {
  ...SHOW_ME_KEYWORDS,
  inside: 'inside view, look inside a member, internals, architecture, storage layout',
  inspect:
    'inspect, open a data dir, inspect a db file, inspect a wal file, inspect a backup, etcd-dump-logs',
  compare: 'compare, compare two runs, compare settings, side by side',
  teach: 'teach, assignment, homework, grade students, presentation',
  'log-table':
    'figure 7, start from these logs, table of logs, who can be elected, which servers can become leader, can these logs happen, are these logs possible, which entries are safe, exam question',
  logs: 'logs view, compare raft logs, follower progress, nextIndex and matchIndex',
  disk: 'disk panel, WAL record format, WAL record types, WAL bytes',
  keys: 'keys panel, browse keys, bbolt pages',
  members: 'members panel, member list',
  console: 'console, terminal, try etcdctl commands online, playground, simulator',
} as const

export type SearchViewId = keyof typeof VIEW_KEYWORDS

/** For each why-card rule, the guide page that shows it (null if none does) and its search phrases. */
export const RULE_KEYWORDS: Readonly<
  Record<WhyCardRuleId, readonly [story: string | null, phrases: string]>
> = {
  'one-vote': ['rule-persist-vote', 'one vote per term, vote twice'],
  'pre-vote': ['disruptive-rejoin', 'pre-vote'],
  'up-to-date': ['up-to-date-log', 'election restriction, up-to-date log'],
  'known-leader': ['leader-election', 'vote with a known leader'],
  'old-term': ['two-leaders', 'message with a lower term, request with an old term'],
  'leaders-lease': ['partial-partition', 'leader stickiness, ignored MsgVote, lease is not expired'],
  'majority-wins': ['leader-election', 'Election Safety, candidate votes for itself'],
  'cannot-win': ['split-vote', 'candidate loses the election'],
  'log-matching': ['log-truncation', 'Log Matching, consistency check'],
  'only-conflicts': ['log-truncation', 'late AppendEntries, reordered AppendEntries, shorter AppendEntries'],
  'leaders-log': ['log-truncation', 'conflicting entries, follower has extra entries'],
  commit: ['commit-index', 'commit rule, leader writes to its own disk in parallel'],
  'own-term': ['figure-8', 'commit entries of previous terms'],
  'check-quorum': ['rule-check-quorum', 'CheckQuorum, leader steps down'],
  'later-term': ['two-leaders', 'receive a higher term, candidate reverts to follower'],
  'fsync-first': ['rule-fsync-before-answer', 'fsync before responding'],
  'no-answer': ['retry', 'unknown outcome, exactly once, duplicate request'],
  'an-error': ['write-timeout', 'write applied despite an error'],
  'leader-appends': ['proposal-forwarding', 'writes go through the leader'],
  'read-index': ['linearizable-reads', 'ReadIndex, cost of a linearizable read'],
  lease: ['lease-keepalive', 'lease expiry, lease revocation'],
  'leases-refreshed': ['lease-failover', 'lease outlives its TTL'],
  compaction: ['lesson-compaction', 'compaction keeps the latest value'],
  defragmentation: ['defragmentation', 'defragment one member at a time'],
  quota: ['space-quota', 'disarm the alarm'],
  'through-the-log': ['replace-member', 'when a membership change takes effect'],
  learner: ['learner', 'learner and quorum'],
  removed: ['replace-member', 'removed member rejoins, reuse a member ID, remove the leader'],
  'strict-check': ['rule-strict-reconfig-check', 'strict reconfiguration check'],
  'ready-learner': ['learner', 'promote a learner'],
  'valid-change': [null, 'invalid membership change, peer URL exists'],
  joint: ['joint-consensus', 'joint consensus'],
  handover: ['leadership-transfer', 'leadership transfer times out'],
  'transfer-campaign': ['leadership-transfer', 'TimeoutNow'],
  probe: ['log-truncation', 'probe state, decrement nextIndex, fast backtracking'],
  replicate: ['write-path', 'pipelining, in-flight messages, flow control'],
  snapshot: ['snapshot-transfer', 'InstallSnapshot'],
  'snapshot-replaces-log': ['snapshot-transfer', 'follower installs a snapshot'],
  'append-only': ['lesson-crash-recovery', 'WAL is append-only, duplicate index in the WAL'],
  'segment-name': ['wal-rotation', 'WAL segment size, 64 MB'],
  purge: ['wal-rotation', 'purge WAL files, --max-wals'],
  'backend-batch': ['lesson-crash-recovery', 'backend commit, --backend-batch-interval, consistent index'],
  recovery: ['lesson-crash-recovery', 'replay the WAL on restart, rebuild the key index'],
  revisions: ['lesson-revisions', 'values are never overwritten'],
  'page-split': ['key-index-and-btree', 'bbolt page split, copy-on-write'],
  watch: ['watch-compacted', 'watch guarantees, order of watch events'],
  'acked-entries-kept': ['stale-data-dir', 'lost data dir'],
  'empty-dir': ['stale-data-dir', 'restart with an empty data dir'],
  'no-room': [null, 'disk full, no space left on device'],
  'only-copy': [null, 'db file is missing, deleted the db file'],
  'hard-state': [null, 'HardState, commit index is out of range'],
  'torn-end': ['lesson-crash-recovery', 'torn write, crc mismatch, corrupt WAL, repair the WAL'],
}
