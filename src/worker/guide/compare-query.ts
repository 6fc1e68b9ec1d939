import { ok } from '../../base/result.ts'
import { RunComparison } from '../../sim/compare/compare-runs.ts'
import type { QueryHandler } from '../query-handler.ts'

/** The last requested comparison, cached so that the next query can continue it. */
let comparison: RunComparison | null = null

export const handleCompareRuns: QueryHandler<'compare-runs'> = ({ a, b, until }) => {
  if (comparison?.matches(a, b) !== true) comparison = new RunComparison(a, b)
  return ok(comparison.upTo(until))
}
