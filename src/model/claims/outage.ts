import type { Pos, SimMicros } from '../position.ts'
import type { Recording } from '../recording/recording.ts'

/** One sample of a leader-failover experiment, which runs the same leader crash under many seeds. */
export interface FailoverSample {
  readonly seed: number
  /** Time from the crash until another member became leader. */
  readonly micros: SimMicros
  /** The number of election terms it took for a candidate to win. */
  readonly rounds: number
  /** The recording of the run; `crashed` is the position of the crash in it. */
  readonly recording: Recording
  readonly crashed: Pos
}

/**
 * The user-adjustable settings of the failover experiment: minimum election timeout and network round trip (both in
 * ms), and PreVote.
 */
export interface FailoverSettings {
  readonly electionMs: number
  readonly roundTripMs: number
  readonly preVote: boolean
}

/** Converts failover settings to the setting overrides that a story accepts. */
export function failoverSettingsToOverrides({
  electionMs,
  roundTripMs,
  preVote,
}: FailoverSettings): Readonly<Record<string, string>> {
  return {
    electionMs: String(electionMs),
    latencyMs: String(Math.round(roundTripMs / 2)),
    preVote: String(preVote),
  }
}
