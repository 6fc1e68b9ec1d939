import { pluralize } from './phrases.ts'

export const members = {
  name: 'name',
  id: 'ID',
  state: 'state',
  index: 'raft index',
  applied: 'applied',
  connected: 'connected',
  connectedTo: (p: { name: string }) => `connected, says ${p.name}`,
  itself: 'itself',
  notConnected: 'not connected',
  young: (p: { seconds: string }) => `${p.seconds} / 5 s`,
  quorum: (p: { voters: number; quorum: number }) =>
    `${p.voters} ${pluralize(p.voters, 'voter', 'voters')}, quorum ${p.quorum}`,
  canLose: (p: { n: number }) => (p.n === 0 ? 'can lose no more' : `can lose ${p.n} more`),
  noQuorum: (p: { up: number; quorum: number }) =>
    `no majority: ${p.up} up and in touch, ${p.quorum} are needed`,
  strict: 'Strict check',
  strictOff: 'Strict check: off in this run',
  strictHint: 'etcd’s --strict-reconfig-check. The same run is played again without it, or with it.',
  upgradeTo: (p: { release: string }) => `Upgrade to etcd ${p.release}`,
  nowRuns: (p: { name: string; release: string }) => `${p.name} runs ${p.release}`,
  willRun: (p: { name: string; release: string }) => `${p.name} will run ${p.release}`,
  upgradeNow: (p: { name: string }) => `Upgrade ${p.name}`,
  clusterFollows: (p: { release: string }) =>
    `The cluster is ${p.release}: by itself, a few seconds after the last one`,
  oneByOne: (p: { version: string }) =>
    `The cluster is ${p.version}. One at a time, so that a majority is always there; the leader last.`,
  notRaised: (p: { version: string }) =>
    `Wait a few seconds: ${p.version === '' ? 'the cluster has not agreed on its version yet' : `the cluster is still ${p.version}`}.`,
  mayGoBack: (p: { version: string }) =>
    `The cluster is still ${p.version}: until the last member follows, you can go back.`,
  now: 'Now',
  addAllowed: (p: { member: string }) => `Add ${p.member} first: allowed`,
  addRefused: (p: { member: string }) => `Add ${p.member} first: refused`,
  addNotYet: (p: { member: string; at: string }) => `Add ${p.member} first: refused until ${p.at} s`,
  addLoses: (p: { member: string }) => `Add ${p.member} first: takes the majority`,
  removeAllowed: (p: { member: string }) => `Remove ${p.member} first: allowed`,
  removeRefused: (p: { member: string }) => `Remove ${p.member} first: refused`,
  addStuck: (p: { member: string }) => `Add ${p.member} first: cannot be committed`,
  removeStuck: (p: { member: string }) => `Remove ${p.member} first: cannot be committed`,
  stuck: (p: { up: number; voters: number; needed: number }) =>
    `A change is an entry too: ${p.needed} of ${p.voters} must store it, and ${p.up} ${pluralize(p.up, 'is', 'are')} up and in touch.`,
  away: (p: { asked: string; away: readonly string[]; young: readonly string[] }) =>
    `Not connected to ${p.asked}: ${p.away.join(', ')}.${p.young.length === 0 ? '' : ` For less than 5 s: ${p.young.join(', ')}.`}`,
  tooYoung: (p: { asked: string; names: readonly string[] }) =>
    `etcd counts a member once it has been connected to ${p.asked} for 5 s. Too young yet: ${p.names.join(', ')}.`,
  goOnUntil: (p: { at: string }) => `Go on until ${p.at} s`,
  runs: (p: { up: number; voters: number; needed: number }) =>
    `${p.up} of ${p.voters} ${pluralize(p.voters, 'voter', 'voters')} ${pluralize(p.up, 'is', 'are')} up and in touch, ${p.needed} ${pluralize(p.needed, 'is', 'are')} needed.`,
  loses: (p: { up: number; voters: number; needed: number; name: string }) =>
    `${p.name} counts at once and has not started: ${p.up} of ${p.voters} would be up and in touch, ${p.needed} would be needed.`,
  addVoter: (p: { name: string }) => `Add ${p.name}`,
  addLearner: (p: { name: string }) => `Add ${p.name} as learner`,
  asLearner: 'as learner',
  promote: (p: { name: string }) => `Promote ${p.name}`,
  remove: (p: { name: string }) => `Remove ${p.name}`,
  stand: (p: { name: string }) => `Let ${p.name} stand for election now`,
  transfer: (p: { name: string }) => `Hand over to ${p.name}`,
  update: (p: { name: string }) => `Update ${p.name}…`,
  actionsOf: (p: { name: string }) => `Membership of ${p.name}`,
  address: (p: { url: string }) => (p.url === '' ? 'peer URL unknown' : `peer URL ${p.url}`),
  peerURL: (p: { name: string }) => `Peer URL of ${p.name}`,
  urlForm: 'http://host:port, several with commas',
  send: 'Update',
  cancel: 'Cancel',
  learnerAt: (p: { match: number; last: number; percent: number }) =>
    `${p.match} of ${p.last} entries, ${p.percent} %; it can be promoted from 90 % on`,
  answer: 'Last change',
  pages: 'What is shown of the members',
  serverLog: 'Server log',
  serverLogs: 'Server logs',
  logOf: (p: { name: string }) => `Server log of ${p.name}`,
  whose: 'of',
  everybody: 'everybody',
  namesForIds: 'names for ids',
  noLines: 'Nothing has been logged yet.',
  waiting: (p: { to: string }) => `asked ${p.to}, no answer yet`,
  joint: 'Several at once (joint consensus)',
  jointNote:
    'etcd’s raft library can change several voters in one step; etcd’s API offers one at a time. Until the step ends, a majority of the incoming voters and one of the outgoing voters must agree.',
  votersToBe: 'Voters to be',
  explicit: 'stay joint until told to leave',
  goJoint: 'Enter the joint configuration',
  leaveJoint: 'Leave the joint configuration',
  autoLeave: 'The leader proposes the end by itself, once it has applied the beginning.',
  incoming: (p: { voters: number; quorum: number; up: number }) =>
    `incoming: ${p.quorum} of ${p.voters} needed, ${p.up} up and in touch`,
  outgoing: (p: { voters: number; quorum: number; up: number }) =>
    `outgoing: ${p.quorum} of ${p.voters} needed, ${p.up} up and in touch`,
  table: 'Members and their status',
  clientURLs: 'client URLs',
  version: 'version',
  dbSize: 'db size',
  raftTerm: 'raft term',
  errors: 'errors',
  addAgain: (p: { name: string }) => `Add ${p.name} again`,
  wipe: (p: { name: string }) => `Delete ${p.name}’s data dir`,
  againNote: (p: { name: string }) =>
    `Its id never comes back. ${p.name} may be added again under a new one, and starts on an empty data dir.`,
} as const
