import { AlertEvaluator } from '../model/metrics/alerts.ts'
import { MetricsScraper } from '../model/metrics/metrics-scraper.ts'
import { comparePos, posAtEndOfInstant, type Pos, type SimMicros } from '../model/position.ts'
import { findRecordingDivergence } from '../model/recording/recording-divergence.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { SeekableRun } from './seekable-run.ts'

/** Simulated time between checkpoints, from which computation resumes after a fork. */
const CHECKPOINT_INTERVAL: SimMicros = 30_000_000

interface Checkpoint {
  readonly scrapes: MetricsScraper
  readonly alerts: AlertEvaluator
  /** Number of trace events processed. */
  readonly traced: number
  readonly pos: Pos
}

/** The Prometheus scrapes and alerts of one run, computed lazily. */
export class RunMetricsHistory {
  private recording: Recording
  private checkpoints: readonly Checkpoint[] = []

  private constructor(private readonly run: SeekableRun) {
    this.recording = run.recording
  }

  static of(run: SeekableRun): RunMetricsHistory {
    let timeline = TIMELINES.get(run)
    if (timeline === undefined) TIMELINES.set(run, (timeline = new RunMetricsHistory(run)))
    return timeline
  }

  /** Returns scrapes and alerts covering at least up to `to`. Valid until the next call. */
  upTo(to: Pos): Pick<Checkpoint, 'scrapes' | 'alerts'> {
    this.adopt(this.run.recording)
    const start = this.checkpoints.at(-1)
    if (start !== undefined && comparePos(start.pos, to) >= 0) return start
    const { sim } = this.run
    const { trace, config } = comparePos(sim.pos, to) >= 0 ? sim : this.run.simAt(to)
    const scrapes = start?.scrapes.clone() ?? new MetricsScraper(config)
    const alerts = start?.alerts.clone() ?? new AlertEvaluator()
    let last = this.checkpoints.at(-1)?.pos.at ?? 0
    for (let traced = start?.traced ?? 0; traced < trace.length; traced++) {
      const event = trace.at(traced)
      if (comparePos(event, to) > 0) break
      if (event.at - last >= CHECKPOINT_INTERVAL) {
        alerts.update(scrapes.taken)
        const pos = { at: event.at, seq: 0 }
        this.checkpoints = [
          ...this.checkpoints,
          { scrapes: scrapes.clone(), alerts: alerts.clone(), traced, pos },
        ]
        last = event.at
      }
      scrapes.observe(event)
    }
    // Include scrapes due at exactly this time.
    scrapes.scrapeUntil(to.at + 1)
    alerts.update(scrapes.taken)
    return { scrapes, alerts }
  }

  /** Switches to another recording, keeping the checkpoints from before the two diverge. */
  private adopt(recording: Recording): void {
    if (recording === this.recording) return
    const fork =
      findRecordingDivergence(this.recording, recording) ?? posAtEndOfInstant(Number.MAX_SAFE_INTEGER)
    this.checkpoints = this.checkpoints.filter(({ pos }) => comparePos(pos, fork) <= 0)
    this.recording = recording
  }
}

const TIMELINES = new WeakMap<SeekableRun, RunMetricsHistory>()
