import { comparePos, type Pos, type SimMicros } from '../../../model/position.ts'
import type { ShareLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import type { Recording } from '../../../model/recording/recording.ts'

/**
 * A summary of how someone worked through an assignment, up to its goal. Times are relative to the start of the
 * assignment.
 */
export interface AssignmentSolutionSummary {
  readonly solved: Pos | null
  /** The fingerprint of that position, or null without one. */
  readonly solvedFingerprint: ShareLinkFingerprint | null
  /** The time until the goal was reached or the attempt ended. */
  readonly took: SimMicros
  readonly actions: readonly { readonly after: SimMicros; readonly text: string }[]
  /** The number of console commands, including read-only and invalid ones. */
  readonly lines: number
  /** The definition of availability: writes succeed or, without a continuous workload, there is a leader. */
  readonly service: 'writes' | 'leader'
  /** The intervals in which the cluster was unavailable. */
  readonly outages: readonly { readonly from: SimMicros; readonly to: SimMicros }[]
  /** The number of writes that were rejected or timed out. */
  readonly failed: number
  /** The number of acknowledged puts whose revisions were reused, because the cluster continued from an older state. */
  readonly lost: number
}

/** Returns the total time for which the cluster was unavailable. */
function totalDowntime({ outages }: AssignmentSolutionSummary): SimMicros {
  return outages.reduce((sum, { from, to }) => sum + to - from, 0)
}

/** Counts the commands that the user typed between two positions, ignoring control keys such as Ctrl-C. */
export function countTypedCommands({ typed = [] }: Recording, from: Pos, to: Pos): number {
  return typed.filter(
    ({ pos, text, apart }) =>
      apart !== true &&
      /^\P{Cc}/u.test(text.trim()) &&
      comparePos(pos, from) >= 0 &&
      comparePos(pos, to) <= 0,
  ).length
}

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
