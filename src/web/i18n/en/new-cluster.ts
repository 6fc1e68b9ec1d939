export const newClusterTexts = {
  open: 'New cluster…',
  title: 'New cluster',
  members: 'Members',
  membersOf: (p: { n: number; spare: number }) =>
    p.spare === 0 ? `${p.n}: none may fail` : `${p.n}: any ${p.spare === 1 ? 'one' : p.spare} may fail`,
  release: 'Release of etcd',
  workload: 'Writes a second',
  workloadHint: 'Sent by a client named app. With 0, only you write.',
  heartbeatMs: 'Heartbeat every',
  heartbeatMsHint: 'The leader’s regular sign of life.',
  electionMs: 'Election time-out',
  electionMsHint: 'Whoever hears no leader for this long, or up to twice as long, wants to lead.',
  snapshotCount: 'Snapshot after',
  snapshotCountHint: 'Then the oldest entries of the log can go.',
  walSegmentBytes: 'Size of a log file',
  walSegmentBytesHint: 'When it is full, the next one begins.',
  seed: 'Seed',
  seedHint: 'Decides all that is left to chance. The same seed gives the same run.',
  ms: 'ms',
  entries: 'entries',
  bytes: 'bytes',
  notWhole: (p: { field: string; least: number; most: number }) =>
    `${p.field}: a whole number from ${p.least} to ${p.most}.`,
  tooShort: (p: { least: number }) =>
    `The election time-out must be at least five heartbeats long: ${p.least} ms or more.`,
  start: 'Start',
  cancel: 'Cancel',
} as const
