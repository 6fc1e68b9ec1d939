import type { TraceEventOf } from '../events/trace.ts'
import type { SimMicros } from '../position.ts'
import type { Flight } from '../frames/world.ts'

/** An interval of simulated time. Both ends are included. */
export interface TimeStretch {
  readonly from: SimMicros
  readonly to: SimMicros
}

/** Asks for the messages and events from `since` up to the query's position. */
export interface SequenceQuery {
  readonly about: 'sequence'
  readonly since: SimMicros
  /**
   * If false, heartbeats are left out, as are empty appends that only repeat the commit index, and the responses to
   * both. One that confirms a read or has a visible effect on its receiver is always included.
   */
  readonly hasHeartbeats: boolean
}

/** A trace event that the sequence view labels. */
export type SequenceEvent = TraceEventOf<
  | 'campaign'
  | 'election'
  | 'role'
  | 'committed'
  | 'crashed'
  | 'stopped'
  | 'started'
  | 'paused'
  | 'resumed'
  | 'client-sent'
  | 'client-done'
>

/** The messages and events of a stretch of a run. `from` is later than requested if there were too many. */
export interface SequenceData extends TimeStretch {
  /** Every message that was in flight during the stretch, sorted by ID. */
  readonly flights: readonly Flight[]
  /** In trace order. */
  readonly events: readonly SequenceEvent[]
}

/** The number of messages after which a response stops going further back. */
export const MAX_SEQUENCE_FLIGHTS = 4000
