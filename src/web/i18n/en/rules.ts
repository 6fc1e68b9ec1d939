import type { SafetyRule } from '../../../model/recording/config.ts'
import { pluralize } from './phrases.ts'

/** Short statement of each safety rule, also shown after "Rule off:". */
const names = {
  'stale-log-vote-check': 'vote only for a log as new as your own',
  'persist-vote': 'a vote is on disk before it is given',
  'fsync-before-answer': 'a write is on disk before it is confirmed',
  'commit-own-term': 'a leader counts only entries of its own term',
  'log-matching-check': 'a new entry must fit the one before it',
  'majority-quorum': 'more than half must agree',
  'read-index-confirmation': 'before a read, a leader asks whether it still leads',
  'no-op': 'a new leader begins with an empty entry',
  'pre-vote': 'ask whether you could win before you stand',
  'check-quorum': 'a leader that too few answer stops leading',
  'strict-reconfig-check': 'no change of members that could stop the cluster',
} as const satisfies Readonly<Record<SafetyRule, string>>

export const safetyRuleTexts = {
  ...names,
  off: (p: { rules: string }) => `Rule off: “${p.rules}”`,
  severalOff: (p: { n: number }) => pluralize(p.n, 'A rule is off', `${p.n} rules are off`),
  linkSays: 'Whoever opens the link sees which rule is off.',
} as const
