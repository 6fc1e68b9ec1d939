import { pluralize } from './phrases.ts'

interface Point {
  readonly index: number
  readonly term: number
}

const entries = (n: number): string => pluralize(n, 'entry', 'entries')

export const texts = {
  member: 'Disk to show',
  file: 'File',
  bytes: (p: { bytes: string }) => `${p.bytes} B`,
  bytesOf: (p: { bytes: string; size: string }) => `${p.bytes} of ${p.size} B`,
  none: 'Nothing is on this disk yet.',
  // Reasons why etcd keeps a file
  tail: 'being written',
  needed: 'needed: holds the log from the start',
  neededSince: (p: { since: number }) => `needed: holds the log after snapshot ${p.since}`,
  releasedPurgeAt: (p: { at: string }) => `released: the purge at ${p.at} deletes it`,
  releasedPurgeNext: 'released: the next purge deletes it',
  releasedStays: (p: { most: number }) => `released, kept by max-wals ${p.most}`,
  releasedAll: 'released, kept: max-wals is off',
  read: 'the next start reads it',
  unread: 'the next start does not read it',
  ready: (p: { seq: string }) => `preallocated: becomes segment ${p.seq}`,
  snapshotNewest: (p: Point) => `newest snapshot: entry ${p.index}, term ${p.term}`,
  snapshotStays: (p: Point & { most: number }) =>
    `older snapshot: entry ${p.index}, kept by max-snapshots ${p.most}`,
  snapshotAll: (p: Point) => `older snapshot: entry ${p.index}, kept: max-snapshots is off`,
  snapshotPurgeAt: (p: Point & { at: string }) =>
    `older snapshot: entry ${p.index}, the purge at ${p.at} deletes it`,
  snapshotPurgeNext: (p: Point) => `older snapshot: entry ${p.index}, the next purge deletes it`,
  saving: (p: Point) => `snapshot at entry ${p.index}, being written`,
  db: 'the key space (bbolt)',
  received: (p: { index: number }) => `the leader’s key space at entry ${p.index}, until it is applied`,
  broken: 'backup from before the repair',
  other: 'nothing reads it',
  // WAL records
  wal: 'Write-ahead log',
  segment: (p: { seq: number }) => `segment ${p.seq}`,
  brokenAt: (p: { offset: number; message: string }) => `reading ends at byte ${p.offset}: ${p.message}`,
  record: 'Record',
  pick: (p: { count: number }) => `Select one of ${p.count} records to see its bytes`,
  // File detail cards
  snapTitle: (p: Point) => `Snapshot at entry ${p.index}, term ${p.term}`,
  snapCrc: (p: { crc: string }) => `${p.crc}, valid`,
  snapRejected: (p: { crc: string; error: string }) => `${p.crc}: ${p.error}`,
  snapRejectedTitle: 'Unreadable snapshot',
  snapVoters: 'voters',
  snapLearners: 'learners',
  snapData: 'members, as v2 JSON',
  snapHead: 'first bytes',
  dbTitle: 'The key space, a bbolt file',
  dbRejected: (p: { error: string }) => `bbolt would not open it: ${p.error}`,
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
  settingsTitle: 'Disk settings',
  fsync: 'fsync',
  segmentBytes: 'segment size',
  snapshotCount: 'snapshot-count',
  maxWals: 'max-wals',
  off: 'off',
  ms: (p: { ms: string }) => `${p.ms} ms`,
  needsRestart: 'Applies to all members from now on. Real etcd needs a restart.',
  needsRebuild: 'Applies to all members from now on. Real etcd needs a rebuild.',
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
  // Data dir download
  download: 'Download data dir',
  downloadOf: (p: { member: string }) => `${p.member} only`,
  downloadAll: 'All members',
  downloaded: (p: { name: string }) => `${p.name}. Unpack it, then run:`,
  closeCommand: 'Close',
} as const
