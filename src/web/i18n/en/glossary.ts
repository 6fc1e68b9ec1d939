import type { TermId } from '../../../model/story/terms.ts'

/** A glossary term and its one-sentence definition, which must hold for every run, release and setting. */
export interface GlossaryEntry {
  readonly term: string
  readonly definition: string
  /** Word forms by which the term is recognized in captions. */
  readonly forms: readonly string[]
}

export const glossaryEntries: Readonly<Record<TermId, GlossaryEntry>> = {
  member: {
    term: 'member',
    definition: 'One of the servers that keep the same data; it stays one while it is off.',
    forms: ['member', 'members'],
  },
  leader: {
    term: 'leader',
    definition: 'The member that puts writes in order, for the others to copy.',
    forms: ['leader', 'leaders'],
  },
  follower: {
    term: 'follower',
    definition: 'Copies the leader, and may take over when the leader falls silent.',
    forms: ['follower', 'followers'],
  },
  candidate: {
    term: 'candidate',
    definition: 'A member that wants to lead, and is asking the others for their votes.',
    forms: ['candidate', 'candidates'],
  },
  vote: {
    term: 'vote',
    definition: 'A member’s yes to a candidate, to be given once in each election, so that two cannot win.',
    forms: ['vote', 'votes'],
  },
  heartbeat: {
    term: 'heartbeat',
    definition: 'The leader’s regular sign of life, so that nobody elects another.',
    forms: ['heartbeat', 'heartbeats'],
  },
  'election-timeout': {
    term: 'election timeout',
    definition: 'How long a follower waits for a sign of life before it wants to lead itself.',
    forms: ['election timeout'],
  },
  'pre-vote': {
    term: 'pre-vote',
    definition: 'Asking would you elect me? before an election, so that whoever cannot win disturbs nobody.',
    forms: ['pre-vote'],
  },
  'check-quorum': {
    term: 'check-quorum',
    definition:
      'Makes a leader give up when too few members answer it, so that its clients can go elsewhere.',
    forms: ['check-quorum'],
  },
  majority: {
    term: 'majority',
    definition:
      'A group, not a number: more than half of the voters; two such groups always have one in common.',
    forms: ['majority', 'majorities'],
  },
  quorum: {
    term: 'quorum',
    definition: 'A number, not a group: how many it takes to be more than half, 3 of 5 for example.',
    forms: ['quorum'],
  },
  term: {
    term: 'term',
    definition: 'Numbers the elections, to tell an old leader from a new one; writes leave it alone.',
    forms: ['term', 'terms'],
  },
  revision: {
    term: 'revision',
    definition:
      'Numbers the changes, whichever key they touch, to find old values again; elections leave it alone.',
    forms: ['revision', 'revisions'],
  },
  version: {
    term: 'version',
    definition: 'Counts the writes to one key since it was created, whatever happens to other keys.',
    forms: ['version', 'versions'],
  },
  'raft-index': {
    term: 'raft index',
    definition: 'An entry’s place in the log; entries that change no key have one too.',
    forms: ['raft index'],
  },
  log: {
    term: 'log',
    definition: 'What happened, in order, so that every member can do the same.',
    forms: ['log'],
  },
  entry: {
    term: 'entry',
    definition: 'One line of the log, such as a write or a new member.',
    forms: ['entry', 'entries'],
  },
  committed: {
    term: 'committed',
    definition: 'The leader has declared it settled; perhaps no member has carried it out yet.',
    forms: ['committed'],
  },
  applied: {
    term: 'applied',
    definition: 'Carried out by this member, once it was settled; others may not be there yet.',
    forms: ['applied', 'apply'],
  },
  truncated: {
    term: 'truncated, struck out',
    definition: 'Taken off the end of a log, because a newer leader has something else there.',
    forms: ['struck out', 'truncated'],
  },
  'data-dir': {
    term: 'data dir',
    definition: 'What a member remembers when it is off: `wal` holds its log, `snap` its keys.',
    forms: ['data dir', 'data dirs'],
  },
  fsync: {
    term: 'fsync',
    definition: 'Waiting until a write is really on the disk, not still in memory on the way.',
    forms: ['fsync'],
  },
  snapshot: {
    term: 'snapshot',
    definition: 'What all entries so far have led to, saved so that the old ones can go.',
    forms: ['snapshot', 'snapshots'],
  },
  backup: {
    term: 'backup',
    definition: 'A copy of all keys that you take and keep elsewhere; etcd makes none by itself.',
    forms: ['backup', 'backups'],
  },
  voter: {
    term: 'voter',
    definition: 'A member that counts whenever more than half must agree, even before it has started.',
    forms: ['voter', 'voters'],
  },
  learner: {
    term: 'learner',
    definition: 'A member that copies everything but does not count, so that nobody has to wait for it.',
    forms: ['learner', 'learners'],
  },
  'joint-configuration': {
    term: 'joint configuration',
    definition: 'While several voters change at once, more than half of the old and of the new must agree.',
    forms: ['joint configuration'],
  },
  tombstone: {
    term: 'tombstone',
    definition: 'What a delete writes: gone from here on; it does not remove the older values.',
    forms: ['tombstone', 'tombstones'],
  },
  'b-tree': {
    term: 'B+tree',
    definition: 'Keeps the changes in the file sorted, so that any of them is found in a few steps.',
    forms: ['B+tree'],
  },
  transaction: {
    term: 'transaction',
    definition: 'Several changes made as one, on a condition if you like: nobody sees half of them.',
    forms: ['transaction', 'transactions'],
  },
  watch: {
    term: 'watch',
    definition: 'Reports every change to a key, in order, even earlier ones if they are still kept.',
    forms: ['watch', 'watches'],
  },
  compaction: {
    term: 'compaction',
    definition:
      'Forgets values from before a revision, but never a key’s newest. That makes room inside the file, which does not shrink.',
    forms: ['compaction', 'compacted'],
  },
  defragmentation: {
    term: 'defragmentation',
    definition: 'Rewrites the file without the empty room, so that it can shrink; it forgets nothing.',
    forms: ['defrag', 'defragmentation'],
  },
  quota: {
    term: 'quota',
    definition: 'How large the file may grow; a write that would go beyond it raises an alarm.',
    forms: ['quota'],
  },
  alarm: {
    term: 'alarm',
    definition: 'Stops all members from taking new values, until a person switches it off.',
    forms: ['alarm'],
  },
  lease: {
    term: 'lease',
    definition: 'A deadline for keys: a living program keeps putting it off, a dead one’s keys disappear.',
    forms: ['lease', 'leases'],
  },
  'write-ahead-log': {
    term: 'write-ahead log (WAL)',
    definition:
      'The log on disk: write there first, answer afterwards, and promises outlive a power failure.',
    forms: ['write-ahead log', 'WAL'],
  },
  segment: {
    term: 'segment',
    definition: 'One file of the log; when it is full the next begins, so that old ones can go.',
    forms: ['segment', 'segments'],
  },
  hexadecimal: {
    term: 'hexadecimal names',
    definition: 'Files are numbered in sixteens, not tens: the 29 in `…29.wal` means entry 41.',
    forms: ['hexadecimal'],
  },
  'crc-chain': {
    term: 'CRC chain',
    definition: 'A checksum in each record that covers all records before it too, so that damage shows.',
    forms: ['CRC chain', 'CRC'],
  },
  'consistent-index': {
    term: 'consistent index',
    definition: 'How much of the log `db` already holds, so that a restart does nothing twice.',
    forms: ['consistent index', 'consistent_index'],
  },
  'read-line': {
    term: 'read line, `--rev`',
    definition: 'Shows the keys as they were at an earlier revision, if that is still kept.',
    forms: ['read line'],
  },
  'create-mod': {
    term: 'create · mod',
    definition: 'The revisions at which a key was created and last changed.',
    forms: ['create_revision', 'mod_revision'],
  },
  'version-zero': {
    term: 'version 0',
    definition: 'The version of a key that does not exist, deleted or never written.',
    forms: ['version 0'],
  },
  generation: {
    term: 'generation',
    definition: 'One life of a key, from creation to deletion; each life counts its versions from 1.',
    forms: ['generation', 'generations'],
  },
  delta: {
    term: 'delta',
    definition: 'What a change adds to the file: only what is new, never all keys again.',
    forms: ['delta', 'deltas'],
  },
  'main-sub-type': {
    term: '(main, sub, type)',
    definition:
      'The key of a change in the file: its revision, its number within that revision, and a mark if it deletes. The file is sorted by these bytes.',
    forms: ['(main, sub, type)'],
  },
  'tree-index': {
    term: 'treeIndex',
    definition:
      'Leads from a key’s name to its places in the file; it lives in memory only, and a compaction thins it out.',
    forms: ['treeIndex'],
  },
  ok: {
    term: 'ok',
    definition: 'A promise that the write will last, and not only that it has arrived.',
    forms: ['ok'],
  },
}
