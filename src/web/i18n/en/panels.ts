export const panelTexts = {
  panels: 'Panels',
  subject: 'Story',
  log: 'Log',
  disk: 'Disk',
  keys: 'Keys',
  members: 'Members',
  console: 'Console',
  metrics: 'Metrics',
  covered: 'Hidden, because it would reveal the answer.',

  leader: 'leader',
  follower: 'follower',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  learner: 'learner',
  down: 'down',
  paused: 'paused',

  commit: 'commit',
  heldBy: 'on disk',
  heldByHint: (p: { quorum: number }) =>
    `Members that have the entry on disk; the notch is the quorum of ${p.quorum}`,
  heldOf: (p: { held: number; voters: number; quorum: number }) =>
    `on ${p.held} of ${p.voters} disks, quorum ${p.quorum}`,
  boot: (p: { n: number }) => `boot · ${p.n}`,
  bootOpen: (p: { n: number }) => `Show the first ${p.n} entries: members, no-op, attributes, version`,
  bootClose: 'Collapse the first entries',
  compacted: 'not in log',
  newest: 'Newest',

  progressTitle: (p: { leader: string }) => `${p.leader}’s matchIndex and nextIndex`,
  match: 'match',
  next: 'next',
  itself: 'itself',
  stateProbe: 'probe',
  stateReplicate: 'replicate',
  stateSnapshot: 'snapshot',
  progressPaused: 'paused',
  inflight: (p: { n: number; most: number }) => `${p.n} of ${p.most} in flight`,
  progressWhy: (p: { peer: string; match: number; next: number; state: string }) =>
    `${p.peer}: match ${p.match}, next ${p.next}, ${p.state}. Why?`,
  idle: 'idle',
  progressOf: (p: { leader: string }) => `Follower progress, as ${p.leader} sees it`,

  buffered: 'buffered',
  durable: 'durable',
  committed: 'committed',
  applied: 'applied',
  hueIsTerm: 'color and number: term',
  cell: (p: { member: string; index: number; term: number; label: string; state: string }) =>
    `${p.member}, entry ${p.index}, term ${p.term}, ${p.label}, ${p.state}`,
  votersHold: (p: { acked: number; stored: number; quorum: number }) =>
    `${p.acked} counted, ${p.stored} stored and not counted, quorum ${p.quorum}`,

  empty: 'The logs are still empty. The first entries will define the membership.',
  emptyAction: 'Play',
  loading: 'The cluster is starting.',
} as const
