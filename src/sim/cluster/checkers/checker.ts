import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { TraceEvent, TraceEventKind } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'

/** An invariant violation: the members involved, the log position and a one-sentence description. */
export interface InvariantViolation {
  /** The name of the invariant, such as `election-safety`. */
  readonly invariant: string
  readonly at: SimMicros
  /** Trace ID of the event that violated the invariant. */
  readonly event: number
  readonly members: readonly Name[]
  readonly index: number
  readonly term: number
  readonly detail: string
}

/**
 * Checks one invariant without modifying the simulation. Called after one or more steps with the new events of the
 * subscribed kinds, if there are any.
 */
export interface InvariantChecker<ObservedKind extends TraceEventKind = TraceEventKind> {
  observe(
    events: readonly (TraceEvent & { readonly kind: ObservedKind })[],
    sim: Simulation,
  ): readonly InvariantViolation[]
  clone(): InvariantChecker<ObservedKind>
}

/** An invariant and the factory for its checker. */
export interface InvariantDefinition {
  readonly name: string
  /** The invariant, stated in one sentence. */
  readonly description: string
  /** Trace event kinds that the checker subscribes to. It is not called for steps without any of them. */
  readonly eventKinds: readonly TraceEventKind[]
  create(): InvariantChecker
}

export function createViolation(
  invariant: string,
  event: TraceEvent,
  facts: { members: readonly Name[]; index?: number; term?: number; detail: string },
): InvariantViolation {
  const { members, index = 0, term = 0, detail } = facts
  return { invariant, at: event.at, event: event.id, members, index, term, detail }
}

/**
 * The number of entries or revisions that a checker remembers. A member further behind gets a snapshot or is checked on
 * later ones.
 */
export const CHECKED_HISTORY = 5000
