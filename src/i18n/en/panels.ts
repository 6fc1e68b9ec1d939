export const panelTexts = {
  panels: 'Panels',
  subject: 'Story',
  disk: 'Disk',
  keys: 'Keys',
  members: 'Members',
  console: 'Console',
  covered: 'Hidden, because it would reveal the answer.',
  'closeUp wal': 'WAL',
  'closeUp revisions': 'Revisions',
  'closeUp db': 'db',
  'showCloseUp wal': 'Show the WAL on the stage',
  'showCloseUp revisions': 'Show the revisions on the stage',
  'showCloseUp db': 'Show the db on the stage',

  leader: 'leader',
  follower: 'follower',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  learner: 'learner',
  down: 'down',
  paused: 'paused',

  votersHold: (p: { acked: number; stored: number; quorum: number }) =>
    `${p.acked} counted, ${p.stored} stored and not counted, quorum ${p.quorum}`,

  loading: 'The cluster is starting.',
} as const
