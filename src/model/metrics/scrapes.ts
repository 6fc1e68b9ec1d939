import type { ClusterConfig } from '../recording/config.ts'
import type { SimMicros } from '../position.ts'
import type { TraceEvent } from '../events/trace.ts'
import { Meter, type Readings } from './meter.ts'

export const SCRAPE_EVERY: SimMicros = 1_000_000

export interface Scrape {
  readonly at: SimMicros
  readonly readings: Readings
}

/** What every member's `/metrics` said at each virtual second of a run, from its trace alone. */
export class Scrapes {
  constructor(
    config: ClusterConfig,
    private readonly meter = new Meter(config),
    /** Ascending; the first is a second after the start. */
    readonly taken: Scrape[] = [],
  ) {}

  /** Events come in their order. */
  observe(event: TraceEvent): void {
    this.takeBefore(event.at)
    this.meter.observe(event)
  }

  /** What was due before `at`. */
  takeBefore(at: SimMicros): void {
    for (let due = this.nextAt; due < at; due = this.nextAt)
      this.taken.push({ at: due, readings: this.meter.read(due) })
  }

  /** Now, whatever is due. `at` is not before the last event. */
  read(at: SimMicros): Readings {
    this.takeBefore(at)
    return this.meter.read(at)
  }

  clone(): Scrapes {
    const meter = this.meter.clone()
    return new Scrapes(meter.config, meter, this.taken.slice())
  }

  private get nextAt(): SimMicros {
    return (this.taken.length + 1) * SCRAPE_EVERY
  }
}
