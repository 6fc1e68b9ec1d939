import type { SimMicros } from '../../model/position.ts'
import type { TraceRetention } from '../../sim/cluster/keyframes.ts'

const SECOND = 1_000_000

/** The memory limits of a run (docs/decisions/runs.md). */
export interface RunLimits extends TraceRetention {
  /** The estimated size of the cluster's own data at which the run ends. */
  readonly clusterBytes: number
  /** A live run forgets its oldest part once it is longer than this, or its inputs are larger than `liveInputBytes`. */
  readonly liveMicros: SimMicros
  readonly liveInputBytes: number
}

export const RUN_LIMITS: RunLimits = {
  events: 200_000,
  history: 15 * SECOND,
  keyframeBytes: 150_000_000,
  clusterBytes: 500_000_000,
  liveMicros: 3600 * SECOND,
  liveInputBytes: 100_000_000,
}
