/** Texts of the static gallery page, and of the links to it. */
export const texts = {
  link: 'Embed a figure in your own page',
  linkAbout: 'Browse the gallery, and copy a snippet for HTML, Hugo or MDX.',
  title: 'Gallery of figures',
  intro:
    'Every figure is a live etcd cluster for your documentation, blog or course. Try one, then copy its snippet.',
  contents: 'Contents',
  format: 'Format',
  htmlSetup:
    'Serve the etcdscope site at /etcdscope/, or adjust the script’s path. One script tag per page is enough.',
  hugoSetup: 'Add the etcdscope package to your site as a theme or module. The shortcode loads the script.',
  mdxSetup:
    'Serve the etcdscope site at /etcdscope/, and load /etcdscope/etcd-scope.js in your site’s config.',
  demos: 'Demos',
  playgrounds: 'Playgrounds',
  cluster: 'A cluster to write to, crash and grow',
  logs: 'Raft logs that fall behind and catch up',
  wal: 'A write-ahead log that fills and rotates',
  revisions: 'Revisions to write, delete and compact',
  inside: 'Inside a member: Raft log, WAL, key index and db',
  play: 'Try it',
  close: 'Close',
  copy: 'Copy',
  copied: 'Copied',
  notCopied: 'Copy the selected code',

  // The captions of the demos' posters.
  'about-heartbeats': 'Watch the leader’s heartbeats reset each follower’s election timer.',
  'about-election': 'Watch a follower time out, request votes and become the leader.',
  'about-rejected-vote': 'Watch a candidate with a stale log get rejected.',
  'about-commit': 'Watch a write get replicated, committed and applied.',
  'about-add-member': 'Watch a new member join, and the quorum grow.',
  'about-replace-member': 'Watch a dead member being removed, and a new one added.',
  'about-catch-up': 'Watch the leader send its db to a member that is too far behind.',
  'about-read-the-past': 'Watch a read find the value that a key had at an earlier revision.',
  'about-compaction': 'Watch compaction delete old revisions and keep the current values.',
  'about-purge': 'Watch old WAL segments being deleted after a snapshot.',
  'about-crash-recovery': 'Watch a member replay its WAL after a crash.',
  'about-revision-history': 'Watch each write to a key add a revision.',
  'about-wal-rotation': 'Watch a WAL segment fill up and the next one begin.',
  'about-snapshot': 'Watch a member take a snapshot.',
} as const
