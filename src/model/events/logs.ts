import type { ProgressState } from '../pb/raft-state.ts'
import type { LogPoint } from '../pb/raft-state.ts'
import type { Name } from '../name.ts'
import type { EntryFacts, EntryKind } from './entry-facts.ts'
import type { EventTable } from './event-spec.ts'

export type LogFacts =
  | {
      readonly kind: 'appended'
      readonly member: Name
      readonly first: number
      readonly last: number
      readonly term: number
      readonly own: boolean
      readonly entries: readonly EntryFacts[]
    }
  /** `entries`: what was struck, as far as it was told when a leader appended it. */
  | {
      readonly kind: 'truncated'
      readonly member: Name
      readonly from: number
      readonly last: number
      readonly oldTerm: number
      readonly newTerm: number
      readonly entries: readonly EntryFacts[]
    }
  | {
      readonly kind: 'append-refused'
      readonly member: Name
      readonly leader: Name
      readonly prev: LogPoint
      readonly ownTerm: number
      readonly hint: LogPoint
    }
  | {
      readonly kind: 'progress'
      readonly member: Name
      readonly peer: Name
      /** The state told last; null when this is the first since it leads, or since the peer is a member. */
      readonly before: ProgressState | null
      readonly state: ProgressState
      readonly match: number
      readonly next: number
      readonly paused: boolean
      readonly inflight: number
    }
  /**
   * `term` is the member's own. `runs`: of a leader's commit the terms of the entries, from where each begins on. `stored`: of
   * `voters`, those that it knows to have `to` on disk, itself included; none in a joint configuration.
   */
  | {
      readonly kind: 'committed'
      readonly member: Name
      readonly from: number
      readonly to: number
      readonly term: number
      readonly leads: boolean
      readonly runs: readonly LogPoint[]
      readonly stored: readonly Name[]
      readonly voters: number
    }
  | {
      readonly kind: 'applied'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly entry: EntryKind
      readonly revision: number
    }

const changesState = ({
  before,
  state,
}: {
  readonly before: ProgressState | null
  readonly state: ProgressState
}): boolean => before !== null && before !== state

/** What becomes of the log's entries. */
export const LOGS = {
  appended: {
    hashed: ['member', 'first', 'last', 'term'],
    learnt: 'said',
    rank: ({ own, entries }) => (own && entries.length > 0 ? 'other' : null),
  },
  truncated: { hashed: ['member', 'from'], learnt: 'said', rank: 'change', why: { scene: 'struck-out' } },
  'append-refused': {
    hashed: null,
    learnt: 'said',
    // Part of the search for where to strike: what comes of it is told first.
    rank: 'candidacy',
    why: { scene: 'learner' },
  },
  progress: {
    hashed: null,
    learnt: 'said',
    rank: null,
    isListed: changesState,
    why: {
      when: changesState,
      scene: ({ state }) => (state === 'StateSnapshot' ? 'away-too-long' : 'on-three-disks'),
    },
  },
  committed: {
    hashed: ['member', 'to'],
    learnt: 'said',
    rank: ({ leads }) => (leads ? 'commit' : null),
    why: { when: ({ leads }) => leads, scene: 'on-three-disks' },
  },
  applied: { hashed: ['member', 'index', 'term', 'revision'], learnt: 'drawn' },
} satisfies EventTable<LogFacts>
