import type { SafetyRule } from '../../model/recording/config.ts'
import { pluralize } from './phrases.ts'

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

export const safetyRuleTexts = {
  ...names,
  off: (p: { rules: string }) => `Rule off: “${p.rules}”`,
  severalOff: (p: { n: number }) => pluralize(p.n, 'A rule is off', `${p.n} rules are off`),
  linkNote: 'Anyone who opens the link sees which rule is off.',
} as const
