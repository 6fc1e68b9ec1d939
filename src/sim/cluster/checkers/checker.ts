import type { Name } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { TraceEvent, TraceKind } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'

/** A promise was broken: by whom, where in the log, and how, in a sentence. */
export interface Violation {
  readonly claim: string
  readonly at: SimMicros
  /** Trace id of the event that broke it. */
  readonly event: number
  readonly members: readonly Name[]
  readonly index: number
  readonly term: number
  readonly detail: string
}

/** Watches one promise. Called after each step (or several) with the events of the kinds `Heard`, if there are any; changes nothing. */
export interface Checker<Heard extends TraceKind = TraceKind> {
  observe(events: readonly (TraceEvent & { readonly kind: Heard })[], sim: Simulation): readonly Violation[]
  clone(): Checker<Heard>
}

export interface CheckerKind {
  readonly name: string
  /** What it promises, in one sentence. */
  readonly claim: string
  /** The events that concern it. A step without one of them costs it nothing. */
  readonly hears: readonly TraceKind[]
  create(): Checker
}

export function violation(
  claim: string,
  event: TraceEvent,
  facts: { members: readonly Name[]; index?: number; term?: number; detail: string },
): Violation {
  const { members, index = 0, term = 0, detail } = facts
  return { claim, at: event.at, event: event.id, members, index, term, detail }
}
