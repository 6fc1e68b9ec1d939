import type { UserError } from '../../../model/recording/user-error.ts'
import { pluralize } from './phrases.ts'

export const appShellTexts = {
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
  unjudged: 'not checked',
  unjudgedLogs: 'The given logs have no history, so Raft’s invariants are not checked',
  unjudgedWhy:
    'The history of these data dirs before they were copied is unknown, so the only check is that the members agree',
  unjudgedTampered:
    'Data that a member had acknowledged was removed from its disk, so only one check remains: whether the members hold the same keys',
  invariantsHold: (p: { n: number }) => `${p.n} invariants are checked at every step, and all of them hold`,
  broken: (p: { n: number }) => pluralize(p.n, '1 invariant violated', `${p.n} invariants violated`),

  pages: 'Pages',
  playground: 'Playground',
  learn: 'Learn',
  teach: 'Teach',
  inspect: 'Inspect',
  more: 'More',
  newCluster: 'New cluster…',
  details: 'Details',
  detailsHint: 'Logs, disks, keys, members, the console, metrics and the detailed timeline',
  createAssignment: 'Create an assignment',
  saveImageAs: (p: { format: string }) => `Save image as ${p.format}`,
  pageLinkCopied: 'Link copied.',
  lecture: 'Present',
  lectureHint: 'Presentation mode: a large stage and large captions ( l )',
  compare: 'Compare',
  lessons: 'Lessons',
  showAll: 'Show everything',
  skipTourHint: 'Skip the tour, now and on future visits',
  showLess: 'Show less',
  takeTour: 'Take the tour',
  share: 'Share',
  createHint: 'Turn this run into an assignment or a story, or grade submissions',
  embed: 'Embed',
  embedHint: 'Embed this view in your own page',
  savePicture: 'Save image',
  pictureSaved: (p: { name: string }) => `Saved: ${p.name}`,
  pictureFailed: (p: { why: 'no-canvas' | 'too-large' | null }) =>
    p.why === 'no-canvas'
      ? 'The image cannot be drawn: this browser does not support canvas.'
      : p.why === 'too-large'
        ? 'The image is too large for this browser.'
        : 'The image could not be saved; try again.',
  shareHint: 'Copy a link to this moment',
  privateOpen:
    'Sharing is off: your files are open in Inspect, or this run is based on them, and a link cannot include them.',
  linkCopied: 'Link copied: it opens at this moment.',
  theme: (p: { theme: string }) => `Theme: ${p.theme}`,
  themeLight: 'light',
  themeDark: 'dark',
  themeAuto: 'system',
  motion: 'Reduce motion',
  help: 'Shortcuts and legend',
  closeHelp: 'Close',

  stage: 'Stage',
  panel: 'Panel',
  timeline: 'Timeline',
  narration: 'What just happened',
  split: 'Panel width',
  sheet: 'Panel height',
  allEvents: 'All events',
  openWhole: 'Open in etcdscope',

  failedTitle: 'The cluster could not start.',
  reload: 'Reload the page',
  haltedTitle: 'The simulation has stopped.',
  haltedText: (p: { claim: string; at: string }) => `At ${p.at}: ${p.claim}`,
  copyRecording: 'Copy recording',
  recordingCopied: 'Recording copied.',
  notCopied: 'This browser blocked access to the clipboard.',
  startAgain: 'Start again',
  langFailed: 'This language could not be loaded, so the page is shown in English.',
  partFailed: 'This part of the page could not be loaded.',
  tryAgain: 'Try again',
  crashedTitle: 'The page has stopped: part of it failed to render.',
  /** `text` is the English error message. Other languages format their own from the structured error. */
  refusal: (p: { text: string; error: UserError | null }) => p.text,
  openRelease: (p: { version: string }) => `Open it in etcdscope ${p.version}`,
  dismiss: 'Dismiss',
  undo: 'Undo',
  redo: 'Redo',
} as const
