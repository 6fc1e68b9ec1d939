import type { ViolationCause } from '../../../model/events/run-events.ts'
import type { TraceEvent, TraceEventKind } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'
import type { InvariantChecker, InvariantDefinition, InvariantViolation } from './checker.ts'
import { ViolationCauseFinder } from './violation-causes.ts'

/** A violation, with what has allowed it. */
export interface ExplainedViolation extends InvariantViolation {
  readonly allowedBy: ViolationCause
}

const NONE: readonly ExplainedViolation[] = []

/** A set of invariant checkers for one run. Each checker receives only the event kinds it subscribes to. */
export class InvariantCheckerSet {
  private readonly checkers: readonly InvariantChecker[]
  /** For each event kind, the indexes of the checkers that subscribe to it. */
  private readonly subscribers: ReadonlyMap<TraceEventKind, readonly number[]>
  private readonly causes

  private constructor(
    checkers: readonly InvariantChecker[],
    subscribers: ReadonlyMap<TraceEventKind, readonly number[]>,
    causes = new ViolationCauseFinder(),
  ) {
    this.checkers = checkers
    this.subscribers = subscribers
    this.causes = causes
  }

  static of(kinds: readonly InvariantDefinition[]): InvariantCheckerSet {
    const subscribers = new Map<TraceEventKind, readonly number[]>()
    for (const [index, { eventKinds }] of kinds.entries())
      for (const kind of eventKinds) subscribers.set(kind, [...(subscribers.get(kind) ?? []), index])
    return new InvariantCheckerSet(
      kinds.map((kind) => kind.create()),
      subscribers,
    )
  }

  get size(): number {
    return this.checkers.length
  }

  /** Checks `events`, which must be all events since the last call. Returns the violations in checker order. */
  observe(events: readonly TraceEvent[], sim: Simulation): readonly ExplainedViolation[] {
    this.causes.observe(events, sim)
    const batches = new Array<TraceEvent[] | undefined>(this.checkers.length)
    for (const event of events) {
      const indexes = this.subscribers.get(event.kind)
      if (indexes === undefined) continue
      for (const index of indexes) {
        const batch = batches[index]
        if (batch === undefined) batches[index] = [event]
        else batch.push(event)
      }
    }
    let found = NONE
    for (let index = 0; index < batches.length; index++) {
      const batch = batches[index]
      const violations = batch === undefined ? undefined : this.checkers[index]?.observe(batch, sim)
      if (violations === undefined) continue
      for (const one of violations) found = [...found, this.explain(one, sim)]
    }
    return found
  }

  /** Adds the cause to a violation that the events so far have shown. */
  explain<V extends { readonly invariant: string }>(
    violation: V,
    sim: Simulation,
  ): V & Pick<ExplainedViolation, 'allowedBy'> {
    return { ...violation, allowedBy: this.causes.findCause(violation.invariant, sim) }
  }

  clone(): InvariantCheckerSet {
    return new InvariantCheckerSet(
      this.checkers.map((checker) => checker.clone()),
      this.subscribers,
      this.causes.clone(),
    )
  }
}
