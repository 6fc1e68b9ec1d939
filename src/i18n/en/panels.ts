import { pluralize } from './phrases.ts'

export const consolePanel = {
  transcript: 'Commands and their output',
  empty:
    'A terminal connected to the cluster. Type etcdctl commands, with or without the word etcdctl. Without --endpoints, a command goes to the first running member, whose name appears next to it. Endpoints lists each member’s address.',
  emptyKeys: 'Tab completes, ↑ recalls earlier commands, Ctrl-C interrupts, Esc goes back.',
  emptyAlso: (p: { name: string; others: string }) =>
    `These work, too: crash ${p.name}, restart ${p.name}, ${p.others && `partition ${p.name} | ${p.others}, heal, `}wait 2s.`,
  tryThis: 'Try:',
  prompt: 'Command line',
  promptInput: 'Command input',
  placeholder: 'put key value',
  placeholderInput: 'a line of input; Ctrl-D ends it',
  placeholderHeld: 'the rest of the command',
  held: 'Nothing has run yet. Finish the command, or discard it with Ctrl-C.',
  placeholderWaits: 'runs after the command above finishes',
  run: 'Run',
  complete: 'Complete',
  earlier: 'Previous command',
  endpoints: 'Endpoints',
  writeEndpoint: (p: { member: string; address: string }) =>
    `${p.member} listens on ${p.address}: insert it into the command`,
  clear: 'Clear',
  showAll: (p: { n: number }) => `Show ${p.n} earlier`,
  stop: 'Ctrl-C',
  stopLine: (p: { line: string }) => `Ctrl-C: interrupt ${p.line}`,
  behind: 'Run in background (&)',
  endInput: 'End input (Ctrl-D)',
  copy: 'Copy',
  copyLine: (p: { line: string }) => `Copy ${p.line} and its output`,
  copied: 'Copied',
  notCopied: 'This page cannot access the clipboard.',
  asked: (p: { name: string }) => `via ${p.name}`,
  exit: (p: { code: number }) => `exit ${p.code}`,
  waits: (p: { time: string }) => `waiting, ${p.time}`,
  listens: (p: { time: string }) => `watching, ${p.time}`,
  reads: (p: { time: string }) => `reading input, ${p.time}`,
  queues: 'waiting for the command above',
  since: (p: { at: string }) => `since ${p.at} (virtual time)`,
  typedAt: (p: { at: string }) => `typed at ${p.at}`,
  choose: (p: { line: string }) => `${p.line}: trace it through the cluster`,
  errors: 'standard error',
  choices: 'Completions',
  noCompletion: 'Nothing to complete.',
  lifecycle: (p: { line: string }) => `Trace of ${p.line}`,
  noLife: 'No events for this command yet.',
  sent: (p: { at: string; other: string }) => `${p.at} → ${p.other}`,
  lost: (p: { at: string; other: string }) => `lost: ${p.at} → ${p.other}`,
  taken: (p: { at: string }) => `${p.at} receives it`,
  forwarded: (p: { at: string; other: string }) => `${p.at} → leader ${p.other}`,
  appended: (p: { at: string; index: number }) => `${p.at} appends entry ${p.index}`,
  stored: (p: { at: string }) => `${p.at}: WAL synced`,
  committed: (p: { index: number }) => `quorum: ${p.index} committed`,
  applied: (p: { at: string }) => `${p.at} applies`,
  readAsked: (p: { at: string }) => `${p.at} requests a read index`,
  readConfirmed: (p: { at: string }) => `read index confirmed to ${p.at}`,
  answered: (p: { at: string; other: string }) => `${p.at} → ${p.other}`,
  heard: (p: { at: string }) => `${p.at} receives an event`,
  done: (p: { at: string }) => `${p.at} gets the response`,
  failed: (p: { at: string }) => `${p.at} gets an error`,
  unknown: 'timeout: outcome unknown',
  newCluster: (p: { setting: string }) =>
    `Started a new cluster with ${p.setting}. Use the browser’s Back button to return to the old one.`,
}

interface Point {
  readonly index: number
  readonly term: number
}

const entries = (n: number): string => pluralize(n, 'entry', 'entries')

export const serverLog = {
  serverLogs: 'Server logs',
  logOf: (p: { name: string }) => `Server log of ${p.name}`,
  whose: 'of',
  allMembers: 'all members',
  namesForIds: 'names instead of IDs',
  noLines: 'Nothing has been logged yet.',
}

export const diskPanel = {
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
  fileActions: 'File actions',
  flip: 'Flip a byte',
  flipOf: (p: { index: number }) => `Flip a byte of entry ${p.index}`,
  flipHint: 'Select a record first. One of its bytes will be corrupted.',
  othersRun:
    'The other members still have data written after the backup. Stop and restore each of them too, or the members will hold different data.',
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
  leftOut: (p: { members: string }) => `Left out, for lack of a data dir: ${p.members}.`,
  closeCommand: 'Close',
}

export const walRecords = {
  entry: (p: { index: number; term: number }) => `Entry ${p.index}, term ${p.term}`,
  state: (p: { term: number; vote: string; commit: number }) =>
    `Hard state: term ${p.term}, vote ${p.vote}, commit ${p.commit}`,
  snapshot: (p: { index: number; term: number }) => `Snapshot at ${p.index}, term ${p.term}`,
  metadata: 'Metadata: member and cluster',
  crc: (p: { crc: string }) => `CRC of the previous segment: ${p.crc}`,
  unknown: 'Unreadable record',
  damaged: 'corrupt',
  buffered: 'not yet fsynced',
  durable: 'durable',
  committed: 'durable, committed',
  applied: 'committed and applied',
  overwritten: 'replaced by a later record',
  position: (p: { offset: number; bytes: number }) => `@${p.offset} · ${p.bytes} B`,
  nobody: 'none',
  previous: 'Previous record',
  next: 'Next record',
  hex: 'Bytes',
  fields: 'Fields',
  frame: (p: { record: number; pad: number }) =>
    p.pad === 0
      ? `${p.record} B, no padding: it ends on a multiple of 8`
      : `${p.record} B, ${p.pad} B of padding to a multiple of 8`,
  padBits: (p: { top: string }) => `The top byte ${p.top} is 0x80 plus the padding`,
  padNone: 'The top byte is 0',
  chainHolds: (p: { before: string; crc: string }) => `${p.before} → ${p.crc}, the chain is valid`,
  chainBreaks: (p: { before: string; crc: string }) => `the stored ${p.crc} does not follow from ${p.before}`,
  moreBytes: (p: { n: number }) => `… and ${p.n} more bytes`,
}
