import type { TraceEvent } from '../model/events/trace.ts'
import { comparePos, START_POS, type Pos } from '../model/position.ts'
import { findRecordingDivergence } from '../model/recording/recording-divergence.ts'
import type { Recording } from '../model/recording/recording.ts'

/** Trace events between two checkpoints, from which computation resumes after a seek or a fork. */
const CHECKPOINT_EVENTS = 32_768

/** A value that is computed from a run's events in order. Clones are independent. */
export interface TraceAccumulator<Self> {
  observe(event: TraceEvent): void
  clone(): Self
}

interface TraceSource {
  readonly recording: Recording
  clamp(pos: Pos): Pos
  forEachEvent(from: Pos, to: Pos, each: (event: TraceEvent) => void): void
}

/** The state after all events up to and including `pos`. Never mutated. */
interface Checkpoint<State> {
  readonly state: State
  readonly pos: Pos
}

/** Computes a value from all events of a run up to any position, incrementally, and follows the run's forks. */
export class TraceFold<State extends TraceAccumulator<State>> {
  private recording: Recording
  /** `nextId` is the trace ID from which the following checkpoint is due. */
  private checkpoints: (Checkpoint<State> & { readonly nextId: number })[] = []
  /** The result of the last call. The next one usually asks for a slightly later position. */
  private latest: Checkpoint<State> | null = null

  constructor(
    private readonly run: TraceSource,
    private readonly initial: State,
  ) {
    this.recording = run.recording
  }

  /** Returns the state after the events up to and including `pos`. The caller may modify it. */
  at(pos: Pos): State {
    const to = this.run.clamp(pos)
    this.adopt(this.run.recording)
    const isUsable = (one: Checkpoint<State>): boolean => comparePos(one.pos, to) <= 0
    const saved = this.checkpoints.findLast(isUsable) ?? { state: this.initial, pos: START_POS }
    const { latest } = this
    const start =
      latest !== null && isUsable(latest) && comparePos(latest.pos, saved.pos) > 0 ? latest : saved
    const state = start.state.clone()
    if (comparePos(start.pos, to) === 0) return state
    let previousAt = start.pos.at
    this.run.forEachEvent(start.pos, to, (event) => {
      if (event.id >= (this.checkpoints.at(-1)?.nextId ?? CHECKPOINT_EVENTS) && event.at > previousAt) {
        this.checkpoints.push({
          state: state.clone(),
          pos: { at: event.at, seq: 0 },
          nextId: event.id + CHECKPOINT_EVENTS,
        })
      }
      previousAt = event.at
      state.observe(event)
    })
    this.latest = { state: state.clone(), pos: to }
    return state
  }

  /** Drops the checkpoints before the last one at or before `pos`. Returns its position, or null if there is none. */
  forgetBefore(pos: Pos): Pos | null {
    const index = this.checkpoints.findLastIndex((one) => comparePos(one.pos, pos) <= 0)
    if (index < 0) return null
    this.checkpoints = this.checkpoints.slice(index)
    return this.checkpoints[0]?.pos ?? null
  }

  /** Switches to another recording, keeping the checkpoints from before the two diverge. */
  private adopt(recording: Recording): void {
    const fork = recording === this.recording ? null : findRecordingDivergence(this.recording, recording)
    this.recording = recording
    if (fork === null) return
    const isShared = ({ pos }: Checkpoint<State>): boolean => comparePos(pos, fork) <= 0
    this.checkpoints = this.checkpoints.filter(isShared)
    if (this.latest !== null && !isShared(this.latest)) this.latest = null
  }
}
