import { formatExactBytes, humanBytes } from '../../../base/human-bytes.ts'
import { formatList, pluralize } from './phrases.ts'

const DEFRAG_BLOCKS = 'While a member is defragmented it answers nobody; --cluster takes one after the other.'

const countWithNoun = (n: number, one: string, many: string): string => `${n} ${pluralize(n, one, many)}`

/** Texts for the Inspect panel. etcd's log lines and file names are not translated. */
export const inspectTexts = {
  inspect: 'Inspect',
  bytes: (p: { bytes: number }) => humanBytes(p.bytes),

  openTitle: 'Open a data dir of a real etcd',
  openWhat:
    'A data dir, one of its .wal or .snap files, its db, a snapshot save file, or an archive of them (.tar.gz, .zip). Several members at once are compared. A run that was saved here opens too (.json).',
  openDrop: 'Drop it here, or choose it.',
  chooseDir: 'Choose a directory',
  chooseFiles: 'Choose files',
  staysHere:
    'Nothing leaves this tab: the files are read by slices in a worker of their own and are not uploaded, stored or shared. While they are open, links and messages to other pages are off.',
  stays: 'Private: nothing leaves this tab. Share, links and postMessage are off.',
  close: 'Close files',
  closeText: 'Close the text',
  another: 'Open another',
  openChoice: 'What is open',
  stillOpen: 'Still open:',
  reading: (p: { names: string; bytes: number }) => `Reading ${p.names}, ${humanBytes(p.bytes)}…`,
  stop: 'Stop reading',
  nothing: 'There is no .wal, .snap or db among these files.',
  refused: 'This cannot be inspected:',
  died: 'The worker that read the files stopped. The simulation is untouched.',
  asking: 'Reading…',

  pages: 'Pages of Inspect',
  verdictPage: 'Verdict',
  recordsPage: 'Records',
  keysPage: 'Key history',
  spacePage: 'Space',
  comparePage: 'Compare',
  memberChoice: 'Member',

  startsOn: (p: { opens: readonly string[]; dies: readonly string[]; disks: number }) =>
    `${formatList(p.opens)} ${pluralize(p.opens.length, 'starts', 'start')} on ${pluralize(p.disks, 'this disk', 'these disks')}.${p.dies.length === 0 ? '' : ` ${formatList(p.dies)} would die on ${pluralize(p.disks, 'it', 'them')}.`}`,
  startsNowhere: (p: { disks: number; older: readonly string[] }) =>
    `${p.older.length === 0 ? 'No etcd starts' : 'Its own release does not start'} on ${pluralize(p.disks, 'this disk', 'these disks')}.`,
  oneByOne: (p: { next: string }) => `Upgrade one release at a time: ${p.next} is next.`,
  bootsAnew: 'It starts, but as a new cluster: there is no WAL.',
  noLeader: (p: { release: string }) => `${p.release} starts here, but nobody can lead: requests time out.`,
  nothingLost: (p: { revision: number }) =>
    `Nothing is lost: every write that was answered is here, up to revision ${p.revision}.`,
  goingBack: 'Going back to an older one',
  starts: 'starts',
  startsAt: (p: { revision: number; repaired: boolean }) =>
    `starts${p.repaired ? ', after it cut off a torn tail' : ''}, at revision ${p.revision}`,
  startsReads: 'starts, but takes no writes',
  startsMute: 'starts, but answers nobody',
  diesWith: 'dies with',
  diesAt: (p: { index: number }) => `dies at entry ${p.index}, with`,
  patches: (p: { minor: string; last: string }) => `${p.minor}.0 to ${p.last}`,
  diesUpTo: (p: { last: string; index: number }) =>
    `starts in its newest patch; up to ${p.last} it dies at entry ${p.index}, with`,
  openHere: 'Open in the lab',
  upgradeHere: 'Upgrade it here',
  rehearse: (p: { to: string }) => `Rehearse the upgrade to ${p.to}`,
  runsHere: (p: { release: string }) =>
    `Your files run here now, on etcd ${p.release}. Break what you like: the files themselves stay as they are.`,
  upgradeGoes: (p: { to: string; done: number; of: number }) =>
    `Your files run here now, and the upgrade goes on by itself: ${p.done} of ${p.of} on ${p.to}.`,
  upgradeWaits: (p: { to: string; done: number; of: number }) =>
    `${p.done} of ${p.of} on ${p.to}. Nobody leads at this moment.`,
  upgradeDone: (p: { to: string; n: number; leader: string }) =>
    `The upgrade to ${p.to} has succeeded: ${countWithNoun(p.n, 'member runs', 'members run')} it, and ${p.leader} leads.`,
  upgradeNext:
    'Next, on your own machines: save a backup (etcdctl snapshot save), then replace one member after the other, the leader last.',
  sameNext: 'Next, the same on your own machines, with the commands below.',
  diedHere: (p: { name: string; release: string }) =>
    `${p.name} died on etcd ${p.release}, as yours would. Its last words:`,
  copy: 'Copy',
  copied: 'Copied',
  ownFlags: 'Put in your own data dir, addresses and TLS flags: those here come from the opened files.',
  copyAll: 'Copy all commands',

  trap: 'Take 3.7.4 or newer. For an older 3.7, let 3.6 write a snapshot first.',
  trapHow: (p: { entry: number; release: string }) =>
    `Entry ${p.entry} is in a form that 3.7.0 to 3.7.3 cannot read, and a snapshot makes them pass over it. Take a backup first. Then ${
      p.release === '3.6'
        ? 'start 3.6 once more like this'
        : `upgrade to ${p.release === '3.4' ? '3.5, then to 3.6' : '3.6'}, start it like this`
    }, and write one key. Every member needs this, one after the other. Then upgrade to 3.7, and leave --snapshot-count=1 out again.`,
  alone: (p: { here: number }) =>
    p.here === 0
      ? 'Without its voters it answers nobody.'
      : pluralize(
          p.here,
          'This member alone answers nobody.',
          `These ${p.here} members alone answer nobody.`,
        ),
  noQuorum: (p: { here: number; voters: number; quorum: number }) =>
    p.here === 0
      ? 'Start them first: only they can elect a leader.'
      : `It takes ${p.quorum} of ${p.voters} voters to elect a leader: start ${p.quorum - p.here} more.`,
  othersGone: 'Are the others lost for good?',
  noQuorumHow: (p: { name: string; revision: number }) =>
    `Then ${p.name} can go on alone with all that it has, up to revision ${p.revision}. The others join anew, on empty disks:`,
  dbKept: 'Do not start it: the end of its log is missing.',
  noLog: 'Do not start it: its log, the WAL, is missing.',
  keptReads: (p: { index: number }) =>
    `If it started like this, its next writes would time out and be lost, up to entry ${p.index}.`,
  keptMute: 'If it started like this, it would answer nobody.',
  useDb: (p: { revision: number }) =>
    `Its db is whole, with everything up to revision ${p.revision}. Begin anew with it.`,
  useAnother: 'Take the data dir of another member, or restore a backup.',
  someDie: (p: { dirs: readonly string[]; rest: boolean }) =>
    `${formatList(p.dirs)} would die at the start.${p.rest ? ' The others go on.' : ''}`,
  logCut: (p: { dirs: readonly string[] }) =>
    `Do not start ${formatList(p.dirs)}: ${pluralize(p.dirs.length, 'its log has', 'their logs have')} lost entries.`,
  logCutHow:
    'With such a member the others can lose writes that were answered, or die. Let it join anew, on an empty disk:',
  joinAnew: 'Whoever dies can join anew, on an empty disk:',
  otherClusters: (p: {
    clusters: readonly { readonly cluster: string; readonly dirs: readonly string[] }[]
  }) =>
    `These directories are of ${p.clusters.length} clusters: ${p.clusters.map(({ cluster, dirs }) => `${formatList(dirs)} of ${cluster}`).join('; ')}.`,
  otherClustersHow: 'They never talk to each other. Look at each cluster alone.',
  sameMember: (p: { dirs: readonly string[] }) => `${formatList(p.dirs)} are of one and the same member.`,
  sameMemberHow: 'Only one of them may ever run: the newer one.',
  wasRemoved: (p: { dir: string }) => `The member of ${p.dir} was removed from its cluster.`,
  wasRemovedHow: 'The others will not let it in again. Add a new member, and start it on an empty disk.',
  votersDiffer: (p: { dir: string }) => `The db in ${p.dir} does not belong to its log.`,
  votersDifferHow: (p: { db: readonly string[]; log: readonly string[] }) =>
    `Members are ${formatList(p.db)} by the db, and ${formatList(p.log)} by the log: it came from another cluster, or from another time. Put the right one back.`,
  oldMembers: (p: { dir: string }) => `Do not go to 3.6 yet: the db in ${p.dir} has old members.`,
  oldMembersHow: (p: { learners: readonly string[]; removed: readonly string[] }) =>
    `${[
      ...(p.learners.length === 0
        ? []
        : [
            `${formatList(p.learners)} ${pluralize(p.learners.length, 'votes, and is', 'vote, and are')} still called ${pluralize(p.learners.length, 'a learner', 'learners')} there.`,
          ]),
      ...(p.removed.length === 0
        ? []
        : [
            `${formatList(p.removed)} ${pluralize(p.removed.length, 'was removed, and still stands', 'were removed, and still stand')} there.`,
          ]),
    ].join(
      ' ',
    )} Older releases of 3.5 forgot to write it down. 3.5 does not read these lines, 3.6 does. First run the newest 3.5 on all members together: each puts its own line right.`,
  noSpace: 'It is full: writes are refused.',
  noSpaceHow: `A restart does not lift the alarm NOSPACE. Make room, then disarm it. ${DEFRAG_BLOCKS}`,

  backupIs: (p: { revision: number; keys: number }) =>
    `This backup can be restored: revision ${p.revision}, ${countWithNoun(p.keys, 'key', 'keys')}.`,
  backupWhole: 'It is whole: its hash fits.',
  backupOpened:
    'Its data are whole, but its hash fits no more: somebody opened it, as etcdutl hashkv does. Restore it without the hash.',
  backupChanged: 'This backup is damaged: restore refuses it.',
  backupChangedHow: 'Take another backup. What can still be read of this one is under Space and Key history.',
  backupCut: 'This backup was cut short: restore refuses it.',
  backupCutHow: (p: { bytes: number; declaredBytes: number }) =>
    `It has ${formatExactBytes(p.bytes)} bytes, and its db alone had ${formatExactBytes(p.declaredBytes)}: copying it stopped half-way. Copy it again, or take another backup.`,
  backupNoHash: 'It has no hash: it was copied from a data dir, not saved. Restore it without the hash.',

  'way-start':
    'Enough data dirs are here to agree. Start them; new members take the place of any that are missing.',
  'way-alone':
    'Fewer than a majority are here. The one with the newest log goes on alone, and the others join it anew.',
  'way-restore': 'Every member gets a copy of it, then all start as one new cluster.',
  lost: (p: { revision: number }) => `What is lost: whatever was written after revision ${p.revision}.`,
  onMachine: (p: { name: string }) => `On ${p.name}`,
  'does-keep': (p: { member: string }) => `Keep a copy of what ${p.member} has`,
  'does-start': (p: { member: string }) => `Start ${p.member}`,
  'does-alone': (p: { member: string }) => `Start ${p.member} as a cluster of its own`,
  'does-again': (p: { member: string }) => `Stop ${p.member}, and start it again without that flag`,
  'does-remove': (p: { member: string }) => `${p.member} is gone: remove it first`,
  'does-add': (p: { member: string }) =>
    `Add ${p.member}, once all others have been connected for five seconds`,
  'does-aside': (p: { member: string }) => `Put the old files of ${p.member} aside`,
  'does-join': (p: { member: string }) => `Start ${p.member} on an empty data dir`,
  'does-restore': (p: { member: string }) => `Make a new data dir for ${p.member}`,
  tellsOfLoss:
    '--bump-revision and --mark-compacted are for clients that remember what is lost: their watches end, and they read everything anew.',
  planEnds: (p: { members: number; revision: number; keys: number }) =>
    `Played here, it ends with ${countWithNoun(p.members, 'member', 'members')}, revision ${p.revision} and ${countWithNoun(p.keys, 'key', 'keys')}.`,
  planFails: (p: { problem: string }) => `Played here, it does not end well: ${p.problem}`,
  planComes: 'The commands that bring it back are tried on a simulated cluster first…',
  planPlay: 'Play it in the lab',
  planGoes: 'Your files run here now, and the commands below are played one after the other.',
  planDone: (p: { n: number; leader: string }) =>
    `The cluster is back: ${countWithNoun(p.n, 'member runs', 'members run')}, and ${p.leader} leads.`,
  planSteps: 'The way back, step by step',

  noVerdict: 'A file alone cannot be started. This is what it says.',
  after: (p: { revision: number; compact: number; keys: number; leases: number }) =>
    `Then: revision ${p.revision}, ${p.compact === 0 ? 'never compacted' : `compacted at ${p.compact}`}, ${countWithNoun(p.keys, 'key', 'keys')}, ${countWithNoun(p.leases, 'lease', 'leases')}`,
  hash: (p: { hash: number }) => `hashkv ${p.hash}`,

  replay: 'Replay in the lab',
  replayHow: 'Who starts',
  replayAll: (p: { n: number; of: number }) =>
    p.n === p.of ? `all ${p.of} as they are` : `${p.n} of ${p.of}, as they are`,
  replayAlone: (p: { name: string }) => `${p.name} alone, --force-new-cluster`,
  replayMissing: (p: { missing: number; quorum: number; leads: boolean }) =>
    p.missing === 0
      ? 'The files become the run that is shown, with their keys, ids and addresses.'
      : `${pluralize(p.missing, 'One member is', `${p.missing} members are`)} not among the files: down, and still counted for the quorum of ${p.quorum}.${p.leads ? '' : ' Without them nobody is elected.'}`,
  replayForced:
    'It drops what it had not committed, removes everybody else from its cluster, and goes on alone with its keys.',
  replayAuth: 'Its auth is on, and stays on: in the console, --user says who asks.',
  notReplayed: (p: { reason: string }) => `These files cannot be played: ${p.reason}.`,
  saveRun: 'Save the run as a file',

  member: 'member',
  cluster: 'cluster',
  lastEntry: 'last entry',
  entryAt: (p: { index: number; term: number }) => `${p.index} of term ${p.term}`,
  entriesIn: (p: { n: number; first: number }) =>
    p.n === 0 ? 'no entries' : `${countWithNoun(p.n, 'entry', 'entries')} from ${p.first}`,
  replacedRecords: (p: { n: number }) =>
    `${countWithNoun(p.n, 'record was', 'records were')} replaced by a later one`,
  state: 'HardState',
  stateOf: (p: { term: number; vote: string; commit: number }) =>
    `term ${p.term}, vote ${p.vote}, commit ${p.commit}`,
  stateShort: (p: { term: number; commit: number }) => `term ${p.term}, commit ${p.commit}`,
  revision: 'revision',
  revisionOf: (p: { revision: number; compact: number }) =>
    p.compact === 0 ? `${p.revision}, never compacted` : `${p.revision}, compacted at ${p.compact}`,
  applied: 'consistent_index',
  dbSize: 'db',
  dbSizeOf: (p: { size: number; used: number; free: number }) =>
    `${humanBytes(p.size)}, ${humanBytes(p.used)} in use, ${countWithNoun(p.free, 'free page', 'free pages')}`,
  dbKeys: (p: { keys: number; rows: number; leases: number }) =>
    `${countWithNoun(p.keys, 'key', 'keys')}, ${countWithNoun(p.rows, 'revision', 'revisions')}, ${countWithNoun(p.leases, 'lease', 'leases')}`,
  keysIn: 'keys',
  version: 'cluster version',
  alarms: 'alarms',
  auth: 'auth',
  authOn: 'enabled',
  none: 'none',
  notThere: 'not there',

  checks: 'Does it fit together?',
  fits: 'fits',
  doesNotFit: 'does not fit',
  crcChain: (p: { records: number; files: number }) =>
    `The CRC chain holds over ${countWithNoun(p.records, 'record', 'records')} in ${countWithNoun(p.files, 'segment', 'segments')}.`,
  broken: (p: { message: string; offset: number }) =>
    `${p.message} at offset ${p.offset}: etcd does not read past it.`,
  torn: (p: { offset: number }) =>
    `The last write is torn at offset ${p.offset}, as by a power cut: etcd keeps a copy as .broken and cuts the file there.`,
  restNotZero: (p: { offset: number }) =>
    `After the last record, at offset ${p.offset}, the file is not all zeros: etcd overwrites it.`,
  missingSegment: 'The segment after it is missing.',
  commit: (p: { commit: number; last: number }) =>
    `Commit ${p.commit} lies within the log, which ends at ${p.last}.`,
  commitOut: (p: { commit: number; last: number }) =>
    `Commit ${p.commit} lies beyond the log, which ends at ${p.last}: entries are missing.`,
  snapshot: (p: { index: number }) => `It starts from this snapshot, at index ${p.index}.`,
  snapshotLost: (p: { index: number; term: number }) =>
    `The WAL names a snapshot at index ${p.index}, term ${p.term}, and no readable .snap file holds it.`,
  snapshotBroken: (p: { message: string }) => `etcd renames it to .broken and passes over it: ${p.message}`,
  dbBehind: (p: { applied: number; last: number; again: number }) =>
    `The db has applied up to ${p.applied} of ${p.last}: ${countWithNoun(p.again, 'entry is', 'entries are')} applied again at the start.`,
  dbAhead: (p: { applied: number; last: number }) =>
    `The db has applied up to ${p.applied}, and the log ends at ${p.last}: they are not of one moment.`,
  dbLevel: (p: { applied: number }) => `The db has applied all of the log, up to ${p.applied}.`,
  dbUnreadable: (p: { message: string }) => `The db cannot be opened: ${p.message}`,

  members: 'Members of the cluster',
  name: 'name',
  id: 'ID',
  peerUrls: 'peer URLs',
  role: 'role',
  voter: 'voter',
  learner: 'learner',
  unstarted: '(not started)',
  removed: (p: { ids: readonly string[] }) => `Removed for good: ${p.ids.join(', ')}`,
  files: 'Files',
  file: 'file',
  size: 'size',
  holds: 'holds',
  walHolds: (p: { records: number; used: number }) =>
    `${countWithNoun(p.records, 'record', 'records')} in ${humanBytes(p.used)}`,
  snapHolds: (p: { index: number; term: number }) => `index ${p.index}, term ${p.term}`,
  snapUnnamed: 'no WAL record names it',

  filterKind: 'Kind',
  filterAll: 'all records',
  filterText: 'Key, value or path',
  filterTerm: 'Term',
  filterAnyTerm: 'any',
  found: (p: { n: number; of: number }) =>
    p.n === p.of ? countWithNoun(p.n, 'record', 'records') : `${p.n} of ${p.of} records`,
  recordsOf: (p: { dir: string }) => `Records of ${p.dir}`,
  index: 'index',
  term: 'term',
  kind: 'kind',
  says: 'says',
  offset: 'offset',
  replaced: 'replaced',
  noRecords: 'No record is like that.',
  noWal: 'There is no WAL among these files.',

  historyOf: 'Key',
  historyShow: 'Show',
  historyHint: 'A key as it is stored; bytes that are no text as 0x…',
  revisionsOf: (p: { n: number; key: string }) =>
    `${countWithNoun(p.n, 'revision', 'revisions')} of ${p.key} in the db`,
  entriesOf: (p: { n: number }) => `${countWithNoun(p.n, 'entry', 'entries')} of the WAL name it`,
  compactedBelow: (p: { n: number }) =>
    `Older than revision ${p.n}, only the newest was kept: the key space was compacted there.`,
  near: 'Keys that begin so:',
  noKey: 'The db has no revision of this key.',
  noDb: 'There is no db among these files.',
  put: 'put',
  deleted: 'deleted',
  created: 'created at',
  value: 'value',
  lease: 'lease',
  pending: 'not yet in the db',
  mayNot: 'A txn does only one of its branches.',

  depth: 'Parts of a key',
  prefix: 'prefix',
  keys: 'keys',
  revisions: 'revisions',
  allBytes: 'bytes',
  living: 'living',
  byResource: 'by resource',
  eats: (p: { prefix: string; percent: number; old: boolean }) =>
    `${p.prefix} takes ${p.percent < 1 ? 'less than 1' : p.percent} % of the db${p.old ? ', most of it history' : ''}.`,
  mostlyFree: (p: { percent: number }) =>
    `${p.percent} % of the db is free pages: only defragmentation gives that back.`,
  emptyDb: 'There is nothing in it.',
  fileIs: (p: { size: number }) => `The db has ${humanBytes(p.size)}:`,
  livingBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} living`,
  historyBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} history`,
  freeBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} free pages`,
  otherBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} half-empty pages and etcd’s own records`,
  dbIs: (p: { size: number; eaten: string }) => `The db has ${humanBytes(p.size)}. ${p.eaten}`,
  defragBlocks: DEFRAG_BLOCKS,
  givesBack: (p: { least: number }) =>
    `Compaction forgets the history, defragmentation gives the room back: then it has about ${humanBytes(p.least)}.`,
  showValue: 'Show all',
  hideValue: 'Hide',
  morePrefixes: (p: { n: number }) => `and ${p.n} smaller ones`,
  largest: 'Keys that take most',
  historyOfKey: (p: { key: string }) => `History of ${p.key}`,

  ahead: (p: { names: readonly string[] }) => `The most advanced log: ${p.names.join(', ')}.`,
  otherCluster: 'These files are of different clusters: their logs cannot be compared.',
  noDivergence: 'Where the logs overlap they hold the same entries.',
  divergent: (p: { index: number }) => `The logs first disagree at index ${p.index}:`,
  noEntry: 'no entry',
  quorumHolds: (p: { index: number; quorum: number; voters: number }) =>
    `Held by a majority (${p.quorum} of ${p.voters}): up to index ${p.index}.`,
  quorumAbsent: (p: { quorum: number; voters: number }) =>
    `Fewer than the quorum of ${p.quorum} are here, of ${p.voters} voters: what was committed cannot be told from these files.`,
  hashesDiffer: 'Two members have different keys at the same revision.',
  hashesDifferHow: (p: { dirs: readonly string[] }) =>
    `${formatList(p.dirs)} do not agree: one of them is damaged. Ask endpoint hashkv who stands alone, remove it, and let it join anew.`,
  sideBySide: 'Members side by side',
} as const
