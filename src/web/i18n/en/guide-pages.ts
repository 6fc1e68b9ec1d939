/** Texts for the static guide pages, which can be indexed, printed and shared without running the simulation. */
export const staticGuideTexts = {
  home: 'etcdscope, a whole etcd cluster in a browser tab',
  open: 'Open it in etcdscope',
  other: '中文',
  start: 'Play it here',
  picture: (p: { said: string }) => `The cluster: ${p.said}`,
  script: 'How it was made',
  scriptHint: 'This Markdown page is all there is to it. Change it, and paste it onto etcdscope: it plays.',
  right: 'Right.',
  wrong: 'Not right.',
  searched: 'Also asked as',
  next: 'What else people ask',
  all: 'All questions',
  index: 'How etcd works: questions and answers that run',
  indexSays:
    'Each answer is an etcd cluster that runs in your browser, on a simulated clock, network and disks. Break it, rewind it, ask it why.',
} as const
