/** A what-if: the actions of a run, played again with one thing changed. */
import type { RunDifference } from './activities/compare-runs.ts'
import type { UserError } from './errors/user-error.ts'
import type { TraceEvent } from './events/trace.ts'
import type { Name } from './name.ts'
import type { SimMicros } from './position.ts'
import type { ClusterConfig, SafetyRule } from './recording/config.ts'
import type { RecordedInput, Recording } from './recording/recording.ts'

export type WhatIfChange =
  | { readonly kind: 'setup'; readonly seed: number; readonly config: ClusterConfig }
  | { readonly kind: 'rule-off'; readonly rule: SafetyRule }
  /** `member` times out before the winner of the election that was decided at `at`. Null stands for the runner-up. */
  | { readonly kind: 'first'; readonly member: Name | null; readonly at: SimMicros }

export interface WhatIfQuery {
  readonly original: Recording
  readonly change: WhatIfChange
  /** How far the original has been played. */
  readonly seenTo: SimMicros
}

export interface WhatIfReport {
  readonly recording: Recording
  /** The member that times out first instead, if that is the change. */
  readonly first: Name | null
  /** The time of the first action, and the time up to which the runs were compared. */
  readonly from: SimMicros
  readonly until: SimMicros
  readonly skipped: readonly SkippedInput[]
  /** In the order of time. */
  readonly differences: readonly RunDifference[]
  /** The worst thing that happens only in the changed run, or null. */
  readonly harm: 'violation' | 'no-quorum' | 'failed-requests' | null
}

/** An input of the original that the changed run does not have. One without an `error` picks a single message. */
export interface SkippedInput extends RecordedInput {
  readonly error: UserError | null
}

/** Returns the safety rule behind a refusal, or null if the event is none or the rule cannot be disabled. */
export function findRefusingRule(event: TraceEvent): SafetyRule | null {
  if (event.kind === 'member-change-rejected')
    return event.reason === 'unhealthy' || event.reason === 'not-enough-started'
      ? 'strict-reconfig-check'
      : null
  if (event.kind !== 'vote') return null
  if (event.reason === 'stale-log') return 'stale-log-vote-check'
  return event.reason === 'in-lease' ? 'check-quorum' : null
}
