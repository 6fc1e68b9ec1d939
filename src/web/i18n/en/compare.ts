import type { ReplyStatus } from '../../../model/events/trace.ts'
import { pluralize } from './phrases.ts'

/** Describes the outcome of a write from the client's point of view. */
const describeOutcome = (status: ReplyStatus): string =>
  status === 'ok' ? 'is answered' : status === 'error' ? 'is refused' : 'gets no answer'

export const compareTexts = {
  title: 'Two runs',
  same: 'Same seed, same actions, one thing different.',
  close: 'Close B',
  keep: 'Keep B',
  keepHint: 'Goes on with this run alone.',
  noRun: 'This cannot be played again so:',

  setting: 'With another setting',
  rule: 'Without one rule',
  preVote: (p: { on: boolean }) => (p.on ? 'pre-vote on' : 'pre-vote off'),
  checkQuorum: (p: { on: boolean }) => (p.on ? 'check-quorum on' : 'check-quorum off'),
  electionMs: (p: { ms: number }) => `election time-out ${p.ms} ms`,
  members: (p: { n: number }) => pluralize(p.n, '1 member', `${p.n} members`),
  release: (p: { release: string }) => `etcd ${p.release}`,
  anyRelease: 'any release',
  everyRule: 'every rule on',
  without: (p: { rules: string }) => `off: ${p.rules}`,
  back: (p: { rule: string }) => `on again: ${p.rule}`,

  alike: 'So far nothing that matters is different.',
  part: (p: { at: string }) => `They part at ${p.at}`,
  goThere: 'Go to where they part',
  stands: (p: { member: string; term: number }) => `${p.member} stands for term ${p.term}`,
  leads: (p: { member: string; term: number }) => `${p.member} leads in term ${p.term}`,
  committed: (p: { index: number; term: number }) => `entry ${p.index} of term ${p.term} is committed`,
  answered: (p: { text: string; status: ReplyStatus }) => `${p.text} ${describeOutcome(p.status)}`,
  later: (p: { words: string; after: string }) => `${p.words}, ${p.after} later`,
  needsStory: 'In most runs this rule makes no difference.',
  playStory: 'Play one in which it does',
  never: 'nothing like it',

  figures: 'Both runs in figures',
  upTo: (p: { at: string }) => `up to ${p.at}`,
  leaders: 'elections won',
  leaderless: 'without a leader',
  writes: 'writes answered',
  refused: 'refused',
  unknown: 'without an answer',
  written: 'written to the logs',
  broken: 'promises broken',
  lines: 'Who led when, in both runs',
} as const
