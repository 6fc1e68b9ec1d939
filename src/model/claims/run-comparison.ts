import type { ReplyStatus } from '../events/trace.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'

/** A milestone used to compare two runs: a campaign, an election win, a commit or a client response. */
export type RunMilestone = { readonly at: SimMicros } & (
  | { readonly kind: 'campaigns'; readonly member: Name; readonly term: number }
  | { readonly kind: 'leads'; readonly member: Name; readonly term: number }
  /** An entry was committed, recorded when the first member learned of it. */
  | { readonly kind: 'committed'; readonly index: number; readonly term: number }
  /** A client received a response. `text` is the request as a command line. */
  | { readonly kind: 'answered'; readonly client: Name; readonly text: string; readonly status: ReplyStatus }
)

/** Summary statistics of a run up to a given time. */
export interface RunStats {
  /** The number of elections won. */
  readonly leaders: number
  readonly leaderlessMicros: SimMicros
  /** Write counts by outcome: succeeded, rejected, and unknown to the client. */
  readonly answered: number
  readonly refused: number
  readonly unknown: number
  /** Total bytes that all members wrote to their WALs. */
  readonly writtenBytes: number
}

/**
 * The first milestone that differs between two runs or comes much later in one. A side is null if it never reached the
 * milestone.
 */
export interface RunDivergence {
  readonly at: SimMicros
  readonly a: RunMilestone | null
  readonly b: RunMilestone | null
}

/** A comparison of two runs up to the same simulated time. */
export interface RunComparisonResult {
  readonly until: SimMicros
  /** Where the runs diverge, or null if they differ only by milliseconds so far. */
  readonly divergence: RunDivergence | null
  readonly a: RunStats
  readonly b: RunStats
}
