import { formatHashParams } from '../../base/hash-params.ts'
import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import { formatSimTime } from '../../model/position-text.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { recordingToUrlParams } from './link.ts'
import {
  shrinkFailureToLabScript,
  playUntilViolation,
  type FailingScript,
} from '../../sim/fuzz/shrink-script.ts'
import type { FuzzViolation } from '../../sim/fuzz/report.ts'
import type { InvariantViolation } from '../../sim/cluster/checkers/checker.ts'

/** How long before a violation its link opens. */
const LEAD_TIME: SimMicros = 500_000

/**
 * Returns each violation with a minimized script and a link that reproduce it. Reuses the previous script if it also
 * triggers the next violation, since they often share a cause.
 */
export function buildViolationRepros(
  seed: number,
  recording: Recording,
  violations: readonly InvariantViolation[],
): readonly FuzzViolation[] {
  let last: FailingScript | null = null
  return violations.map(({ invariant, at }) => {
    const reused =
      last && playUntilViolation(seed, last.script, invariant, posAtEndOfInstant(last.at + LEAD_TIME))
    const minimized = reused ?? shrinkFailureToLabScript(recording, invariant, at)
    last = minimized ?? last
    const [run, violatedAt] = minimized === null ? [recording, at] : [minimized.recording, minimized.at]
    const link = `#${formatHashParams(recordingToUrlParams(run, posAtEndOfInstant(Math.max(0, violatedAt - LEAD_TIME))))}`
    return { seed, claim: invariant, at: formatSimTime(at), script: minimized?.script ?? null, link }
  })
}
