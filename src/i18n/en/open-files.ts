export const texts = {
  title: 'Open real files',
  intro:
    'Start the cluster from the files of a real etcd: data directories, a snapshot, or a .tar, .tar.gz or .zip of them. You can also drop them on the page.',
  privacy: 'The files stay in this tab. They are not uploaded, stored or put in a link.',
  chooseFolder: 'Choose a folder',
  chooseFiles: 'Choose files',
  cancel: 'Cancel',
  reading: 'Reading the files…',

  started: (p: { release: string }) => `The cluster starts from your files, on etcd ${p.release}.`,
  restored: (p: { release: string }) =>
    `Your snapshot is restored into a cluster of one, on etcd ${p.release}.`,
  alone: (p: { member: string }) =>
    `Too few members have files to form a majority, so ${p.member} starts alone, with --force-new-cluster.`,
  exited: (p: { member: string; release: string; message: string }) =>
    `${p.member} exits on these files, as etcd ${p.release} would: ${p.message}`,

  'not-etcd': 'This is not an etcd data directory or snapshot, or an archive of one.',
  'no-wal': 'These files have no WAL: open a whole data directory, or a db file by itself.',
  'too-large':
    'These files are too large to simulate: the limit is 128 MB, or 12 MB when compressed, not counting WAL padding.',
  'too-many-files': 'There are too many files here: open only the data directories.',
  'too-many-members': 'This cluster has more than 9 members, which is the most that can be simulated.',
  'unsupported-archive':
    'Only .tar, .tar.gz and .zip archives can be read: unpack this one and open its contents.',
  'bad-archive': 'This archive is damaged or truncated, or does not contain etcd’s files.',
  'bad-snapshot': 'This snapshot is damaged or truncated, so it cannot be restored.',
  'several-snapshots': 'There are several snapshots here: open one of them.',
  'mixed-clusters': 'These data directories belong to different clusters: open those of one cluster.',
  'duplicate-member': 'Two of these data directories belong to the same member: open one of them.',
  unreadable: 'These files cannot be read.',
} as const
