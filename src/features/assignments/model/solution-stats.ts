import { formatSeconds } from '../../../base/format-seconds.ts'
import type { SimMicros } from '../../../model/position.ts'
import { totalDowntime, type AssignmentSolutionSummary } from './assignment.ts'

/**
 * Statistics of one solution to an assignment. The author's are stored in the page's front matter, even if the solution
 * is not shared.
 */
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

/**
 * Formats the author's statistics as front matter: `author: took 14.7s, silent 13.2s, lines 2, actions 2, failed 3,
 * lost 0`.
 */
export function formatAuthorSolutionStats({
  took,
  downtime,
  lines,
  actions,
  failed,
  lost,
}: SolutionStats): string {
  const seconds = (micros: SimMicros): string => `${formatSeconds(micros)}s`
  return `author: took ${seconds(took ?? 0)}, silent ${seconds(downtime)}, lines ${lines}, actions ${actions}, failed ${failed}, lost ${lost}`
}

const AUTHOR_LINE =
  /^author: took (\d{1,4}\.\d)s, silent (\d{1,4}\.\d)s, lines (\d{1,6}), actions (\d{1,6}), failed (\d{1,6}), lost (\d{1,6})$/m

/**
 * Parses the author's statistics from a page, or returns null if it has none. They are self-reported and not verified.
 */
export function parseAuthorSolutionStats(page: string): SolutionStats | null {
  const [, took, downtime = 0, lines = 0, actions = 0, failed = 0, lost = 0] =
    AUTHOR_LINE.exec(page)?.map(Number) ?? []
  return took === undefined
    ? null
    : { took: took * 1_000_000, downtime: downtime * 1_000_000, lines, actions, failed, lost }
}
