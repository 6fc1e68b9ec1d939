import type { Name } from '../../name.ts'
import type { SimMicros } from '../../position.ts'

/** What somebody on call sees of the cluster. */
export interface DrillQuestion {
  readonly about: 'drill'
}

export interface DrillView {
  /** Since when each open write of the app waits, oldest first. */
  readonly waiting: readonly SimMicros[]
  /** Its writes that came to nothing since one was answered last, and when the first of them did; null: the last one was answered. */
  readonly failed: number
  readonly since: SimMicros | null
  /** How long the write took that was answered last; null before there was one. */
  readonly took: SimMicros | null
  /** All that came to nothing in the whole run. */
  readonly unanswered: number
  /** What the servers wrote in the whole run, the newest last. */
  readonly logs: readonly FoldedLine[]
}

/** A line that a server wrote so often, with other numbers in it. */
export interface FoldedLine {
  readonly member: Name
  /** As it was written last, and when. */
  readonly text: string
  readonly at: SimMicros
  readonly count: number
}
