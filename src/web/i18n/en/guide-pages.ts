/** Texts for the static guide pages, which can be indexed, printed and shared without running the simulation. */
export const staticGuideTexts = {
  home: 'etcdscope, a complete etcd cluster in a browser tab',
  open: 'Open it in etcdscope',
  /** Link to the guide on the page for browsers without JavaScript. */
  noscriptLink: 'Questions and answers',
  start: 'Play it here',
  picture: (p: { said: string }) => `The cluster: ${p.said}`,
  script: 'View the source',
  scriptHint: 'This Markdown page is the complete source. Edit it and paste it into etcdscope to play it.',
  right: 'Correct.',
  wrong: 'Incorrect.',
  searched: 'Also asked as',
  next: 'Related questions',
  contents: 'Contents',
  all: 'All questions',
  index: 'How etcd works: questions with interactive answers',
  indexSays:
    'Each answer is an etcd cluster that runs in your browser, on a simulated clock, network and disks. Break it, rewind it, ask it why.',
} as const
