import type { ClusterConfig } from '../recording/config.ts'
import type { SimMicros } from '../position.ts'
import type { TraceEvent } from '../events/trace.ts'
import { MetricsCollector, type MetricsByMember } from './metrics-collector.ts'

export const SCRAPE_INTERVAL_MICROS: SimMicros = 1_000_000

export interface MetricsScrape {
  readonly at: SimMicros
  readonly readings: MetricsByMember
}

/** Records every member's `/metrics` once per simulated second, derived from the trace. */
export class MetricsScraper {
  constructor(
    config: ClusterConfig,
    private readonly collector = new MetricsCollector(config),
    /** The scrapes so far, oldest first. The first is one second into the run. */
    readonly taken: MetricsScrape[] = [],
  ) {}

  /** Processes the next trace event. Events must arrive in order. */
  observe(event: TraceEvent): void {
    this.scrapeUntil(event.at)
    this.collector.observe(event)
  }

  /** Takes all scrapes that were due before `at`. */
  scrapeUntil(at: SimMicros): void {
    for (let due = this.nextAt; due < at; due = this.nextAt)
      this.taken.push({ at: due, readings: this.collector.read(due) })
  }

  /** Returns the metrics at `at`, whether or not a scrape is due. `at` must not precede the last event. */
  read(at: SimMicros): MetricsByMember {
    this.scrapeUntil(at)
    return this.collector.read(at)
  }

  clone(): MetricsScraper {
    const collector = this.collector.clone()
    return new MetricsScraper(collector.config, collector, this.taken.slice())
  }

  private get nextAt(): SimMicros {
    return (this.taken.length + 1) * SCRAPE_INTERVAL_MICROS
  }
}
