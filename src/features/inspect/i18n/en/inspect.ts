import { humanBytes } from '../../../../base/human-bytes.ts'
import { formatList, pluralize, formatInteger } from '../../../../web/i18n/en/phrases.ts'

const DEFRAG_BLOCKS =
  'A member serves no requests while it is being defragmented; --cluster does one member at a time.'

const countWithNoun = (n: number, one: string, many: string): string => `${n} ${pluralize(n, one, many)}`

/** Texts for the Inspect page, which load with it. etcd's log lines and file names are not translated. */
export const texts = {
  inspect: 'Inspect',
  bytes: (p: { bytes: number }) => humanBytes(p.bytes),

  openTitle: 'Open the data of a real etcd',
  openWhat:
    'A data dir or one of its files, a backup, or an archive of data dirs (.tar.gz, .zip). You can also open a run saved here (.json).',
  openDrop: 'Drop files here, or browse for them.',
  chooseDir: 'Choose a directory',
  chooseFiles: 'Choose files',
  staysHere:
    'Nothing leaves this tab: the files are read in chunks by a separate worker and are not uploaded, stored or shared. While they are open, links and messages to other pages are disabled.',
  stays: 'Private: nothing leaves this tab. Share, links and postMessage are off.',
  close: 'Close files',
  another: 'Open another',
  openChoice: 'Open items',
  stillOpen: 'Still open:',
  reading: (p: { names: string }) => `Reading ${p.names}…`,
  stop: 'Cancel',
  nothing: 'This is not etcd data (a WAL, a .snap file or a db).',
  text: 'Inspect does not read logs or other text: to look up the messages in a log, paste it into the search on the Learn page.',
  unreadable: 'Cannot inspect this:',
  died: 'The worker that was reading the files stopped. The simulation is not affected.',
  asking: 'Reading…',

  pages: 'Inspect pages',
  verdictPage: 'Verdict',
  recordsPage: 'Records',
  keysPage: 'Key history',
  spacePage: 'Space',
  comparePage: 'Compare',
  memberChoice: 'Member',

  startsOn: (p: { opens: readonly string[]; dies: readonly string[]; disks: number }) =>
    `${formatList(p.opens)} ${pluralize(p.opens.length, 'starts', 'start')} on ${pluralize(p.disks, 'this disk', 'these disks')}.${p.dies.length === 0 ? '' : ` ${formatList(p.dies)} would crash on ${pluralize(p.disks, 'it', 'them')}.`}`,
  startsNowhere: (p: { disks: number; older: readonly string[] }) =>
    `${p.older.length === 0 ? 'No etcd starts' : 'Its own release does not start'} on ${pluralize(p.disks, 'this disk', 'these disks')}.`,
  oneByOne: (p: { next: string }) => `Upgrade one release at a time: ${p.next} is next.`,
  bootsAsNew: 'It starts, but as a new cluster, because there is no WAL.',
  noLeader: (p: { release: string }) =>
    `${p.release} starts here, but no leader can be elected: requests time out.`,
  nothingLost: (p: { revision: number }) =>
    `Nothing is lost: every acknowledged write is here, up to revision ${p.revision}.`,
  goingBack: 'Downgrading to an older release',
  starts: 'starts',
  startsAt: (p: { revision: number; repaired: boolean }) =>
    `starts${p.repaired ? ' after truncating a torn write' : ''}, at revision ${p.revision}`,
  startsReads: 'starts, but accepts no writes',
  startsMute: 'starts, but serves no requests',
  diesWith: 'crashes with',
  diesAt: (p: { index: number }) => `crashes at entry ${p.index}, with`,
  patches: (p: { minor: string; last: string }) => `${p.minor}.0 to ${p.last}`,
  diesUpTo: (p: { last: string; index: number }) =>
    `starts on its latest patch; up to ${p.last} it crashes at entry ${p.index}, with`,
  openHere: 'Open in the lab',
  upgradeHere: 'Upgrade it here',
  rehearse: (p: { to: string }) => `Rehearse the upgrade to ${p.to}`,
  runsHere: (p: { release: string }) =>
    `Your files are now running here, on etcd ${p.release}. Break anything you like: the original files are not modified.`,
  upgradeRunning: (p: { to: string; done: number; of: number }) =>
    `Your files are now running here, and the upgrade proceeds automatically: ${p.done} of ${p.of} on ${p.to}.`,
  upgradeWaits: (p: { to: string; done: number; of: number }) =>
    `${p.done} of ${p.of} on ${p.to}. There is currently no leader.`,
  upgradeDone: (p: { to: string; n: number; leader: string }) =>
    `The upgrade to ${p.to} succeeded: ${countWithNoun(p.n, 'member runs', 'members run')} it, and ${p.leader} leads.`,
  upgradeNext:
    'Next, on your own machines: save a backup (etcdctl snapshot save), then replace one member at a time, the leader last.',
  sameNext: 'Next, do the same on your own machines with the commands below.',
  diedHere: (p: { name: string; release: string }) =>
    `${p.name} crashed on etcd ${p.release}, as yours would. Its last log output:`,
  copy: 'Copy',
  copied: 'Copied',
  ownFlags:
    'Substitute your own data dir, addresses and TLS flags. The values here come from the opened files.',
  copyAll: 'Copy all commands',

  trap: 'If you upgrade to 3.7, use 3.7.4 or newer. For an older 3.7, let 3.6 write a snapshot first.',
  trapHow: (p: { entry: number; release: string }) =>
    `Entry ${p.entry} is in a format that 3.7.0 to 3.7.3 cannot read, and a snapshot makes them skip it.${
      p.release === '3.6' ? '' : ` Upgrade to ${p.release === '3.4' ? '3.5, then to 3.6' : '3.6'} first.`
    }`,
  tornRecord: (p: { dirs: readonly string[] }) =>
    `3.5.5 and 3.5.6 do not start on the data in ${formatList(p.dirs)}, but 3.5.7 or newer repairs the WAL and starts.`,
  tornRecordHow:
    'The last WAL record is torn, often by a full disk. Do not remove the member or delete its WAL.',
  startsUnlessTorn: 'starts after truncating a torn write, except for 3.5.5 and 3.5.6',
  diesOnTorn: 'starts from 3.5.7 on; 3.5.5 and 3.5.6 crash with',
  alone: (p: { here: number }) =>
    p.here === 0
      ? 'Without its voters it cannot serve requests.'
      : pluralize(
          p.here,
          'This member cannot serve requests alone.',
          `These ${p.here} members cannot serve requests alone.`,
        ),
  noQuorum: (p: { here: number; voters: number; quorum: number }) =>
    p.here === 0
      ? 'Start them first: only they can elect a leader.'
      : `It takes ${p.quorum} of ${p.voters} voters to elect a leader: start ${p.quorum - p.here} more.`,
  othersGone: 'Are the others permanently lost?',
  noQuorumHow: (p: { name: string; revision: number }) =>
    `Then ${p.name} can continue alone with all its data, up to revision ${p.revision}. The others rejoin with empty disks.`,
  dbKept: 'Do not start it: the end of its log is missing.',
  noLog: 'Do not start it: its WAL is missing.',
  keptReads: (p: { index: number }) =>
    `If it started like this, its next writes would time out and be lost, up to entry ${p.index}.`,
  keptMute: 'If it started like this, it would serve no requests.',
  useDb: (p: { revision: number }) =>
    `Its db is intact, with everything up to revision ${p.revision}. If no other member is healthy, rebuild the cluster from it.`,
  useAnother: 'Use another member’s data dir, or restore a backup.',
  someDie: (p: { dirs: readonly string[]; rest: boolean }) =>
    `${formatList(p.dirs)} would crash on startup.${p.rest ? ' The others keep running.' : ''}`,
  logCut: (p: { dirs: readonly string[] }) =>
    `Do not start ${formatList(p.dirs)}: ${pluralize(p.dirs.length, 'its log has', 'their logs have')} lost entries.`,
  logCutHow: 'Such a member can make the others crash or lose acknowledged writes.',
  rejoin: 'A member that crashes can rejoin with an empty disk.',
  otherClusters: (p: {
    clusters: readonly { readonly cluster: string; readonly dirs: readonly string[] }[]
  }) =>
    `These directories belong to ${p.clusters.length} clusters: ${p.clusters.map(({ cluster, dirs }) => `${formatList(dirs)} to ${cluster}`).join('; ')}.`,
  otherClustersHow: 'They never communicate. Inspect each cluster separately.',
  sameMember: (p: { dirs: readonly string[] }) => `${formatList(p.dirs)} belong to the same member.`,
  sameMemberHow: 'Only ever run one of them: the newer one. Keep the other as a copy.',
  wasRemoved: (p: { dir: string }) => `The member in ${p.dir} was removed from its cluster.`,
  wasRemovedHow: 'The others will not let it rejoin with this data.',
  votersDiffer: (p: { dir: string }) => `The db in ${p.dir} does not match its log.`,
  votersDifferHow: (p: { db: readonly string[]; log: readonly string[] }) =>
    `The db lists the members ${formatList(p.db)}, but the log lists ${formatList(p.log)}. The db comes from another cluster or another point in time. Copy the data directory, then put the correct db back.`,
  oldMembers: (p: { dir: string }) =>
    `Do not upgrade to 3.6 yet: the db in ${p.dir} has stale membership data.`,
  oldMembersHow: (p: { learners: readonly string[]; removed: readonly string[] }) =>
    `${[
      ...(p.learners.length === 0
        ? []
        : [
            `${formatList(p.learners)} ${pluralize(p.learners.length, 'is a voter, but is', 'are voters, but are')} still listed as ${pluralize(p.learners.length, 'a learner', 'learners')} there.`,
          ]),
      ...(p.removed.length === 0
        ? []
        : [
            `${formatList(p.removed)} ${pluralize(p.removed.length, 'was removed, but is still listed', 'were removed, but are still listed')} there.`,
          ]),
    ].join(
      ' ',
    )} Older 3.5 releases failed to record the change. 3.5 ignores these records, but 3.6 reads them. Copy each data directory, then run the latest 3.5 on all members together: each corrects its own record.`,
  noSpace: 'The db is full: writes are rejected.',
  noSpaceHow: `A restart does not clear the NOSPACE alarm. Free up space, then disarm it. ${DEFRAG_BLOCKS}`,

  backupIs: (p: { revision: number; keys: number }) =>
    `This backup can be restored: revision ${p.revision}, ${countWithNoun(p.keys, 'key', 'keys')}.`,
  backupWhole: 'It is intact: its hash matches.',
  backupOpened:
    'Its data is intact, but its hash no longer matches: a tool such as etcdutl hashkv opened it. Restore it without the hash check.',
  backupChanged: 'This backup is corrupt: restore rejects it.',
  backupChangedHow: 'Use another backup. The readable parts of this one are under Space and Key history.',
  backupCut: 'This backup is truncated: restore rejects it.',
  backupCutHow: (p: { bytes: number; declaredBytes: number }) =>
    `It has ${formatInteger(p.bytes)} bytes, but its db alone had ${formatInteger(p.declaredBytes)}: the copy was interrupted. Copy it again, or use another backup.`,
  backupNoHash:
    'It has no hash: it was copied from a data dir, not saved. Restore it without the hash check.',

  'way-start': 'These data dirs form a majority. Start them; new members replace any that are missing.',
  'way-alone':
    'These data dirs are not a majority. The one with the most up-to-date log continues alone, and the others rejoin it.',
  'way-restore': 'Every member gets a copy of it, then all start as one new cluster.',
  lost: (p: { revision: number }) => `Data loss: everything written after revision ${p.revision}.`,
  onMachine: (p: { name: string }) => `On ${p.name}`,
  'does-keep': (p: { member: string }) => `Back up the data of ${p.member}`,
  'does-start': (p: { member: string }) => `Start ${p.member}`,
  'does-alone': (p: { member: string }) => `Start ${p.member} as a single-member cluster`,
  'does-again': (p: { member: string }) => `Restart ${p.member} without that flag`,
  'does-remove': (p: { member: string }) => `Only if ${p.member} cannot be started again: remove it`,
  'does-add': (p: { member: string }) =>
    `Add ${p.member}, once all others have been connected for five seconds`,
  'does-aside': (p: { member: string }) => `Move the old files of ${p.member} aside`,
  'does-join': (p: { member: string }) => `Start ${p.member} on an empty data dir`,
  'does-restore': (p: { member: string }) => `Create a new data dir for ${p.member}`,
  lastResort:
    'Use this plan only if no majority of the members can be started: it replaces the whole cluster.',
  lossWarning:
    '--bump-revision and --mark-compacted are for clients that have cached the lost data: their watches are canceled, and they reload everything.',
  planEnds: (p: { members: number; revision: number; keys: number }) =>
    `In simulation, it ends with ${countWithNoun(p.members, 'member', 'members')}, revision ${p.revision} and ${countWithNoun(p.keys, 'key', 'keys')}.`,
  planFails: (p: { problem: string }) => `In simulation, it fails: ${p.problem}`,
  planPending: 'Testing the recovery commands on a simulated cluster first…',
  planPlay: 'Play it in the lab',
  planRunning: 'Your files are now running here, and the commands below run one at a time.',
  planDone: (p: { n: number; leader: string }) =>
    `The cluster is back: ${countWithNoun(p.n, 'member runs', 'members run')}, and ${p.leader} leads.`,
  planSteps: 'Recovery steps',

  noVerdict: 'A single file cannot be started. This is what it contains.',
  after: (p: { revision: number; compact: number; keys: number; leases: number }) =>
    `Then: revision ${p.revision}, ${p.compact === 0 ? 'never compacted' : `compacted at ${p.compact}`}, ${countWithNoun(p.keys, 'key', 'keys')}, ${countWithNoun(p.leases, 'lease', 'leases')}`,
  hash: (p: { hash: number }) => `hashkv ${p.hash}`,

  replay: 'Replay in the lab',
  replayHow: 'Members to start',
  replayAll: (p: { n: number; of: number }) =>
    p.n === p.of ? `all ${p.of} as they are` : `${p.n} of ${p.of}, as they are`,
  replayAlone: (p: { name: string }) => `${p.name} alone, --force-new-cluster`,
  replayMissing: (p: { missing: number; quorum: number; leads: boolean }) =>
    p.missing === 0
      ? 'The files become the current run, with their keys, IDs and addresses.'
      : `${pluralize(p.missing, 'One member is', `${p.missing} members are`)} not among the files: down, and still counted toward the quorum of ${p.quorum}.${p.leads ? '' : ' Without them no leader can be elected.'}`,
  replayForced:
    'It discards its uncommitted entries, removes all other members from its cluster, and continues alone with its keys.',
  replayAuth: 'Auth is enabled and stays enabled. In the console, pass --user to authenticate.',
  notReplayed: (p: { reason: string }) => `These files cannot be replayed: ${p.reason}.`,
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
  notThere: 'missing',

  checks: 'Consistency checks',
  fits: 'passed',
  doesNotFit: 'failed',
  crcChain: (p: { records: number; files: number }) =>
    `The CRC chain is valid across ${countWithNoun(p.records, 'record', 'records')} in ${countWithNoun(p.files, 'segment', 'segments')}.`,
  broken: (p: { message: string; offset: number }) =>
    `${p.message} at offset ${p.offset}: etcd does not read past it.`,
  torn: (p: { offset: number }) =>
    `The last write is torn at offset ${p.offset}, as after a power failure: etcd keeps a copy as .broken and truncates the file there.`,
  restNotZero: (p: { offset: number }) =>
    `After the last record, at offset ${p.offset}, the file is not all zeros: etcd overwrites it.`,
  missingSegment: 'The next segment is missing.',
  commit: (p: { commit: number; last: number }) =>
    `Commit ${p.commit} is within the log, which ends at ${p.last}.`,
  commitOut: (p: { commit: number; last: number }) =>
    `Commit ${p.commit} is beyond the log, which ends at ${p.last}: entries are missing.`,
  snapshot: (p: { index: number }) => `It starts from this snapshot, at index ${p.index}.`,
  snapshotLost: (p: { index: number; term: number }) =>
    `The WAL refers to a snapshot at index ${p.index}, term ${p.term}, but no readable .snap file contains it.`,
  snapshotBroken: (p: { message: string }) => `etcd renames it to .broken and skips it: ${p.message}`,
  dbBehind: (p: { applied: number; last: number; again: number }) =>
    `The db has applied up to ${p.applied} of ${p.last}: ${countWithNoun(p.again, 'entry is', 'entries are')} replayed on startup.`,
  dbAhead: (p: { applied: number; last: number }) =>
    `The db has applied up to ${p.applied}, but the log ends at ${p.last}: they are from different points in time.`,
  dbLevel: (p: { applied: number }) => `The db has applied the entire log, up to ${p.applied}.`,
  dbUnreadable: (p: { message: string }) => `The db cannot be opened: ${p.message}`,

  members: 'Cluster members',
  name: 'name',
  id: 'ID',
  peerUrls: 'peer URLs',
  role: 'role',
  voter: 'voter',
  learner: 'learner',
  unstarted: '(not started)',
  removed: (p: { ids: readonly string[] }) => `Permanently removed: ${p.ids.join(', ')}`,
  files: 'Files',
  file: 'file',
  size: 'size',
  holds: 'contents',
  walHolds: (p: { records: number; used: number }) =>
    `${countWithNoun(p.records, 'record', 'records')} in ${humanBytes(p.used)}`,
  snapHolds: (p: { index: number; term: number }) => `index ${p.index}, term ${p.term}`,
  snapUnnamed: 'no WAL record refers to it',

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
  content: 'content',
  offset: 'offset',
  replaced: 'replaced',
  noWal: 'There is no WAL among these files.',

  historyOf: 'Key',
  historyShow: 'Show',
  historyHint: 'The key as stored; enter binary data as 0x…',
  revisionsOf: (p: { n: number; key: string }) =>
    `${countWithNoun(p.n, 'revision', 'revisions')} of ${p.key} in the db`,
  entriesOf: (p: { n: number }) => `${countWithNoun(p.n, 'WAL entry mentions', 'WAL entries mention')} it`,
  compactedBelow: (p: { n: number }) =>
    `The key space was compacted at revision ${p.n}: of the older revisions, only the latest was kept.`,
  near: 'Keys with this prefix:',
  noKey: 'The db has no revision of this key.',
  noDb: 'There is no db among these files.',
  put: 'put',
  deleted: 'deleted',
  created: 'created at',
  value: 'value',
  lease: 'lease',
  pending: 'not yet in the db',
  mayNot: 'A txn executes only one of its branches.',

  depth: 'Prefix depth',
  prefix: 'prefix',
  keys: 'keys',
  revisions: 'revisions',
  allBytes: 'bytes',
  living: 'live',
  byResource: 'by resource',
  largestPrefix: (p: { prefix: string; percent: number; old: boolean }) =>
    `${p.prefix} takes ${p.percent < 1 ? 'less than 1' : p.percent}% of the db${p.old ? ', most of it history' : ''}.`,
  mostlyFree: (p: { percent: number }) =>
    `${p.percent}% of the db is free pages, which only defragmentation reclaims.`,
  emptyDb: 'It is empty.',
  fileIs: (p: { size: number }) => `The db is ${humanBytes(p.size)}:`,
  livingBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} live`,
  historyBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} history`,
  freeBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} free pages`,
  otherBytes: (p: { bytes: number }) => `${humanBytes(p.bytes)} half-empty pages and etcd’s own records`,
  dbIs: (p: { size: number; breakdown: string }) => `The db is ${humanBytes(p.size)}. ${p.breakdown}`,
  defragBlocks: DEFRAG_BLOCKS,
  givesBack: (p: { least: number }) =>
    `Compaction discards the history, and defragmentation reclaims the space, leaving about ${humanBytes(p.least)}.`,
  showValue: 'Show all',
  hideValue: 'Hide',
  morePrefixes: (p: { n: number }) => `and ${p.n} smaller ones`,
  largest: 'Largest keys',
  historyOfKey: (p: { key: string }) => `History of ${p.key}`,

  ahead: (p: { names: readonly string[] }) => `Most up-to-date log: ${p.names.join(', ')}.`,
  otherCluster: 'These files belong to different clusters: their logs cannot be compared.',
  noDivergence: 'The logs match where they overlap.',
  divergent: (p: { index: number }) => `The logs diverge at index ${p.index}:`,
  noEntry: 'no entry',
  quorumHolds: (p: { index: number; quorum: number; voters: number }) =>
    `Stored on a majority (${p.quorum} of ${p.voters}): up to index ${p.index}.`,
  quorumAbsent: (p: { quorum: number; voters: number }) =>
    `These files cover fewer than ${p.quorum} of the ${p.voters} voters, so they do not show what was committed.`,
  hashesDiffer: 'Two members have different keys at the same revision.',
  hashesDifferHow: (p: { dirs: readonly string[] }) =>
    `${formatList(p.dirs)} disagree: one of them is corrupt.`,
  sideBySide: 'Members side by side',
} as const
