/** Texts for the static pages and the posters. */
export const texts = {
  home: 'etcdscope, a complete etcd cluster in a browser tab',
  open: 'Open the playground',
  /** Link to the article on the page for browsers without JavaScript. */
  noscriptLink: 'How etcd works',
  /** The caption under the poster of an embedded playground. */
  playground: (p: { view: 'cluster' | 'logs' | 'wal' | 'revisions' | 'inside' }) =>
    ({
      cluster: 'A running etcd cluster. Write a key, crash a member or add one.',
      logs: 'The Raft logs of an etcd cluster. Crash a member, write keys and watch its log fall behind.',
      wal: 'The write-ahead log of an etcd member. Write keys until it starts a new segment.',
      revisions: 'The revision history of an etcd member. Every write adds a revision.',
      inside: 'Inside an etcd member. Follow a write from the Raft log to the db.',
    })[p.view],
  playAnswer: 'See it happen',
  answerScript: 'Lab script',
  contents: 'Contents',
  learn: 'Learn',
} as const
