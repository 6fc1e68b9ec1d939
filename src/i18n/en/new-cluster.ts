export const texts = {
  title: 'New cluster',
  members: 'Members',
  membersOf: (p: { n: number; spare: number }) =>
    p.spare === 0 ? `${p.n}: none can fail` : `${p.n}: any ${p.spare === 1 ? 'one' : p.spare} can fail`,
  release: 'etcd release',
  paper: 'As in the paper',
  paperHint: 'No pre-vote, CheckQuorum or no-op. The first write is entry 1.',
  paperLink: 'How etcd differs',
  oneEntry: 'One entry per append',
  workload: 'Writes per second',
  workloadHint: 'Sent by a client named app. At 0, you are the only writer.',
  heartbeatMs: 'Heartbeat interval',
  heartbeatMsHint: 'How often the leader tells its followers that it is alive.',
  electionMs: 'Election timeout',
  electionMsHint:
    'A follower that hears no leader for this long (randomized, up to double) starts an election.',
  snapshotCount: 'Snapshot after',
  snapshotCountHint: 'After a snapshot, the oldest log entries can be discarded.',
  walSegmentBytes: 'WAL segment size',
  walSegmentBytesHint: 'When a segment is full, a new one starts.',
  seed: 'Seed',
  seedHint: 'Determines all random choices. The same seed gives the same run.',
  ms: 'ms',
  entries: 'entries',
  bytes: 'bytes',
  notWhole: (p: { field: string; least: number; most: number }) =>
    `${p.field}: enter an integer from ${p.least} to ${p.most}.`,
  tooShort: (p: { least: number }) =>
    `The election timeout must be at least five heartbeat intervals: ${p.least} ms or more.`,
  start: 'Start',
  cancel: 'Cancel',
} as const
