import { pluralize } from './phrases.ts'

interface Point {
  readonly index: number
  readonly term: number
}

const files = (n: number): string => pluralize(n, '1 older segment', `${n} older segments`)
const entries = (n: number): string => pluralize(n, 'entry', 'entries')

export const disk = {
  member: 'Disk to show',
  tree: (p: { dir: string }) => `Files of ${p.dir}`,
  file: (p: { name: string; bytes: string; why: string }) => `${p.name}, ${p.bytes}, ${p.why}`,
  bytes: (p: { bytes: string }) => `${p.bytes} B`,
  bytesOf: (p: { bytes: string; size: string }) => `${p.bytes} of ${p.size} B`,
  hexNames: 'names in hexadecimal',
  fromEntry: (p: { index: number }) => `from entry ${p.index}`,
  older: (p: { n: number }) => `${files(p.n)}: show more`,
  none: 'Nothing is on this disk yet.',
  noneAction: 'Play',
  // Reasons why etcd keeps a file
  tail: 'being written',
  needed: 'needed: holds the log from the start',
  neededSince: (p: { since: number }) => `needed: holds the log after snapshot ${p.since}`,
  releasedGoes: (p: { at: string }) => `released: the purge at ${p.at} deletes it`,
  releasedGoesSoon: 'released: the next purge deletes it',
  releasedStays: (p: { most: number }) => `released, kept by max-wals ${p.most}`,
  releasedAll: 'released, kept: max-wals is off',
  read: 'the next start reads it',
  unread: 'the next start does not read it',
  ready: (p: { seq: string }) => `preallocated: becomes segment ${p.seq}`,
  snapshotNewest: (p: Point) => `newest snapshot: entry ${p.index}, term ${p.term}`,
  snapshotStays: (p: Point & { most: number }) =>
    `older snapshot: entry ${p.index}, kept by max-snapshots ${p.most}`,
  snapshotAll: (p: Point) => `older snapshot: entry ${p.index}, kept: max-snapshots is off`,
  snapshotGoes: (p: Point & { at: string }) =>
    `older snapshot: entry ${p.index}, the purge at ${p.at} deletes it`,
  snapshotGoesSoon: (p: Point) => `older snapshot: entry ${p.index}, the next purge deletes it`,
  saving: (p: Point) => `snapshot at entry ${p.index}, being written`,
  db: 'the key space (bbolt)',
  received: (p: { index: number }) => `the leader’s key space at entry ${p.index}, until it is applied`,
  broken: 'backup from before the repair',
  other: 'nothing reads it',
  // WAL strips
  wal: 'Write-ahead log',
  segment: (p: { seq: number }) => `segment ${p.seq}`,
  released: 'released',
  follows: (p: { crc: string }) => `the chain continues from ${p.crc}`,
  begins: (p: { crc: string }) => `begins at CRC ${p.crc}`,
  unsynced: (p: { bytes: string }) => `${p.bytes} B awaiting fsync`,
  brokenAt: (p: { offset: number; message: string }) => `reading ends at byte ${p.offset}: ${p.message}`,
  pick: 'Select a record to see its bytes.',
  // Steps of a WAL cut
  cut: 'cut',
  cutDone: 'The last segment cut, step by step',
  cutNow: 'A segment cut is in progress: one fsync here represents etcd’s three',
  // File detail cards
  snapTitle: (p: Point) => `Snapshot at entry ${p.index}, term ${p.term}`,
  snapCrc: (p: { crc: string }) => `${p.crc}, valid`,
  snapRefused: (p: { crc: string; error: string }) => `${p.crc}: ${p.error}`,
  snapRefusedTitle: 'Unreadable snapshot',
  snapVoters: 'voters',
  snapLearners: 'learners',
  snapData: 'members, as v2 JSON',
  snapHead: 'first bytes',
  dbTitle: 'The key space, a bbolt file',
  dbRefused: (p: { error: string }) => `bbolt would not open it: ${p.error}`,
  dbPages: (p: { high: number; used: number; free: number; size: number }) =>
    `${p.high} of ${p.size} B: ${p.used} used, ${p.free} free`,
  dbIndex: (p: { index: number; applied: number }) =>
    p.applied > p.index
      ? `${p.index}; ${p.applied - p.index} applied ${entries(p.applied - p.index)} not yet written to the file`
      : `${p.index}, up to date`,
  dbIndexDown: (p: { index: number }) => `${p.index}`,
  dbBuckets: 'rows by bucket',
  size: 'size',
  // Settings
  dials: 'Disk settings',
  fsync: 'fsync',
  segmentBytes: 'segment size',
  snapshotCount: 'snapshot-count',
  maxWals: 'max-wals',
  off: 'off',
  ms: (p: { ms: string }) => `${p.ms} ms`,
  otherRun: 'Replays the same run with this setting, up to this moment.',
  thisMember: (p: { member: string }) => `Applies to ${p.member}’s disk, starting with its next fsync.`,
  // Fault buttons
  faults: 'Faults',
  crash: 'Crash',
  restart: 'Restart',
  stop: 'Stop cleanly',
  tear: 'Torn write',
  tears: 'The next write will be torn',
  flip: 'Flip a byte',
  flipOf: (p: { index: number }) => `Flip a byte of entry ${p.index}`,
  flipHint: 'Select a record first. One of its bytes will be corrupted.',
  full: 'Disk full',
  othersRun:
    'The other members still have data written after the backup. Stop and restore each of them too, or the members will hold different data.',
  notFull: 'Free space',
  lies: 'Let fsync lie',
  honest: 'Honest fsync',
  slow: 'Slow disk',
  notSlow: 'Normal disk',
  wipe: 'Wipe data dir',
  copy: 'Keep a copy',
  putBack: (p: { copy: string }) => `Restore copy ${p.copy}`,
  saveBackup: 'Save a backup',
  savedBackup: (p: { file: string }) => `The cluster’s keys are saved in ${p.file}.`,
  restoreBackup: 'Restore from a backup',
  noBackup: 'Save a backup first.',
  onlyDown: 'Only while the member is down.',
  died: (p: { member: string }) => `${p.member} exited with this error:`,
  why: 'why?',
  // Power loss preview
  power: 'If it lost power now',
  powerHead: (p: { member: string }) => `If ${p.member} lost power now,`,
  startHead: (p: { member: string }) => `If ${p.member} were started now,`,
  reads: (p: { segments: string; last: Point }) =>
    ` startup would read ${p.segments} and end with entry ${p.last.index} of term ${p.last.term}.`,
  segmentsRead: (p: { first: number; last: number }) =>
    p.first === p.last ? `segment ${p.first}` : `segments ${p.first} to ${p.last}`,
  fromSnapshot: (p: { index: number }) => ` It would start from the snapshot at ${p.index}.`,
  repairs: ' A torn write at the end would be truncated first.',
  fresh: ' it would start as an empty member.',
  dies: ' startup would fail with this error:',
  keepsAll: ' Nothing would be lost.',
  losesState: (p: { records: number }) =>
    pluralize(
      p.records,
      ' One record that only updates the commit index would be lost; no guarantee depends on it.',
      ` ${p.records} records that only update the commit index would be lost; no guarantee depends on them.`,
    ),
  losesEntry: (p: { first: number; last: number }) =>
    p.first === p.last
      ? ` Entry ${p.first} would be lost;`
      : ` Entries ${p.first} to ${p.last} would be lost;`,
  noPromise: (p: { member: string; vouched: number }) =>
    ` ${p.member} has acknowledged entries only up to ${p.vouched}, so nothing acknowledged is lost.`,
  promiseBreaks: (p: { member: string; vouched: number }) =>
    ` but ${p.member} has acknowledged entries up to ${p.vouched}, so acknowledged data would be lost.`,
  promiseBroken: (p: { member: string; vouched: number }) =>
    ` ${p.member} has acknowledged entries up to ${p.vouched}, so acknowledged data would be lost.`,
  committedSafe: (p: { index: number; copies: number; quorum: number }) =>
    ` Entry ${p.index} is committed; voters that still hold it: ${p.copies}, the quorum is ${p.quorum}.`,
  committedLost: (p: { index: number; copies: number; quorum: number }) =>
    ` Entry ${p.index} is committed and would be on ${p.copies} ${pluralize(p.copies, 'disk', 'disks')}, fewer than the quorum of ${p.quorum}: an acknowledged write could be lost.`,
  // WAL replay
  replay: 'Replay',
  replayOpen: 'Show what startup reads',
  replayOpenDid: 'Show what the last startup read',
  replayClose: 'Close',
  replayDid: (p: { time: string; total: number }) =>
    pluralize(p.total, `Read at ${p.time}: 1 record`, `Read at ${p.time}: ${p.total} records`),
  replayWould: (p: { total: number }) =>
    pluralize(
      p.total,
      'The next startup would read 1 record',
      `The next startup would read ${p.total} records`,
    ),
  replayNone: 'It booted on an empty disk: there was nothing to read.',
  step: (p: { n: number; total: number }) => `Record ${p.n} of ${p.total}`,
  first: 'First record',
  back: 'Back',
  forward: 'Next record',
  last: 'Last record',
  playReplay: 'Play',
  pauseReplay: 'Pause',
  columns: 'Record',
  columnEffect: 'Effect',
  columnLast: 'last entry',
  columnTerm: 'term',
  columnVote: 'vote',
  columnCommit: 'commit',
  identity: 'identifies the log’s owner',
  chain: 'continues the CRC chain',
  append: 'is appended',
  replace: (p: { entries: number }) =>
    pluralize(p.entries, 'replaces 1 entry', `replaces ${p.entries} entries`),
  passed: 'is in the snapshot: skipped',
  state: 'sets term, vote, commit',
  snapshotUsed: 'is where replay starts',
  snapshotNamed: 'refers to a snapshot',
  verdictRuns: (p: { last: Point; commit: number }) =>
    `It starts: last entry ${p.last.index} of term ${p.last.term}, committed up to ${p.commit}.`,
  verdictRepaired: ' A torn write was truncated; the old file is kept as .broken.',
  verdictDies: 'It fails with this error:',
  // Data dir download
  download: 'Download data dir',
  downloadOf: (p: { member: string }) => `${p.member} only`,
  downloadAll: 'All members',
  downloaded: (p: { name: string }) => `${p.name}. Unpack it, then run:`,
  copyCommand: 'Copy',
  copied: 'Copied',
  closeCommand: 'Close',
} as const
