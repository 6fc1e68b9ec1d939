import type { ReplyStatus } from '../../../../model/events/trace.ts'
import { pluralize } from '../../../../web/i18n/en/phrases.ts'

/** Describes the outcome of a write from the client's point of view. */
const describeOutcome = (status: ReplyStatus): string =>
  status === 'ok' ? 'succeeds' : status === 'error' ? 'fails' : 'gets no response'

export const texts = {
  title: 'Two runs',
  same: 'Same seed, same actions, one difference.',
  close: 'Close B',
  keep: 'Keep B',
  keepHint: 'Continue with this run only.',
  noRun: 'This run cannot be replayed with that change:',

  setting: 'With another setting',
  rule: 'Without one rule',
  preVote: (p: { on: boolean }) => (p.on ? 'pre-vote on' : 'pre-vote off'),
  checkQuorum: (p: { on: boolean }) => (p.on ? 'CheckQuorum on' : 'CheckQuorum off'),
  electionMs: (p: { ms: number }) => `election timeout ${p.ms} ms`,
  members: (p: { n: number }) => pluralize(p.n, '1 member', `${p.n} members`),
  release: (p: { release: string }) => `etcd ${p.release}`,
  anyRelease: 'any release',
  everyRule: 'every rule on',
  without: (p: { rules: string }) => `off: ${p.rules}`,
  back: (p: { rule: string }) => `on again: ${p.rule}`,

  identical: 'No significant difference so far.',
  part: (p: { at: string }) => `The runs diverge at ${p.at}`,
  goThere: 'Go to the divergence',
  campaigns: (p: { member: string; term: number }) => `${p.member} campaigns in term ${p.term}`,
  leads: (p: { member: string; term: number }) => `${p.member} leads in term ${p.term}`,
  committed: (p: { index: number; term: number }) => `entry ${p.index} of term ${p.term} is committed`,
  answered: (p: { text: string; status: ReplyStatus }) => `${p.text} ${describeOutcome(p.status)}`,
  later: (p: { words: string; after: string }) => `${p.words}, ${p.after} later`,
  needsStory: 'In most runs this rule makes no difference.',
  playStory: 'Play a run where it does',
  never: 'does not happen',

  figures: 'Statistics for both runs',
  upTo: (p: { at: string }) => `up to ${p.at}`,
  leaders: 'elections won',
  leaderless: 'without a leader',
  writes: 'writes succeeded',
  refused: 'failed',
  unknown: 'without a response',
  written: 'written to the logs',
  broken: 'invariants violated',
  lines: 'Leaders over time in both runs',
} as const
