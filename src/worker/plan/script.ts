import type { Name } from '../../model/name.ts'
import type { PlanObstacle } from '../../model/steps/plan.ts'
import type { PlanResult, Rehearsal } from './rehearsal.ts'
import type { FeaturedPart } from '../../model/frames/emphasis.ts'

/** Tries to bring about an event. It may change `rehearsal`, which is a copy. `inside` is the opened member. */
export type Attempt = (rehearsal: Rehearsal, inside: Name | null) => PlanResult

/** A way to bring about an event from any state. If an attempt fails, the planner repairs the cluster and tries again. */
export interface Script {
  /** Returns why no repair can make the event possible, or null. */
  readonly obstacle?: (from: Rehearsal) => PlanObstacle | null
  readonly attempt: Attempt
}

/**
 * The script of a demo. The planner turns the background traffic off first, and afterward restores every fault to what it
 * was (faults.ts), so a script may end with members down and links cut.
 */
export interface DemoScript extends Script {
  /** The parts of the picture that all of its steps feature. */
  readonly parts: readonly FeaturedPart[]
  /** Tries the contrasting case, from the state in which the demo began. */
  readonly whatIf: Attempt
}
