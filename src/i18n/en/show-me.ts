import { formatInteger, formatList, pluralize } from './phrases.ts'

export const showMeTexts = {
  title: 'Show me',
  heartbeats: 'Heartbeats',
  election: 'An election',
  'rejected-vote': 'A rejected vote',
  commit: 'A commit',
  'add-member': 'Add a member',
  'replace-member': 'Replace a member',
  'catch-up': 'Catch up by snapshot',
  'revision-history': 'Revision history',
  'read-the-past': 'Read the past',
  compaction: 'Compaction',
  'wal-rotation': 'WAL rotation',
  snapshot: 'A snapshot',
  purge: 'A purge',
  'crash-recovery': 'Crash recovery',
  raft: 'Raft',
  members: 'Members',
  revisions: 'Revisions',
  wal: 'Write-ahead log',
  demo: 'Demo',
  hint: 'elections, commits, the WAL…',
  close: 'Close',
  startOver: 'Start over',
  end: 'End the demo',
  reset: 'Reset to defaults',
  walSegmentBytes: (p: { limit: number }) =>
    `A WAL segment holds ${formatInteger(p.limit)} bytes in this cluster, so filling one takes too many writes to watch.`,
  snapshotCount: (p: { limit: number }) =>
    `This cluster takes a snapshot every ${formatInteger(p.limit)} entries, which is too many writes to watch.`,
  snapshotCatchUpEntries: (p: { limit: number }) =>
    `This cluster keeps ${formatInteger(p.limit)} entries for slow followers, so falling further behind takes too many writes to watch.`,
  maxWals: (p: { limit: number }) =>
    p.limit === 0
      ? 'This cluster never deletes WAL segments, because max-wals is 0.'
      : `With max-wals at ${p.limit}, it takes too many writes until a segment can be deleted.`,
  'member-limit': (p: { max: number }) =>
    `The playground has room for ${p.max} members, so remove one before you add another.`,
  'one-voter': 'This takes at least two voting members, and this cluster has only one.',
  'no-spare-voter': 'This takes at least three voting members, so that a majority remains while one is down.',
  joint: 'The cluster is in a joint configuration, and takes no other membership change until it leaves it.',
  'vote-check-off': 'No vote can be rejected for a stale log, because that rule is turned off in this run.',
  'majority-lost': (p: { members: readonly string[] }) =>
    `${formatList(p.members)} cannot start from ${pluralize(p.members.length, 'its', 'their')} data, and too few members are left to form a majority.`,
  'write-rejected': (p: { text: string }) => `etcd rejects your writes: “${p.text}”.`,
  'not-found': 'This cluster does not get there, even after repairs.',
} as const
