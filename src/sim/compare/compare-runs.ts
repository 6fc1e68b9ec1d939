import { assertNever } from '../../base/assert.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { RunDivergence, RunMilestone, RunComparisonResult } from '../../model/claims/run-comparison.ts'
import { RunStatsCollector } from './run-tally.ts'

/** Events whose times differ by less than this between two runs count as the same. */
const TIME_TOLERANCE: SimMicros = 500_000

/**
 * Compares two runs up to a given time: where they diverge and their metrics. Later calls continue from where the last
 * one stopped.
 */
export class RunComparison {
  private readonly a: RunStatsCollector
  private readonly b: RunStatsCollector

  constructor(a: Recording, b: Recording) {
    this.a = new RunStatsCollector(a)
    this.b = new RunStatsCollector(b)
  }

  /** Returns true if this comparison is of these two recordings. */
  matches(a: Recording, b: Recording): boolean {
    return [a, b].every(
      (one, i) => JSON.stringify(one) === JSON.stringify((i === 0 ? this.a : this.b).recording),
    )
  }

  upTo(until: SimMicros): RunComparisonResult {
    for (const run of [this.a, this.b]) run.playTo(until + TIME_TOLERANCE)
    return {
      until,
      divergence: findDivergence(this.a.milestones, this.b.milestones, until),
      a: this.a.metrics(until),
      b: this.b.metrics(until),
    }
  }
}

const KINDS: readonly RunMilestone['kind'][] = ['leads', 'campaigns', 'answered', 'committed']

/** Finds the earliest milestone that differs between two runs, comparing the milestones of each kind in order. */
function findDivergence(
  a: readonly RunMilestone[],
  b: readonly RunMilestone[],
  until: SimMicros,
): RunDivergence | null {
  let first: RunDivergence | null = null
  for (const kind of KINDS) {
    const [ours, theirs] = [a, b].map((turns) => turns.filter((turn) => turn.kind === kind))
    const length = Math.max(ours?.length ?? 0, theirs?.length ?? 0)
    for (let i = 0; i < length; i++) {
      const pair = { a: ours?.[i] ?? null, b: theirs?.[i] ?? null }
      if (
        milestoneKey(pair.a) === milestoneKey(pair.b) &&
        Math.abs((pair.a?.at ?? 0) - (pair.b?.at ?? 0)) < TIME_TOLERANCE
      )
        continue
      const at = Math.min(pair.a?.at ?? Infinity, pair.b?.at ?? Infinity)
      if (at <= until && (first === null || at < first.at)) first = { at, ...pair }
      break
    }
  }
  return first
}

/** Returns a key that identifies a milestone regardless of its time. */
function milestoneKey(turn: RunMilestone | null): string {
  if (turn === null) return ''
  switch (turn.kind) {
    case 'campaigns':
    case 'leads':
      return `${turn.member} ${turn.term}`
    case 'committed':
      return `${turn.index} ${turn.term}`
    case 'answered':
      return `${turn.client} ${turn.status} ${turn.text}`
    default:
      return assertNever(turn)
  }
}
