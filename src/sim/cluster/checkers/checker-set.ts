import type { TraceEvent, TraceKind } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'
import type { Checker, CheckerKind, Violation } from './checker.ts'

const NONE: readonly Violation[] = []

/** Several checkers that watch one run. Each is shown only the events that it hears. */
export class CheckerSet {
  private constructor(
    private readonly checkers: readonly Checker[],
    /** The places of those who hear each kind. */
    private readonly hearers: ReadonlyMap<TraceKind, readonly number[]>,
  ) {}

  static of(kinds: readonly CheckerKind[]): CheckerSet {
    const hearers = new Map<TraceKind, readonly number[]>()
    for (const [place, { hears }] of kinds.entries())
      for (const kind of hears) hearers.set(kind, [...(hearers.get(kind) ?? []), place])
    return new CheckerSet(
      kinds.map((kind) => kind.create()),
      hearers,
    )
  }

  get size(): number {
    return this.checkers.length
  }

  /** `events`: all since the last call. What they break, in the order of the checkers. */
  observe(events: readonly TraceEvent[], sim: Simulation): readonly Violation[] {
    const heard = new Array<TraceEvent[] | undefined>(this.checkers.length)
    for (const event of events) {
      const places = this.hearers.get(event.kind)
      if (places === undefined) continue
      for (const place of places) {
        const own = heard[place]
        if (own === undefined) heard[place] = [event]
        else own.push(event)
      }
    }
    let found = NONE
    for (let place = 0; place < heard.length; place++) {
      const own = heard[place]
      const broken = own === undefined ? undefined : this.checkers[place]?.observe(own, sim)
      if (broken !== undefined && broken.length > 0) found = [...found, ...broken]
    }
    return found
  }

  clone(): CheckerSet {
    return new CheckerSet(
      this.checkers.map((checker) => checker.clone()),
      this.hearers,
    )
  }
}
