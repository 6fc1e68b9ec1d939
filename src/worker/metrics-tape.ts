import { Alerts } from '../model/metrics/alerts.ts'
import { Scrapes } from '../model/metrics/scrapes.ts'
import { comparePos, endOf, type Pos, type SimMicros } from '../model/position.ts'
import { partsAt } from '../model/recording/recording-parts.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { SeekableRun } from './seekable-run.ts'

/** Virtual time between two copies, to go on from when the run becomes another. */
const KEPT_EVERY: SimMicros = 30_000_000

interface Counted {
  readonly scrapes: Scrapes
  readonly alerts: Alerts
  /** Trace events that have gone in. */
  readonly traced: number
  readonly pos: Pos
}

/** What Prometheus would know of one run, as far as somebody looked. */
export class MetricsTape {
  private recording: Recording
  private kept: readonly Counted[] = []

  private constructor(private readonly run: SeekableRun) {
    this.recording = run.recording
  }

  static of(run: SeekableRun): MetricsTape {
    let tape = TAPES.get(run)
    if (tape === undefined) TAPES.set(run, (tape = new MetricsTape(run)))
    return tape
  }

  /** Up to `to` at least. Good until the next call. */
  upTo(to: Pos): Pick<Counted, 'scrapes' | 'alerts'> {
    this.adopt(this.run.recording)
    const start = this.kept.at(-1)
    if (start !== undefined && comparePos(start.pos, to) >= 0) return start
    const { sim } = this.run
    const { trace, config } = comparePos(sim.pos, to) >= 0 ? sim : this.run.simAt(to)
    const scrapes = start?.scrapes.clone() ?? new Scrapes(config)
    const alerts = start?.alerts.clone() ?? new Alerts()
    let last = this.kept.at(-1)?.pos.at ?? 0
    for (let traced = start?.traced ?? 0; traced < trace.length; traced++) {
      const event = trace.at(traced)
      if (comparePos(event, to) > 0) break
      if (event.at - last >= KEPT_EVERY) {
        alerts.look(scrapes.taken)
        const pos = { at: event.at, seq: 0 }
        this.kept = [...this.kept, { scrapes: scrapes.clone(), alerts: alerts.clone(), traced, pos }]
        last = event.at
      }
      scrapes.observe(event)
    }
    // What is due at that very moment, too.
    scrapes.takeBefore(to.at + 1)
    alerts.look(scrapes.taken)
    return { scrapes, alerts }
  }

  /** Another recording: what was counted up to where the two part still stands. */
  private adopt(recording: Recording): void {
    if (recording === this.recording) return
    const fork = partsAt(this.recording, recording) ?? endOf(Number.MAX_SAFE_INTEGER)
    this.kept = this.kept.filter(({ pos }) => comparePos(pos, fork) <= 0)
    this.recording = recording
  }
}

const TAPES = new WeakMap<SeekableRun, MetricsTape>()
