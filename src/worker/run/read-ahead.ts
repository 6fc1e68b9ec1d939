import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { SimFrameBatch } from '../../model/protocol/messages.ts'
import type { SimFrameBuilder } from '../frames/frame-builder.ts'
import type { SeekableRun } from './seekable-run.ts'

/** Simulation steps to run before yielding to the message queue. Bounds the latency of a user input. */
const STEPS_PER_SLICE = 400
/** How much longer a slice is during fast playback, where the cost of each batch would otherwise dominate. */
const COARSE_SLICE_FACTOR = 3
/** Size of the first slice after a reset, kept small so that playback resumes quickly. */
const FIRST_SLICE_STEPS = 40
/** The number of frame batches that the page may have left unacknowledged before the worker waits for it. */
const MAX_UNACKNOWLEDGED_BATCHES = 4

/** How far to simulate, and the simulated time per frame, as in a `simulate-ahead` message. */
interface ReadAheadGoal {
  readonly until: SimMicros
  readonly grain: SimMicros
}

/**
 * Simulates ahead of the playhead in short slices, and posts a batch of frames after each. It waits while the page has
 * too many batches to handle, and at the end of a live run.
 */
export class ReadAhead {
  private readonly post: (batch: SimFrameBatch) => void
  private readonly defer: (callback: () => void) => void
  private source: { readonly run: SeekableRun; readonly frames: SimFrameBuilder } | null = null
  private goal: ReadAheadGoal | null = null
  /** Whether it has reached the end of a live run, and waits for that to grow. */
  private isStarved = false
  private isScheduled = false
  private unacknowledged = 0
  private sliceSteps = FIRST_SLICE_STEPS

  /** `defer` schedules a callback to run after pending messages have been handled. */
  constructor(post: (batch: SimFrameBatch) => void, defer: (callback: () => void) => void) {
    this.post = post
    this.defer = defer
  }

  /** Cancels the outdated goal. The next one continues from the run's current position. */
  reset(run: SeekableRun, frames: SimFrameBuilder): void {
    this.source = { run, frames }
    this.goal = null
    this.sliceSteps = FIRST_SLICE_STEPS
  }

  /** Posts no more frames until the next `reset`. */
  suspend(): void {
    this.source = null
  }

  setGoal({ until, grain }: ReadAheadGoal): void {
    this.goal = { until, grain }
    this.resume()
  }

  /** Continues toward the goal, as after a live run has grown. */
  resume(): void {
    this.isStarved = false
    this.scheduleSlice()
  }

  /** Records that the page has handled a batch. */
  acknowledge(): void {
    this.unacknowledged--
    this.scheduleSlice()
  }

  private scheduleSlice(): void {
    if (
      this.isScheduled ||
      this.isStarved ||
      this.goal === null ||
      this.unacknowledged >= MAX_UNACKNOWLEDGED_BATCHES
    )
      return
    this.isScheduled = true
    this.defer(() => this.slice())
  }

  /** Simulates one slice of the requested read-ahead, and schedules the rest for after the message queue. */
  private slice(): void {
    this.isScheduled = false
    const { source, goal } = this
    if (source === null || goal === null) return
    const { run, frames } = source
    const limit = this.sliceSteps * (goal.grain > 0 ? COARSE_SLICE_FACTOR : 1)
    this.sliceSteps = STEPS_PER_SLICE
    let steps = 0
    const until = Math.min(goal.until, run.endsAt)
    const end = (): SimMicros => Math.min(until, run.memoryFullAt ?? Infinity)
    while (steps < limit) {
      const next = run.sim.nextAt()
      const input = run.recording.inputs[run.player.inputsDone]
      const due = Math.min(next ?? Infinity, input?.pos.at ?? Infinity)
      if (due > end()) break
      run.advance(posAtEndOfInstant(due), (sim) => {
        steps++
        frames.writeChanges(sim, goal.grain)
      })
    }
    const done = steps < limit
    if (done) run.advance(posAtEndOfInstant(end()))
    this.unacknowledged++
    this.post(frames.flush(done ? end() : run.sim.pos.at))
    if (!done) this.scheduleSlice()
    else if (goal.until > run.knownUntil) this.isStarved = true
    else this.goal = null
  }
}
