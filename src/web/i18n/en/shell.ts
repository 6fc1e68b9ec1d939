import type { UserError } from '../../../model/recording/user-error.ts'
import { pluralize } from './phrases.ts'

export const appShellTexts = {
  taglineShort: 'An etcd cluster in a tab',
  tagline: 'A whole etcd cluster that lives in a browser tab',
  cluster: 'The cluster now',
  term: (p: { term: number }) => `term ${p.term}`,
  leader: (p: { name: string }) => `leader ${p.name}`,
  leaderOfShort: (p: { name: string; term: number }) => `${p.name} leads t${p.term}`,
  leaderOf: (p: { name: string; term: number }) => `leader ${p.name} of term ${p.term}`,
  leaderAloneOf: (p: { name: string; term: number }) =>
    `leader ${p.name} of term ${p.term}, no majority follows`,
  leaderAlone: (p: { name: string }) => `leader ${p.name}, no majority follows`,
  leaderAloneShort: (p: { name: string }) => `${p.name}, no majority`,
  noLeader: 'no leader',
  votersCanLose: (p: { voters: number; quorum: number; n: number }) =>
    `${p.voters} ${pluralize(p.voters, 'voter', 'voters')}, quorum ${p.quorum}, can lose ${p.n}`,
  votersNoQuorum: (p: { voters: number; quorum: number }) =>
    `${p.voters} ${pluralize(p.voters, 'voter', 'voters')}, quorum ${p.quorum}, no majority`,
  joint: (p: { now: number; old: number }) => `joint: majority of ${p.now} and of ${p.old}`,
  quorum: (p: { n: number }) => `quorum ${p.n}`,
  revision: (p: { n: number }) => `revision ${p.n}`,
  invariants: (p: { n: number }) => pluralize(p.n, '1 invariant', `${p.n} invariants`),
  invariantsWatched: (p: { n: number }) => `${p.n} invariants watched`,
  unjudged: 'not judged',
  unjudgedWhy:
    'Nobody knows what was promised before these data dirs were copied, so it is only checked that the members agree',
  unjudgedTampered:
    'Somebody took from a disk what its member had promised, so only one thing is still checked: whether the members hold the same keys',
  invariantsHold: (p: { n: number }) => `${p.n} invariants are checked at every step, and all of them hold`,
  broken: (p: { n: number }) => pluralize(p.n, '1 promise broken', `${p.n} promises broken`),

  lecture: 'Full screen',
  lectureHint: 'For a whole room: large picture, large words ( l )',
  compare: 'Compare',
  lessons: 'Lessons',
  showAll: 'Show everything',
  showAllHint: 'All of the instrument, now and at every visit',
  showLess: 'Show less',
  showLessHint: 'The servers and their lists',
  share: 'Share',
  create: 'Create',
  createHint: 'Make a task or a story of this run, or grade a class',
  'make-assignment': 'Make a task',
  'make-captions': 'Write a caption',
  'make-script': 'Run a script or a story',
  'make-grades': 'Grade the links of a class',
  embed: 'Embed',
  embedHint: 'Put this picture into a page of yours',
  savePicture: 'Save picture',
  pictureSaved: (p: { name: string }) => `Saved: ${p.name}`,
  pictureFailed: (p: { why: 'no-canvas' | 'too-large' | null }) =>
    p.why === 'no-canvas'
      ? 'The picture cannot be drawn: this browser has no canvas.'
      : p.why === 'too-large'
        ? 'The picture is too large for this browser.'
        : 'The picture could not be saved; try again.',
  shareHint: 'Copy a link to this very moment',
  privateOpen:
    'Links are off: files of yours are open in Inspect, or this run stands on them, and a link would not hold them.',
  linkCopied: 'Link copied: it opens on this very moment.',
  otherLanguage: '中文',
  otherLanguageShort: '中',
  otherLanguageName: '切换到中文',
  theme: (p: { theme: string }) => `Theme: ${p.theme}`,
  themeLight: 'light',
  themeDark: 'dark',
  themeAuto: 'as the system',
  motion: 'Reduce motion',
  help: 'Keys, signs and settings',
  closeHelp: 'Close',

  stage: 'Stage',
  panel: 'Panel',
  timeline: 'Timeline',
  narration: 'What just happened',
  split: 'Width of the panel',
  sheet: 'Height of the panel',
  allEvents: 'All events',
  openWhole: 'Open in etcdscope',

  failedTitle: 'The cluster could not start.',
  reload: 'Reload the page',
  haltedTitle: 'The simulation has stopped.',
  haltedText: (p: { claim: string; at: string }) => `At ${p.at}: ${p.claim}`,
  copyRecording: 'Copy recording',
  recordingCopied: 'Recording copied.',
  notCopied: 'This browser does not let a page copy.',
  startAgain: 'Start again',
  langFailed: 'The texts of this language could not be loaded, so the page speaks English.',
  partFailed: 'This part of the page could not be loaded.',
  tryAgain: 'Try again',
  crashedTitle: 'The page has stopped: a part of it failed to draw.',
  /** `text` is the English error message. Other languages format their own from the structured error. */
  refusal: (p: { text: string; error: UserError | null }) => p.text,
  openRelease: (p: { version: string }) => `Open it in etcdscope ${p.version}`,
  dismiss: 'Dismiss',
  undo: 'Undo',
  redo: 'Redo',
} as const
