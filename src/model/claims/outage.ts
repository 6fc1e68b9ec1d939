import type { Pos, SimMicros } from '../position.ts'
import type { Recording } from '../recording/recording.ts'

/** A cluster whose leader crashed: one run of many with the same script. */
export interface Outage {
  readonly seed: number
  /** From the crash until another member led. */
  readonly micros: SimMicros
  /** Terms in which somebody asked for votes until one of them won. */
  readonly rounds: number
  /** The run, and the moment of the crash in it. */
  readonly recording: Recording
  readonly crashed: Pos
}

/** What a reader can turn: in ms there and back, and how long a follower waits at least. */
export interface OutageSettings {
  readonly electionMs: number
  readonly roundTripMs: number
  readonly preVote: boolean
}

/** As a story takes them on top of its own. */
export function settingsOf({
  electionMs,
  roundTripMs,
  preVote,
}: OutageSettings): Readonly<Record<string, string>> {
  return {
    electionMs: String(electionMs),
    latencyMs: String(Math.round(roundTripMs / 2)),
    preVote: String(preVote),
  }
}
