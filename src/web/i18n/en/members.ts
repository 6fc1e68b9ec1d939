import { pluralize } from './phrases.ts'

export const members = {
  name: 'name',
  id: 'ID',
  state: 'state',
  index: 'raft index',
  applied: 'applied',
  connected: 'connected',
  connectedTo: (p: { name: string }) => `connected, per ${p.name}`,
  itself: 'itself',
  notConnected: 'not connected',
  connectionAge: (p: { seconds: string }) => `${p.seconds} / 5 s`,
  quorum: (p: { voters: number; quorum: number }) =>
    `${p.voters} ${pluralize(p.voters, 'voter', 'voters')}, quorum ${p.quorum}`,
  canLose: (p: { n: number }) => (p.n === 0 ? 'can lose no more' : `can lose ${p.n} more`),
  noQuorum: (p: { up: number; quorum: number }) =>
    `no majority: ${p.up} up and connected, ${p.quorum} are needed`,
  strict: 'Strict check',
  strictOff: 'Strict check: off in this run',
  strictHint: 'etcd’s --strict-reconfig-check. Toggling it replays the same run with the new setting.',
  upgradeTo: (p: { release: string }) => `Upgrade to etcd ${p.release}`,
  nowRuns: (p: { name: string; release: string }) => `${p.name} runs ${p.release}`,
  willRun: (p: { name: string; release: string }) => `${p.name} will run ${p.release}`,
  upgradeNow: (p: { name: string }) => `Upgrade ${p.name}`,
  clusterFollows: (p: { release: string }) =>
    `The cluster version becomes ${p.release} automatically, a few seconds after the last member`,
  oneByOne: (p: { version: string }) =>
    `The cluster version is ${p.version}. Upgrade one member at a time to keep a majority, the leader last.`,
  notRaised: (p: { version: string }) =>
    `Wait a few seconds: ${p.version === '' ? 'the cluster has not agreed on its version yet' : `the cluster version is still ${p.version}`}.`,
  mayGoBack: (p: { version: string }) =>
    `The cluster version is still ${p.version}: you can roll back until the last member is upgraded.`,
  now: 'Now',
  addAllowed: (p: { member: string }) => `Add ${p.member} first: allowed`,
  addRejected: (p: { member: string }) => `Add ${p.member} first: rejected`,
  addNotYet: (p: { member: string; at: string }) => `Add ${p.member} first: rejected until ${p.at} s`,
  addLoses: (p: { member: string }) => `Add ${p.member} first: loses the majority`,
  removeAllowed: (p: { member: string }) => `Remove ${p.member} first: allowed`,
  removeRejected: (p: { member: string }) => `Remove ${p.member} first: rejected`,
  addStuck: (p: { member: string }) => `Add ${p.member} first: cannot be committed`,
  removeStuck: (p: { member: string }) => `Remove ${p.member} first: cannot be committed`,
  stuck: (p: { up: number; voters: number; needed: number }) =>
    `A membership change is a log entry: ${p.needed} of ${p.voters} must store it, and ${p.up} ${pluralize(p.up, 'is', 'are')} up and connected.`,
  away: (p: { asked: string; away: readonly string[]; recent: readonly string[] }) =>
    `Not connected to ${p.asked}: ${p.away.join(', ')}.${p.recent.length === 0 ? '' : ` Connected for less than 5 s: ${p.recent.join(', ')}.`}`,
  connectedTooRecently: (p: { asked: string; names: readonly string[] }) =>
    `etcd counts a member once it has been connected to ${p.asked} for 5 s. Not long enough yet: ${p.names.join(', ')}.`,
  runs: (p: { up: number; voters: number; needed: number }) =>
    `${p.up} of ${p.voters} ${pluralize(p.voters, 'voter', 'voters')} ${pluralize(p.up, 'is', 'are')} up and connected, ${p.needed} ${pluralize(p.needed, 'is', 'are')} needed.`,
  loses: (p: { up: number; voters: number; needed: number; name: string }) =>
    `${p.name} counts immediately but has not started: ${p.up} of ${p.voters} would be up and connected, ${p.needed} would be needed.`,
  addVoter: (p: { name: string }) => `Add ${p.name}`,
  addLearner: (p: { name: string }) => `Add ${p.name} as learner`,
  asLearner: 'as learner',
  promote: (p: { name: string }) => `Promote ${p.name}`,
  remove: (p: { name: string }) => `Remove ${p.name}`,
  startElection: (p: { name: string }) => `Start an election on ${p.name}`,
  transfer: (p: { name: string }) => `Make ${p.name} leader`,
  update: (p: { name: string }) => `Update ${p.name}…`,
  actionsOf: (p: { name: string }) => `Membership of ${p.name}`,
  address: (p: { url: string }) => (p.url === '' ? 'peer URL unknown' : `peer URL ${p.url}`),
  peerURL: (p: { name: string }) => `Peer URL of ${p.name}`,
  urlForm: 'http://host:port, comma-separated',
  send: 'Update',
  cancel: 'Cancel',
  learnerAt: (p: { match: number; last: number; percent: number }) =>
    `${p.match} of ${p.last} entries (${p.percent}%); it can be promoted at 90%`,
  answer: 'Last change',
  pages: 'Member views',
  serverLog: 'Server log',
  serverLogs: 'Server logs',
  logOf: (p: { name: string }) => `Server log of ${p.name}`,
  whose: 'of',
  allMembers: 'all members',
  namesForIds: 'names instead of IDs',
  noLines: 'Nothing has been logged yet.',
  waiting: (p: { to: string }) => `sent to ${p.to}, no response yet`,
  table: 'Members and their status',
  clientURLs: 'client URLs',
  version: 'version',
  dbSize: 'db size',
  raftTerm: 'raft term',
  errors: 'errors',
  addAgain: (p: { name: string }) => `Add ${p.name} again`,
  wipe: (p: { name: string }) => `Delete ${p.name}’s data dir`,
  againNote: (p: { name: string }) =>
    `A removed ID is never reused. You can add ${p.name} again with a new ID and an empty data dir.`,
} as const
