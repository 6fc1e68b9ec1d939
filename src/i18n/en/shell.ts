import type { UserError } from '../../model/errors/user-error.ts'
import { formatList, pluralize } from './phrases.ts'
import type { SafetyRule } from '../../model/recording/config.ts'

export const shell = {
  tagline: 'A complete etcd cluster in a browser tab',
  cluster: 'Cluster status',
  term: (p: { term: number }) => `term ${p.term}`,
  leader: (p: { name: string }) => `leader ${p.name}`,
  leaderOf: (p: { name: string; term: number }) => `leader ${p.name} of term ${p.term}`,
  leaderAloneOf: (p: { name: string; term: number }) =>
    `leader ${p.name} of term ${p.term}, without a majority`,
  leaderAlone: (p: { name: string }) => `leader ${p.name}, without a majority`,
  noLeader: 'no leader',
  votersCanLose: (p: { voters: number; quorum: number; n: number }) =>
    `${p.voters} ${pluralize(p.voters, 'voter', 'voters')}, quorum ${p.quorum}, can lose ${p.n}`,
  votersNoQuorum: (p: { voters: number; quorum: number }) =>
    `${p.voters} ${pluralize(p.voters, 'voter', 'voters')}, quorum ${p.quorum}, no majority`,
  joint: (p: { now: number; old: number }) => `joint: majority of ${p.now} and of ${p.old}`,
  revision: (p: { n: number }) => `revision ${p.n}`,
  invariants: (p: { n: number }) => pluralize(p.n, '1 invariant', `${p.n} invariants`),
  invariantsWatched: (p: { n: number }) => `${p.n} invariants checked`,
  unchecked: 'not checked',
  uncheckedLogs: 'The given logs have no history, so Raft’s invariants are not checked',
  uncheckedWhy:
    'The history of these data dirs before they were copied is unknown, so the only check is that the members agree',
  uncheckedTampered:
    'Data that a member had acknowledged was removed from its disk, so only one check remains: whether the members hold the same keys',
  invariantsHold: (p: { n: number }) => `${p.n} invariants are checked at every step, and all of them hold`,
  invariantsTitle: 'Invariants',
  invariantsChecked: (p: { n: number }) => `${p.n} invariants are checked at every step`,
  holds: 'Holds',
  violated: 'Violated',
  broken: (p: { name: string; others: number }) =>
    `${p.name}${p.others === 0 ? '' : ` and ${p.others} more`} violated`,

  pages: 'Pages',
  playground: 'Playground',
  learn: 'Learn',
  teach: 'Teach',
  more: 'More',
  openFiles: 'Open real files…',
  dropFiles: 'Drop a data directory, snapshot or archive to start the cluster from it',
  details: 'Details',
  detailsHint: 'console, disk, server log',
  pageLinkCopied: 'Link copied.',
  showAll: 'Show everything',
  showLess: 'Show less',
  takeTour: 'Take the tour',
  share: 'Share',
  copyLink: 'Copy link',
  copyEmbedCode: 'Copy embed code',
  embedNeedsFiles: (p: { command: string }) => `Add its files to your site with “${p.command}”.`,
  embedCodeCopied: 'Embed code copied. Paste it into the HTML of your page.',
  copyStory: 'Copy as story',
  draftingStory: 'Writing the story…',
  storyCopied: 'Story copied. Paste it into a Markdown file, and edit its captions.',
  storySaved: 'The clipboard is unavailable, so the story was saved as a file.',
  exactTimes: 'The outcome depends on timing, so each line has its exact time.',
  draftTitle: 'My etcd story',
  'draft.no-actions': 'Write a key or crash a member first: each action becomes a step of the story.',
  'draft.unplayable':
    'A story cannot replay this run within its limits: play a shorter one, or copy the link.',
  'draft.too-long': 'This run exceeds a story’s limits: reset it, and play only the part that you need.',
  notSaved: 'Not saved: this browser’s storage is full or blocked.',
  saveFiles: (p: { n: number }) => (p.n === 1 ? 'Save as a file' : `Save as ${p.n} files`),
  outdatedRun:
    'This is an outdated copy of your cluster. Its last actions were not saved, because the browser’s storage was full.',
  privateOpen: 'Sharing is off, because this run starts from your files.',
  storyLinkCopied: 'Link copied: it plays your story.',
  tooLargeForLink: 'This run is too large for a link. Undo its largest writes, and try again.',
  linkCopied: 'Link copied: it opens at this moment.',
  theme: (p: { theme: string }) => `Theme: ${p.theme}`,
  themeLight: 'light',
  themeDark: 'dark',
  themeAuto: 'system',
  motion: 'Reduce motion',
  help: 'Shortcuts and legend',
  closeHelp: 'Close',

  skipToActions: 'Skip to the actions',
  skipToCaption: 'Skip to the caption',
  skipToColumn: 'Skip to the demos and the history',
  skipToMain: 'Skip to the main content',
  elected: (p: { name: string; term: number }) => `${p.name} won the election for term ${p.term}.`,

  stage: 'Stage',
  panel: 'Panel',
  timeline: 'Timeline',
  column: 'Demos and history',
  narration: 'What just happened',
  split: 'Panel width',
  sheet: 'Panel height',
  openWhole: 'Open in etcdscope',

  failedTitle: 'The cluster could not be opened.',
  reload: 'Reload the page',
  haltedTitle: 'The simulation has stopped.',
  haltedText: (p: { message: string; at: string }) => `At ${p.at}: ${p.message}`,
  copyRecording: 'Copy recording',
  recordingCopied: 'Recording copied.',
  notCopied: 'This browser blocked access to the clipboard.',
  openAtStart: 'Open this run at its start',
  startAgain: 'Start again',
  partFailed: 'This part of the page could not be loaded.',
  renderFailed: 'This part of the page failed to render. Your cluster is not affected.',
  retry: 'Try again',
  /** `text` is the English error message. Other languages format their own from the structured error. */
  userError: (p: { text: string; error: UserError | null }) => p.text,
  lineFailed: (p: { label: string; reason: string }) => `“${p.label}” failed: ${p.reason}`,
  openRelease: (p: { version: string }) => `Open it in etcdscope ${p.version}`,
  dismiss: 'Dismiss',
  simulating: 'Simulating the run…',
  cancel: 'Cancel',
  undo: 'Undo',
  redo: 'Redo',
}

export const panel = {
  panels: 'Panels',
  close: 'Close Details',
  subject: 'Story',
  disk: 'Disk',
  'server-log': 'Server log',
  console: 'Console',
  covered: 'Hidden, because it would reveal the answer.',
  showWal: 'Show the WAL on the stage',

  votersHold: (p: { acked: number; stored: number; quorum: number }) =>
    `${p.acked} counted, ${p.stored} stored and not counted, quorum ${p.quorum}`,
}

export const jump = {
  goOn: 'Run until',
  'until leader': 'a leader is elected',
  'until committed': 'all requests finish',
  'until healthy': 'all members catch up',
}

/** The control bar of an embed. */
export const embed = {
  progress: 'Progress',
  takeOver: 'Take over',
  takeOverHint: 'Turn this moment into a playground',
  startOver: 'Start over',
  showMe: 'Show me',
  'no-quorum': 'Too few servers are running, or can reach each other.',
  'no-leader': 'Nobody leads now. Whose timer will run out first?',
  noTimers: 'Nobody leads now, and no election starts by itself.',
  electing: (p: { name: string }) => `${p.name} is asking for votes…`,
  leads: (p: { name: string; up: number; of: number }) =>
    `${p.name} leads, with ${p.up} of ${p.of} servers running.`,
  lostData: (p: { name: string }) => `${p.name} has lost its data, so it can’t safely rejoin as it is.`,
  catchingUp: (p: { name: string }) => `${p.name} is catching up…`,
  notAdded: (p: { name: string }) => `${p.name} has to be added to the cluster first.`,
  needsLeader: 'Wait for an election, which needs a majority of the members.',
  needsFollower: 'Restart a member first.',
  wouldLackQuorum: (p: { name: string; quorum: number; up: number }) =>
    `A member is unreachable. With ${p.name}, the quorum would be ${p.quorum}, but only ${p.up} would be running.`,
}

export const timeline = {
  timeline: 'Timeline',
  leftBranch: 'You left a branch. Undo brings back your later actions',
  hidden: 'hidden until you answer',
  playbackControls: 'Playback',
  virtual: 'virtual',
  stepBack: 'Step back',
  play: 'Play',
  pause: 'Pause',
  waitsForYou: 'Waiting for you',
  pauseWhileHeld: 'Pause. Waiting for you',
  timeWaits: 'Time waits',
  inPast: 'This is a replay',
  backToNow: 'Back to now',
  stillPaused: 'Time is paused',
  playOn: 'Let it run',
  step: 'Step',

  menu: 'Speed, steps and jumps',
  speedIs: (p: { speed: string }) => `Speed: ${p.speed}`,
  speed: 'Speed',
  auto: 'Auto',
  'speed paused': () => 'Time is paused.',
  'speed waiting': () => 'Time waits for you.',
  'speed held': () => 'Time is held for reading.',
  'speed skipped': () => 'A wait is being skipped.',
  'speed idle': () => 'Time is slowed for heartbeats.',
  'speed slowed': (p: { speed: string }) => `Time is slowed to ${p.speed}.`,
  slower: 'Slower',
  faster: 'Faster',
  speedFactor: (p: { factor: string }) => `Speed factor ${p.factor}`,
  stepTo: 'Step size',
  'step caption': 'by caption',
  'step event': 'by event',
  'step message': 'by message',

  idle: 'paused: no activity',
  halted: 'stopped',
  ended: 'one-hour limit reached',

  sliderValue: (p: { time: string; seen: string }) => `${p.time} of ${p.seen} played`,
}

/** Texts of the action bar and its menu. */
export const actions = {
  title: 'Cluster actions',
  selection: 'Selection',
  more: 'More actions',
  write: 'Write a key',
  writeHint: 'Put a sample key and value',
  writeAt: (p: { name: string }) => `Write to ${p.name}`,
  read: 'Read',
  readHint: 'Get the last written key',
  readAt: (p: { name: string }) => `Read ${p.name}`,
  writeTen: 'Write 10 times',
  customRequest: 'Custom request…',
  addLearner: 'Add a learner',
  traffic: 'Background traffic',
  newCluster: 'New cluster…',
  crashMember: (p: { name: string }) => `Crash ${p.name}`,
  restartMember: (p: { name: string }) => `Restart ${p.name}`,
  removeMember: (p: { name: string }) => `Remove ${p.name}`,
  addMember: 'Add member',
  reset: 'Reset',
  resetHint: 'Start over with a healthy cluster',

  'write-ten': 'Write 10',
  delete: (p: { key: string }) => `Delete “${p.key}”`,
  watch: (p: { key: string }) => `Watch “${p.key}”`,
  stopWatch: 'Stop watching',
  deleteShort: 'Delete',
  watchShort: 'Watch',
  lease: 'Lease a key',
  leaseShort: 'Lease',
  txn: 'Transaction',
  txnShort: 'Txn',
  lookUpShort: 'Look up',
  shrink: 'Shrink the file',
  shrinkShort: 'Shrink',
  'fill-page': 'Write 4 kB',
  lookUp: (p: { key: string }) => `Look up “${p.key}”`,
  compactAll: 'Compact all history',
  defragment: 'Defragment',
  defragmentAll: 'Defragment every member',
  disarm: 'Disarm the alarm',
  'torn-write': 'Crash during a write',
}

/** Texts of the status pill. A state is followed by the count. */
export const status = {
  label: 'Cluster status',
  'no-quorum': 'No quorum: ',
  /** An own rule may need fewer members than that. */
  noMajority: 'No majority: ',
  electing: 'Electing: ',
  'no-leader': 'No leader: ',
  split: 'Split: ',
  leaderCutOff: 'Leader cut off: ',
  learnerCutOff: 'Learner cut off: ',
  /** With `hasNonVoters`, the stage has more members than are counted: a learner, or one that is joining or leaving. */
  count: (p: {
    n: number
    voters: number
    hasNonVoters: boolean
    isSplit: boolean
    quorum: number | null
  }) => {
    const voters = pluralize(p.voters, 'voter', 'voters')
    // A phone has no room for "voters connected".
    const [up, connected] = p.hasNonVoters ? [`${voters} up`, voters] : ['up', 'connected']
    return `${p.n} of ${p.voters} ${p.isSplit ? connected : up}${p.quorum === null ? '' : `, ${p.quorum} needed`}`
  },
  outgoing: (p: { count: string }) => `old voters: ${p.count}`,
  countedBy: (p: { name: string }) => `by ${p.name}’s member list`,
}

/** What happens in a run without each safety rule. */
export const withoutRule = {
  'stale-log-vote-check': 'members vote for any log, however stale',
  'persist-vote': 'a restart forgets the vote',
  'fsync-before-answer': 'writes are acknowledged before their fsync',
  'commit-own-term': 'a leader commits older terms’ entries by count',
  'log-matching-check': 'followers append after any entry',
  'majority-quorum': 'less than a majority is enough',
  'read-index-confirmation': 'a leader reads without confirming its leadership',
  'no-op': 'a new leader appends nothing',
  'pre-vote': 'a member starts an election without asking first',
  'check-quorum': 'a leader without a majority stays on',
  'strict-reconfig-check': 'membership changes that risk the quorum are accepted',
} satisfies Readonly<Record<SafetyRule, string>>

/** Short statement of each safety rule, also shown after "Rule off:". */
const names = {
  'stale-log-vote-check': 'vote only for an up-to-date log',
  'persist-vote': 'persist a vote before granting it',
  'fsync-before-answer': 'fsync a write before acknowledging it',
  'commit-own-term': 'a leader counts only entries of its own term',
  'log-matching-check': 'a new entry must match the log before it',
  'majority-quorum': 'a majority must agree',
  'read-index-confirmation': 'ReadIndex: confirm leadership before a read',
  'no-op': 'a new leader appends a no-op entry',
  'pre-vote': 'win a pre-vote before starting an election',
  'check-quorum': 'CheckQuorum: a leader without a majority steps down',
  'strict-reconfig-check': 'reject membership changes that risk quorum loss',
} as const satisfies Readonly<Record<SafetyRule, string>>

export const rules = {
  ...names,
  off: (p: { rules: string }) => `Rule off: “${p.rules}”`,
  severalOff: (p: { n: number }) => pluralize(p.n, 'A rule is off', `${p.n} rules are off`),
  own: (p: { rules: readonly string[] }) =>
    `Your own ${pluralize(p.rules.length, 'rule', 'rules')}: ${p.rules.join(', ')}`,
  ownBrief: (p: { n: number }) => pluralize(p.n, 'Your rule', 'Your rules'),
  rafts: 'Raft’s rule',
  replayWithRafts: 'Replay with Raft’s rules',
  startWithRafts: 'Start over with Raft’s rules',
  linkNote: 'Anyone who opens the link sees which rule is off or replaced.',
}

export const showMe = {
  title: 'Show me',
  demo: 'Demo',
  steps: 'Steps',
  more: (p: { n: number }) => `${p.n} more demos`,
  isNew: 'New to etcd?',
  readArticle: 'Read how it works',
  end: 'End the demo',
  'from-demo': 'This is a demo’s cluster.',
  'from-story': 'This is a story’s cluster.',
  'from-link': 'This cluster is from a link.',
  'from-new': 'This is a new cluster.',
  recent: 'Recent clusters',
  recentMenu: 'Recent clusters…',
  recentIntro: 'This browser keeps the last few clusters that you have worked on.',
  noRecent: 'There is no other cluster yet.',
  recentRun: (p: { members: number; actions: number; seconds: string }) =>
    `${pluralize(p.members, '1 member', `${p.members} members`)}, ${pluralize(p.actions, '1 action', `${p.actions} actions`)}, ${p.seconds} s`,
  'kept-demo': 'from a demo',
  'kept-story': 'from a story',
  'kept-link': 'from a link',
  back: 'Back to my cluster',
  reset: 'Reset to defaults',
  'not-voter': (p: { member: string }) =>
    `${p.member} is not a voter, or does not know it yet, so it cannot ask for votes.`,
  'nothing-to-corrupt': (p: { member: string }) => `${p.member}’s WAL has no intact, fsynced record left.`,
  'cannot-start': (p: { member: string }) =>
    `${p.member} cannot run, because its data is lost or its disk fails.`,
  'nobody-ahead': (p: { member: string }) =>
    `No voter has a newer log than ${p.member}, and no write succeeds without it. Repair the other members, and ask again.`,
  'no-answer': (p: { member: string }) =>
    `No member would compare logs with ${p.member} in time. Repair the other faults, and ask again.`,
  'member-limit': (p: { max: number; joining: readonly string[] }) =>
    p.joining.length === 0
      ? `The playground has room for ${p.max} members, so remove one before you add another.`
      : `Counting ${formatList(p.joining)}, you have ${p.max} members. The playground has no room for more.`,
  'fixed-members': 'The members cannot change in a run with your own rule.',
  'vote-check-off':
    'This shows Raft rejecting a stale log, but this run has turned off or replaced a rule that it needs.',
  'write-rejected': (p: { text: string }) => `etcd rejects your writes: “${p.text}”.`,
}
