import type { Name } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { TraceEvent, TraceKind } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'

/** An invariant violation: the members involved, the log position and a one-sentence description. */
export interface Violation {
  readonly claim: string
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
export interface Checker<ObservedKind extends TraceKind = TraceKind> {
  observe(
    events: readonly (TraceEvent & { readonly kind: ObservedKind })[],
    sim: Simulation,
  ): readonly Violation[]
  clone(): Checker<ObservedKind>
}

/** An invariant and the factory for its checker. */
export interface CheckerDefinition {
  readonly name: string
  /** The invariant, stated in one sentence. */
  readonly claim: string
  /** Trace event kinds that the checker subscribes to. It is not called for steps without any of them. */
  readonly eventKinds: readonly TraceKind[]
  create(): Checker
}

export function createViolation(
  claim: string,
  event: TraceEvent,
  facts: { members: readonly Name[]; index?: number; term?: number; detail: string },
): Violation {
  const { members, index = 0, term = 0, detail } = facts
  return { claim, at: event.at, event: event.id, members, index, term, detail }
}
