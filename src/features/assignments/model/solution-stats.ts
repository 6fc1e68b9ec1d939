import type { SimMicros } from '../../../model/position.ts'
import { totalDowntime, type AssignmentSolutionSummary } from './solution-summary.ts'

/** Statistics of one solution to an assignment. */
export interface SolutionStats extends Pick<AssignmentSolutionSummary, 'lines' | 'failed' | 'lost'> {
  /** The time taken to solve the assignment, or null if it was not solved. */
  readonly took: SimMicros | null
  readonly downtime: SimMicros
  readonly actions: number
}

export function toSolutionStats(summary: AssignmentSolutionSummary): SolutionStats {
  const { solved, took, lines, failed, lost, actions } = summary
  return {
    took: solved === null ? null : took,
    downtime: totalDowntime(summary),
    lines,
    actions: actions.length,
    failed,
    lost,
  }
}
