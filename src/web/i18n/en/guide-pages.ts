/** Texts for the static guide pages, which can be indexed, printed and shared without running the simulation. */
export const texts = {
  home: 'etcdscope, a complete etcd cluster in a browser tab',
  open: 'Open it in etcdscope',
  /** Link to the guide on the page for browsers without JavaScript. */
  noscriptLink: 'Questions and answers',
  start: 'Play it here',
  /** The caption under the poster of an embedded playground. */
  playground: (p: { view: 'cluster' | 'logs' | 'wal' | 'revisions' | 'inside' }) =>
    ({
      cluster: 'A running etcd cluster. Write a key, crash a member or add one.',
      logs: 'The Raft logs of an etcd cluster. Crash a member, write keys and watch its log fall behind.',
      wal: 'The write-ahead log of an etcd member. Write keys until it starts a new segment.',
      revisions: 'The revision history of an etcd member. Every write adds a revision.',
      inside: 'Inside an etcd member. Follow a write from the Raft log to the db.',
    })[p.view],
  script: 'View the source',
  scriptHint: 'This Markdown page is the complete source. Edit it and paste it into etcdscope to play it.',
  playAnswer: 'See it happen',
  answerScript: 'Lab script',
  right: 'Correct.',
  wrong: 'Incorrect.',
  next: 'Related questions',
  contents: 'Contents',
  all: 'All questions',
  index: 'How etcd works: questions with interactive answers',
  indexDescription:
    'Each answer is an etcd cluster that runs in your browser, on a simulated clock, network and disks. Break it, rewind it, ask it why.',
} as const
