import type { StoreApi } from 'zustand/vanilla'

import type { WorkerClient } from '../worker-client.ts'
import type { SimFrameBatch, RunResetMessage } from '../../../model/protocol/messages.ts'
import {
  comparePos,
  END_OF_INSTANT_SEQ,
  type Pos,
  type SimMicros,
  instantOf,
  isMidInstant,
  atLastPhase,
  afterHold,
  type PlayheadTime,
} from '../../../model/position.ts'
import { getStepPredicate, type PlaybackStepUnit } from '../../../model/events/event-display.ts'
import type { AppState } from '../store/app-state.ts'
import { appendSimFrames, applyRunReset, applyPlayheadPos } from '../store/reducers.ts'
import { findNewViolationFrame, findStepInFrames } from './frame-search.ts'
import { SimulationLookAhead } from './look-ahead.ts'
import { isPlayheadAdvancing, selectPlaybackMode, type UiModesActor } from '../machines/modes.ts'
import { PlaybackSpeedReporter } from './pace-reporter.ts'
import {
  Playhead,
  type HoldKinds,
  type PlaybackSpeed,
  type PlayheadClock,
} from '../../../playback/playhead.ts'

/**
 * Cap in milliseconds on the time between two animation frames, so that playback does not jump after the tab has slept.
 */
const MAX_FRAME_MS = 500
const PACE_EVERY_MS = 200

/** The playhead of the main run, which a side-by-side run follows in simulated time. */
export interface MainRunPlayhead {
  clock(): PlayheadClock
  viewMs(at: PlayheadTime): number
  atViewMs(ms: number): PlayheadTime
  /** Returns the speed in simulated seconds per real second. */
  speed(): number
}

/** The limits within which the step player lets the playhead move. */
export interface PlaybackDirection {
  /** The time at which the playhead stops. */
  readonly until: PlayheadTime
  /** `inside` holds only while a member is open, for a story, which has its own stops. */
  readonly holds: 'all' | 'motion' | 'inside'
}

/** If the main playhead is further than this beyond the simulated time, seek instead of playing to catch up. */
const MAX_CATCH_UP_MICROS = 2_000_000

/**
 * Moves the playhead through the loaded frames, publishes the current moment and keeps the worker simulating ahead.
 * Positions outside those frames are requested through `WorkerRunManager`.
 */
export class FramePlayer {
  private readonly head = new Playhead()
  private readonly ahead: SimulationLookAhead
  private readonly pacing: PlaybackSpeedReporter
  private lastFrameMs: number | null = null
  private lastPaceMs = -Infinity
  private direction: PlaybackDirection | null = null
  private readonly moveListeners = new Set<() => void>()
  private restedAt: SimMicros | null = null
  private memoryFullAt: SimMicros | null = null

  constructor(
    private readonly store: StoreApi<AppState>,
    private readonly modes: UiModesActor,
    client: WorkerClient,
    /** Called when the playhead reaches the maximum run length, or the time at which the run's memory is full. */
    private readonly onRunEnd: (why: 'run-ends' | 'memory-full') => void,
    private readonly mainPlayhead: MainRunPlayhead | null = null,
    /** Called when the main playhead is outside the frames loaded for this run. */
    private readonly onOutOfRange: (at: SimMicros) => void = () => undefined,
  ) {
    this.ahead = new SimulationLookAhead(client)
    this.pacing = new PlaybackSpeedReporter(this.head, store, modes)
  }

  /** Returns the playhead's simulated time, which may be between two steps. */
  micros(): SimMicros {
    return this.head.micros()
  }

  /** Returns the position up to which the playhead has passed every step. */
  pos(): Pos {
    return this.head.pos()
  }

  clock(): PlayheadClock {
    const { playback, run } = this.store.getState()
    if (this.mainPlayhead !== null) {
      const { isAdvancing, restedAt } = this.mainPlayhead.clock()
      const speed = this.mainPlayhead.speed()
      return {
        at: this.head.exact(),
        isAdvancing,
        speed,
        tempo: 1,
        limit: run.simulatedTo,
        holds: 'none',
        restedAt,
      }
    }
    return {
      at: this.head.exact(),
      isAdvancing: this.moves(),
      speed: playback.speed,
      tempo: this.pacing.tempo,
      limit: this.limit(),
      holds: this.holds(),
      restedAt: this.restedAt,
    }
  }

  viewMs(at: PlayheadTime): number {
    return (this.mainPlayhead ?? this.head).viewMs(at)
  }

  atViewMs(ms: number): PlayheadTime {
    return (this.mainPlayhead ?? this.head).atViewMs(ms)
  }

  /** Handles an animation frame, advancing the playhead by the elapsed real time if playing. */
  frame(nowMs: number): void {
    const ms = Math.min(MAX_FRAME_MS, nowMs - (this.lastFrameMs ?? nowMs))
    this.lastFrameMs = nowMs
    const { playback, run } = this.store.getState()
    if (run.recording === null || selectPlaybackMode(this.modes.getSnapshot()) === 'halted') return
    this.updatePacing()
    if (this.mainPlayhead !== null) this.follow(this.mainPlayhead.clock().at, run.simulatedTo)
    else if (this.moves()) {
      if (this.head.exact() === this.restedAt && this.restedAt < this.limit() && this.holds() !== 'none')
        this.head.setTime(Math.min(atLastPhase(this.restedAt), this.limit()))
      this.head.advance(ms, playback.speed, this.pacing.tempo, this.limit())
      this.publishMoment()
      if (this.head.micros() >= run.maxMicros) this.onRunEnd('run-ends')
      else if (this.head.micros() >= (this.memoryFullAt ?? Infinity)) this.onRunEnd('memory-full')
    }
    for (const listener of this.moveListeners) listener()
    this.keepAhead()
    const isHolding = this.pacing.runningPace().reason === 'holding'
    if (nowMs - this.lastPaceMs >= PACE_EVERY_MS || isHolding !== (playback.pace.reason === 'holding')) {
      this.lastPaceMs = nowMs
      this.pacing.publish()
    }
  }

  setSpeed(speed: PlaybackSpeed): void {
    this.store.setState(({ playback }) => ({ playback: { ...playback, speed } }))
    this.updatePacing()
    this.keepAhead()
    this.pacing.publish()
  }

  setTempo(factor: number): void {
    this.pacing.setTempo(factor)
  }

  /** Makes further frames batch at least `grain` simulated microseconds each, at any speed. */
  setMinGrain(grain: SimMicros): void {
    this.ahead.minGrain = grain
  }

  /** Multiplies the playback speed by a temporary factor, to reach an awaited position sooner. Pass 1 to reset. */
  setSpeedBoost(factor: number): void {
    this.pacing.setBoost(factor)
  }

  /** Puts the playhead under the step player's control, or with null releases it. It then ignores invariant violations. */
  direct(direction: PlaybackDirection | null): void {
    this.direction = direction
    this.updatePacing()
  }

  /** Lets a directed playhead advance up to `until`. */
  extendTo(until: PlayheadTime): void {
    if (this.direction !== null) this.direction = { ...this.direction, until }
  }

  /** Calls `listener` after every animation frame and every reset. Returns a function that stops that. */
  onMove(listener: () => void): () => void {
    this.moveListeners.add(listener)
    return () => this.moveListeners.delete(listener)
  }

  /** Moves to `at` if the playhead is already at the start of that instant. */
  seekPhase(at: PlayheadTime): void {
    if (!isMidInstant(at) || this.head.exact() !== instantOf(at)) return
    this.head.setTime(at)
    this.restedAt = null
  }

  /** Publishes the played extent and the pace after a mode change. */
  handleModeChange(): void {
    this.restedAt = this.restingInstant() ?? this.restedAt
    this.publishPosition()
    this.pacing.publish()
  }

  /** Returns whether the loaded frames batch several simulation steps each. */
  isCoarse(): boolean {
    return this.ahead.coarse
  }

  /** Returns the position of the displayed moment: an exact step, or the end of an instant between two steps. */
  currentPos(): Pos {
    const { moment } = this.store.getState()
    const pos = this.head.pos()
    if (moment === null) return pos
    // The step player would take a move back to the last batch for a seek by the user.
    return (this.ahead.coarse && this.direction === null) || moment.pos.at === pos.at
      ? moment.pos
      : { at: pos.at, seq: END_OF_INSTANT_SEQ }
  }

  /** Returns the position for a user action. During a hold, that is the next microsecond, so that the hold does not start over. */
  actionPos(): Pos {
    const isHolding = isMidInstant(this.head.exact()) && this.pacing.runningPace().reason === 'holding'
    return isHolding ? { at: afterHold(this.head.micros()), seq: END_OF_INSTANT_SEQ } : this.currentPos()
  }

  /** Moves to a position within the loaded frames. Returns false if it is outside them. */
  jump(to: Pos): boolean {
    const { frames, simulatedTo } = this.store.getState().run
    const first = frames[0]
    if (this.ahead.coarse || first === undefined || comparePos(to, first.pos) < 0 || to.at > simulatedTo)
      return false
    // A reset covers only its own position, not later steps of the same instant.
    if (frames.length === 1 && comparePos(to, first.pos) > 0) return false
    this.moveTo(to)
    return true
  }

  /** Moves `n` steps forward or back within the loaded frames. Returns false if the target is outside them. */
  step(n: number, unit: PlaybackStepUnit): boolean {
    const { run, view } = this.store.getState()
    const counts = getStepPredicate(unit, view.inside)
    const near = this.ahead.coarse ? null : findStepInFrames(run.frames, this.currentPos(), n, counts)
    if (near !== null) this.moveTo(near)
    return near !== null
  }

  /**
   * Handles a reset from the worker: another run, or another position in it. Ignores resets from an older epoch.
   */
  receiveReset(reset: RunResetMessage): void {
    if (reset.epoch < this.store.getState().run.epoch && reset.reason !== 'load') return
    this.publishPosition()
    this.jumpHead(reset.pos)
    this.head.updatePacing(reset.segments, reset.recording, this.holds())
    this.ahead.restart(reset.pos, false)
    this.memoryFullAt = null
    this.store.setState((state) => applyRunReset(state, reset))
    for (const listener of this.moveListeners) listener()
    this.keepAhead()
    this.pacing.publish()
  }

  receiveFrames(report: SimFrameBatch): void {
    this.memoryFullAt = report.memoryFullAt
    this.store.setState((state) => appendSimFrames(state, report))
    this.updatePacing()
  }

  private updatePacing(): void {
    const { run } = this.store.getState()
    this.head.updatePacing(run.segments, run.recording, this.holds())
  }

  private holds(): HoldKinds {
    const { playback, view } = this.store.getState()
    if (playback.speed !== 'auto') return 'none'
    if (this.direction?.holds === 'inside') return view.inside === null ? 'none' : 'all'
    return this.direction?.holds ?? 'all'
  }

  /** Returns the time that the playhead must not pass. */
  private limit(): PlayheadTime {
    return Math.min(this.store.getState().run.simulatedTo, this.direction?.until ?? Infinity)
  }

  private jumpHead(to: Pos): void {
    this.head.jump(to)
    this.restedAt = this.restingInstant()
  }

  /** Returns the playhead's time if it is paused with zero phase, or else null. */
  private restingInstant(): SimMicros | null {
    const at = this.head.exact()
    return !isMidInstant(at) && selectPlaybackMode(this.modes.getSnapshot()) !== 'playing' ? at : null
  }

  /** Moves to the main run's playhead, as far as this run has been simulated. */
  private follow(to: number, limit: SimMicros): void {
    const current = this.head.exact()
    if (to >= current && to <= limit + MAX_CATCH_UP_MICROS) {
      const next = Math.min(to, limit)
      if (next <= current) return
      this.head.setTime(next)
      this.publishMoment()
    } else if (!this.jump({ at: instantOf(to), seq: END_OF_INSTANT_SEQ })) this.onOutOfRange(instantOf(to))
  }

  private moves(): boolean {
    return isPlayheadAdvancing(this.modes.getSnapshot())
  }

  private moveTo(to: Pos): void {
    this.publishPosition()
    this.jumpHead(to)
    this.store.setState((state) => applyPlayheadPos(state, to))
    this.keepAhead()
    this.pacing.publish()
  }

  /** Publishes the moment that the playhead has reached, pausing at any invariant violation on the way. */
  private publishMoment(): void {
    const before = this.store.getState()
    const after = applyPlayheadPos(before, this.head.pos())
    // Between two steps, only `publishPosition` updates the store.
    if (after.moment === before.moment) return
    const violation = this.direction !== null ? null : findNewViolationFrame(before, after)
    if (violation === null) {
      this.store.setState(after)
      return
    }
    this.jumpHead(violation.pos)
    this.store.setState(applyPlayheadPos(before, violation.pos))
    this.modes.send({ type: 'PAUSE' })
  }

  /** Records how far the run has been played. Called before the playhead jumps. */
  private publishPosition(): void {
    this.store.setState((state) => applyPlayheadPos(state, this.head.pos()))
  }

  private keepAhead(): void {
    const { run, status } = this.store.getState()
    if (status.kind === 'ready' && run.recording !== null)
      this.ahead.ensureAhead(this.head.pos(), this.mainPlayhead?.speed() ?? this.pacing.runningPace().speed)
  }
}
