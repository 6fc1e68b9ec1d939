import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'

/** The state of the cluster as an on-call engineer sees it during a drill. */
export interface DrillSymptoms {
  /** The start time of each of the app's pending writes, oldest first. */
  readonly waiting: readonly SimMicros[]
  /**
   * The number of app writes that failed since the last success. `since` is the time of the first, or null if the last
   * write succeeded.
   */
  readonly failed: number
  readonly since: SimMicros | null
  /** The latency of the last successful write, or null if there has been none. */
  readonly took: SimMicros | null
  /** The total number of failed writes in the run. */
  readonly unanswered: number
  /** The servers' log lines for the whole run, newest last. */
  readonly logs: readonly GroupedLogLine[]
}

/** A server log line grouped with its repeats, which may differ only in their numbers. */
export interface GroupedLogLine {
  readonly member: Name
  /** The text of the latest occurrence; `at` is its time. */
  readonly text: string
  readonly at: SimMicros
  readonly count: number
}
