import type { ProgressState, SnapshotIgnored } from '../raft-state.ts'
import type { TermAndIndex } from '../raft-state.ts'
import type { Name } from '../name.ts'
import type { EntrySummary, EntryKind } from './entry-summary.ts'
import type { TraceEventSpecTable } from './event-spec.ts'

export type ReplicationEvent =
  | {
      readonly kind: 'appended'
      readonly member: Name
      readonly first: number
      readonly last: number
      readonly term: number
      readonly own: boolean
      readonly entries: readonly EntrySummary[]
    }
  /**
   * Conflicting entries were truncated. `entries` lists those for which a summary was emitted when a leader appended
   * them.
   */
  | {
      readonly kind: 'truncated'
      readonly member: Name
      readonly from: number
      readonly last: number
      readonly oldTerm: number
      readonly newTerm: number
      readonly entries: readonly EntrySummary[]
    }
  | {
      readonly kind: 'append-rejected'
      readonly member: Name
      readonly leader: Name
      readonly prev: TermAndIndex
      readonly ownTerm: number
      readonly hint: TermAndIndex
    }
  /** A MsgApp with entries `first`..`last` changed nothing, because the follower's log has them and goes on to `lastIndex`. */
  | {
      readonly kind: 'append-ignored'
      readonly member: Name
      readonly first: number
      readonly last: number
      readonly lastIndex: number
    }
  | (SnapshotIgnored & { readonly member: Name })
  | {
      readonly kind: 'progress'
      readonly member: Name
      readonly peer: Name
      /**
       * The previously reported state, or null for the first report since this leader was elected or the peer joined.
       */
      readonly before: ProgressState | null
      readonly state: ProgressState
      readonly match: number
      readonly next: number
      readonly paused: boolean
      readonly inflight: number
    }
  /**
   * The commit index advanced. `term` is the member's current term. On a leader, `runs` gives the first index of each
   * term among the entries, and `stored` lists the voters known to have `to` on disk, including itself (empty in a
   * joint configuration).
   */
  | {
      readonly kind: 'committed'
      readonly member: Name
      readonly from: number
      readonly to: number
      readonly term: number
      readonly leads: boolean
      readonly runs: readonly TermAndIndex[]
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
      /** Set if the entry created `revision`. */
      readonly change?: RevisionChange | undefined
    }

/** The rows of one revision. `key` and `effect` describe the first. */
export interface RevisionChange {
  readonly rows: number
  readonly key: string
  /** `recreated` is a put to a key whose tombstone is still in the key index. */
  readonly effect: 'put' | 'recreated' | 'deleted'
}

const changesState = ({
  before,
  state,
}: {
  readonly before: ProgressState | null
  readonly state: ProgressState
}): boolean => before !== null && before !== state

/** Specs of log replication events: append, truncate, commit and apply. */
export const REPLICATION_EVENT_SPECS = {
  appended: {
    hashed: ['member', 'first', 'last', 'term'],
    display: 'captioned',
  },
  truncated: {
    hashed: ['member', 'from'],
    display: 'captioned',
    why: { scene: 'figure-7' },
  },
  'append-rejected': {
    hashed: null,
    display: 'captioned',
    why: { scene: 'learner' },
  },
  'append-ignored': {
    hashed: null,
    display: 'captioned',
    why: { scene: 'figure-7' },
  },
  'snapshot-ignored': { hashed: null, display: 'captioned', why: { scene: 'snapshot-transfer' } },
  progress: {
    hashed: null,
    display: 'captioned',
    isNotable: changesState,
    why: {
      when: changesState,
      scene: ({ state }) => (state === 'StateSnapshot' ? 'snapshot-transfer' : 'figure-7'),
    },
  },
  committed: {
    hashed: ['member', 'to'],
    display: 'captioned',
    why: { when: ({ leads }) => leads, scene: 'lesson-log-replication' },
  },
  applied: { hashed: ['member', 'index', 'term', 'revision'], display: 'drawn' },
} satisfies TraceEventSpecTable<ReplicationEvent>
