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
} as const
