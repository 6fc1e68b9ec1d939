/** The invariants that `src/sim/cluster/checkers` checks, and the damage that each checker can report. */
import type { Name } from './name.ts'
import type { SimMicros } from './position.ts'

/** Raft's five safety properties, then what etcd guarantees to its clients, then availability. */
export const INVARIANT_NAMES = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  'durability-of-acknowledged-writes',
  'linearizability',
  'revision-monotonicity',
  'members-agree',
  'watch-delivery',
  'lease-ttl',
  'prompt-commit',
  'check-quorum',
  'pre-vote',
  'strict-reconfig-check',
  'no-fatal-exit',
] as const
export type InvariantName = (typeof INVARIANT_NAMES)[number]

type Numbers<K extends string> = Readonly<Record<K, number>>
type One = { readonly member: Name }
/** `other` got there first. */
type Two = One & { readonly other: Name }

/** The values that a checker has seen, for each kind of damage. */
export interface DamageFacts {
  'two-leaders': Two & Numbers<'term'>
  'leader-truncated': One & Numbers<'from' | 'last'>
  'logs-differ': Two & Numbers<'index' | 'term'>
  'entry-missing': One & Numbers<'leaderTerm' | 'index' | 'term'>
  'entries-differ': Two & Numbers<'index' | 'term' | 'otherTerm'>
  'results-differ': Two & Numbers<'index' | 'revision' | 'otherRevision'>
  'write-unsafe': Numbers<'index' | 'term'>
  'stale-reply': { readonly command: string } & Numbers<'revision' | 'seen'>
  'out-of-order': One & Numbers<'index' | 'revision' | 'lastIndex' | 'lastRevision'>
  'data-differs': Two & Numbers<'revision'>
  'watch-repeats': { readonly client: string } & Numbers<'revision' | 'reached'>
  'watch-skips': { readonly client: string; readonly key: string } & Numbers<'missed'>
  'lease-revoked': { readonly lease: string }
  'commit-stalled': One & Numbers<'index'>
  'leader-alone': One & Numbers<'term'> & { readonly micros: SimMicros }
  'leader-disrupted': One & Numbers<'term'> & { readonly leader: Name }
  'quorum-lost': One & Numbers<'has' | 'voters' | 'needs'>
  'fatal-exit': One & { readonly text: string }
}

/** What went wrong when an invariant was violated. */
export type Damage = { [K in keyof DamageFacts]: { readonly kind: K } & DamageFacts[K] }[keyof DamageFacts]
