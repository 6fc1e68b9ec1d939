import type { RaftRole, TermAndIndex } from '../raft-state.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { TraceEventSpecTable } from './event-spec.ts'

/**
 * Why a process exited: it was `removed` from the cluster, hit a `fatal` error, or was shut down on request (`clean`).
 */
export type ProcessStopReason = 'removed' | 'fatal' | 'clean'

/**
 * A repair made at startup: truncating the WAL's torn tail (`log`) or setting aside a broken snapshot file
 * (`snapshot`).
 */
export type StartupRepair = 'log' | 'snapshot'

/** The members that `--force-new-cluster` removes, and the learners that it overlooks (etcd issue 20896). */
export interface ForcedStart<Member> {
  readonly removed: readonly Member[]
  readonly keptLearners: readonly Member[]
}

export type ProcessLifecycleEvent =
  | {
      readonly kind: 'started'
      readonly member: Name
      readonly restart: boolean
      readonly term: number
      readonly last: TermAndIndex
      readonly commit: number
      /** Repairs that the process made to its data dir at startup. */
      readonly repairs: readonly StartupRepair[]
      /** The number of entries that Raft had discarded and the replay has brought back (etcd issue 22442), if any. */
      readonly resurrected?: number
      /** Set for a start with `--force-new-cluster`. */
      readonly forced?: ForcedStart<Name>
    }
  | {
      readonly kind: 'crashed'
      readonly member: Name
      readonly role: RaftRole
      readonly lostEntries: number
      readonly lostBytes: number
      /** The total number of bytes that the member's files lost in the crash. Part of the trace hash. */
      readonly shrankBy: number
      /** Set if the crash left a `torn` record, or lost entries that a `lying` fsync had reported as saved. */
      readonly diskFault?: 'torn' | 'lying'
    }
  /** A process exited without losing data. `text` is its last log line, or '' after a clean exit. */
  | {
      readonly kind: 'stopped'
      readonly member: Name
      readonly why: ProcessStopReason
      readonly text: string
    }
  /** A process that is shutting down waits for clients with open watch or keep-alive streams, at most until `until`. */
  | {
      readonly kind: 'closing'
      readonly member: Name
      readonly clients: readonly Name[]
      readonly until: SimMicros
    }
  | { readonly kind: 'paused'; readonly member: Name }
  | { readonly kind: 'resumed'; readonly member: Name }

/** Specs of process lifecycle events: start, stop, crash, pause and resume. */
export const PROCESS_EVENT_SPECS = {
  started: {
    hashed: ['member', 'term', 'last', 'commit'],
    display: 'captioned',
  },
  crashed: {
    hashed: ['member', 'shrankBy'],
    display: 'captioned',
    why: { when: ({ lostEntries }) => lostEntries > 0, scene: 'lesson-crash-recovery' },
  },
  stopped: {
    hashed: ['member'],
    display: 'captioned',
    why: {
      when: ({ why, text }) => why === 'removed' || classifyFatalError(text) !== null,
      scene: ({ text }) => (classifyFatalError(text) === 'acked-entries-kept' ? 'stale-data-dir' : null),
    },
  },
  closing: { hashed: null, display: 'captioned' },
  paused: { hashed: ['member'], display: 'captioned' },
  resumed: { hashed: ['member'], display: 'captioned' },
} satisfies TraceEventSpecTable<ProcessLifecycleEvent>

/** Classifies the last log line of a crashed etcd process. Returns the ID of the rule that explains it, or null. */
export function classifyFatalError(text: string): keyof typeof FATAL_ERROR_PATTERNS | null {
  return FATAL_ERROR_IDS.find((id) => FATAL_ERROR_PATTERNS[id].test(text)) ?? null
}

const FATAL_ERROR_PATTERNS = {
  'acked-entries-kept': /^panic: tocommit/,
  'empty-dir': /already been bootstrapped/,
  'no-room': /no space left on device/,
  'only-copy': /database|freepages|v3 backend|mvccpb|smaller revision/,
  'last-voter': /removed all voters/,
  'hard-state': /state\.commit/,
  'torn-end':
    /crc mismatch|^(discovery failed: )?(wal|proto|unexpected EOF)|^failed to (read|open) WAL|cannot use none as id/,
} as const
const FATAL_ERROR_IDS = Object.keys(FATAL_ERROR_PATTERNS) as (keyof typeof FATAL_ERROR_PATTERNS)[]
