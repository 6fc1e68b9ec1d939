import type { StoreApi } from 'zustand/vanilla'

import { Pacer, type PacerDeps } from './pacer.ts'
import { findLoadedStep, findNewViolation, isPosLoaded } from './loaded-positions.ts'
import type { WorkerClient } from './worker-client.ts'
import type { SimFrameBatch, RunResetMessage } from '../../../model/protocol/messages.ts'
import { isMidInstant, afterHold, type PlayheadTime } from '../../../model/playhead-time.ts'
import { END_OF_INSTANT_SEQ, type Pos, type SimMicros } from '../../../model/position.ts'
import type { PlaybackStepUnit } from '../../../model/events/event-display.ts'
import type { AppState } from '../store/app-state.ts'
import { appendSimFrames, applyRunReset, applyPlayheadPos } from '../store/reducers.ts'
import { isPlayheadAdvancing, selectPlaybackMode, type UiModesActor } from '../modes/modes.ts'
import type { PlaybackControl } from '../modes/playback-control.ts'
import { Playhead, type PlaybackSpeed, type PlayheadClock } from '../../../playback/playhead.ts'
import { SimulationLookAhead } from '../../../playback/loaded-frames.ts'
import type { CommandQueue } from '../commands/command-queue.ts'

/**
 * Cap in milliseconds on the time between two animation frames, so that playback does not jump after the tab has slept.
 */
const MAX_FRAME_MS = 500

export interface FramePlayerDeps extends PacerDeps {
  readonly playback: PlaybackControl
  readonly client: WorkerClient
  readonly commands: CommandQueue
  /** Called when playback that no step directs has gone on to another moment. */
  readonly onPlayed: (before: AppState, after: AppState) => void
}

/**
 * Moves the playhead through the loaded frames, publishes the current moment and keeps the worker simulating ahead.
 * Its `pacer` decides the speed. Positions outside those frames are requested through `WorkerRunManager`.
 */
export class FramePlayer {
  readonly pacer: Pacer
  protected readonly store: StoreApi<AppState>
  private readonly modes: UiModesActor
  private readonly playback: PlaybackControl
  /** The playhead advances only while this is idle. */
  protected readonly commands: CommandQueue
  /** Called when the playhead reaches the maximum run length, or the time at which the run's memory is full. */
  private readonly onRunEnd: (why: 'run-ends' | 'memory-full') => void
  private readonly onPlayed: FramePlayerDeps['onPlayed']
  protected readonly head = new Playhead()
  private readonly ahead: SimulationLookAhead
  private lastFrameMs: number | null = null
  private readonly advanceListeners = new Set<(ms: number) => void>()
  private memoryFullAt: SimMicros | null = null
  /** Whether the playhead has played on through batched frames since its last jump, so that the picture may lag behind it. */
  private isBetweenBatches = false
  /** The real ms of playback since the user's last press, for as long as the playhead has waited for the worker. Otherwise null. */
  private stalledMs: number | null = null

  constructor(deps: FramePlayerDeps, onRunEnd: (why: 'run-ends' | 'memory-full') => void) {
    this.store = deps.store
    this.modes = deps.modes
    this.playback = deps.playback
    this.commands = deps.commands
    this.onRunEnd = onRunEnd
    this.onPlayed = deps.onPlayed
    this.pacer = new Pacer(deps, this.head)
    this.ahead = new SimulationLookAhead((request) => deps.client.simulateAhead(request))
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
    return {
      at: this.head.exact(),
      isAdvancing: this.isAdvancing(),
      speed: this.store.getState().playback.speed,
      speedFactor: this.head.speedFactor,
      limit: this.limit(),
      hasHolds: this.pacer.hasHolds(),
      restedAt: this.head.restedAt,
    }
  }

  viewMs(at: PlayheadTime): number {
    return this.head.viewMs(at)
  }

  atViewMs(ms: number): PlayheadTime {
    return this.head.atViewMs(ms)
  }

  /** Handles an animation frame, advancing the playhead by the elapsed real time if playing. */
  frame(nowMs: number): void {
    const ms = Math.min(MAX_FRAME_MS, nowMs - (this.lastFrameMs ?? nowMs))
    this.lastFrameMs = nowMs
    const { run } = this.store.getState()
    if (run.recording === null || selectPlaybackMode(this.modes.getSnapshot()) === 'halted') return
    this.pacer.update()
    const from = this.head.exact()
    if (this.commands.isIdle()) this.advance(ms)
    if (this.head.exact() > from) this.stalledMs = null
    else if (this.stalledMs !== null && this.isAdvancing()) this.stalledMs += ms
    for (const listener of this.advanceListeners) if (this.commands.isIdle()) listener(ms)
    this.keepAhead()
    this.pacer.publishIfDue(nowMs)
  }

  /** Plays `ms` of real time at once, as far as the loaded frames reach. */
  skipAhead(ms: number): void {
    if (this.commands.isIdle()) this.advance(ms)
  }

  setSpeed(speed: PlaybackSpeed): void {
    this.store.setState(({ playback }) => ({ playback: { ...playback, speed } }))
    this.pacer.update()
    this.keepAhead()
    this.pacer.publish()
  }

  /** Makes further frames batch at least `grain` simulated microseconds each, at any speed. */
  setMinGrain(grain: SimMicros): void {
    this.ahead.minGrain = grain
  }

  /** Calls `listener` after every animation frame in which no command is pending, with its real milliseconds. Returns a function that stops that. */
  onAdvance(listener: (ms: number) => void): () => void {
    this.advanceListeners.add(listener)
    return () => this.advanceListeners.delete(listener)
  }

  /** Moves to `at` if the playhead is already at the start of that instant. */
  seekPhase(at: PlayheadTime): void {
    this.head.seekPhase(at)
  }

  /** Publishes the played extent and the speed after a mode change. */
  handleModeChange(): void {
    if (!this.playback.isPlaying()) this.head.rest()
    this.publishPosition()
    this.pacer.publish()
  }

  /** Returns whether the loaded frames batch several simulation steps each. */
  isCoarse(): boolean {
    return this.ahead.coarse
  }

  /** Returns the position of the displayed moment: an exact step, or else the playhead's, which may be just before an input. */
  currentPos(moment = this.store.getState().moment): Pos {
    const pos = this.head.pos()
    if (moment === null) return pos
    // A move back to the last batch could leave the step that is playing.
    return (this.isBetweenBatches && this.pacer.direction === null) || moment.pos.at === pos.at
      ? moment.pos
      : pos
  }

  /**
   * Returns the position for a user action. Within an instant, that is the next microsecond, so that a hold does not start over.
   * It must not depend on the pacing, which may not have arrived yet.
   */
  actionPos(): Pos {
    const pos = this.currentPos()
    const isWithin = isMidInstant(this.head.exact()) && pos.at === this.head.micros()
    return isWithin ? { at: afterHold(pos.at), seq: END_OF_INSTANT_SEQ } : pos
  }

  /**
   * Called before the user's press is applied. If playback has waited for the worker ever since the previous one, this
   * makes up for that time, beyond the loaded frames. Otherwise presses that outrun the worker would pile up in one instant.
   * A fixed speed makes up for nothing, since it could skip a minute that the worker would then have to simulate.
   */
  skipStall(): void {
    const { playback, run } = this.store.getState()
    const limit = Math.min(
      run.maxMicros,
      this.memoryFullAt ?? Infinity,
      this.pacer.direction?.until ?? Infinity,
    )
    if (this.stalledMs !== null && this.stalledMs > 0 && playback.speed === 'auto' && this.isAdvancing())
      this.head.advance(Math.min(MAX_FRAME_MS, this.stalledMs), playback.speed, limit)
    this.stalledMs = 0
  }

  /** Moves to a position within the loaded frames. Returns false if it is outside them. */
  jump(to: Pos): boolean {
    if (this.ahead.coarse || !isPosLoaded(this.store.getState().run, to)) return false
    this.moveTo(to)
    return true
  }

  /** Moves `n` steps forward or back within the loaded frames. Returns false if the target is outside them. */
  step(n: number, unit: PlaybackStepUnit): boolean {
    const near = this.ahead.coarse ? null : findLoadedStep(this.store.getState(), this.currentPos(), n, unit)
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
    if (reset.reason !== 'act') this.stalledMs = null
    this.ahead.restart(reset.pos, false)
    this.memoryFullAt = null
    this.store.setState((state) => applyRunReset(state, reset))
    this.pacer.update()
    this.keepAhead()
    this.pacer.publish()
  }

  receiveFrames(report: SimFrameBatch): void {
    this.memoryFullAt = report.memoryFullAt
    this.store.setState((state) => appendSimFrames(state, report))
    this.pacer.update()
  }

  /** Moves the playhead on by `ms` of real time, if playback is running. */
  protected advance(ms: number): void {
    if (!this.isAdvancing()) return
    const { playback, run } = this.store.getState()
    this.head.advance(ms, playback.speed, this.limit())
    this.publishMoment()
    if (this.head.micros() >= run.maxMicros) this.onRunEnd('run-ends')
    else if (this.head.micros() >= (this.memoryFullAt ?? Infinity)) this.onRunEnd('memory-full')
  }

  /** Returns the speed that the worker has to keep up with, in simulated seconds per real second. */
  protected speed(): number {
    return this.pacer.runningSpeed().speed
  }

  /** Returns the time that the playhead must not pass. */
  private limit(): PlayheadTime {
    return Math.min(this.store.getState().run.simulatedTo, this.pacer.direction?.until ?? Infinity)
  }

  private jumpHead(to: Pos): void {
    this.head.jump(to)
    this.isBetweenBatches = false
    if (!this.playback.isPlaying() || this.pacer.direction?.isResting === true) this.head.rest()
  }

  /** Returns whether playback is running, and neither held by the user nor resting at a step. */
  private isAdvancing(): boolean {
    return isPlayheadAdvancing(this.modes.getSnapshot()) && this.pacer.direction?.isResting !== true
  }

  private moveTo(to: Pos): void {
    this.publishPosition()
    this.jumpHead(to)
    this.stalledMs = null
    this.store.setState((state) => applyPlayheadPos(state, to))
    this.keepAhead()
    this.pacer.publish()
  }

  /** Publishes the moment that the playhead has reached, pausing at any invariant violation on the way. */
  protected publishMoment(): void {
    this.isBetweenBatches = this.ahead.coarse
    const before = this.store.getState()
    const after = applyPlayheadPos(before, this.head.pos())
    // Between two steps, only `publishPosition` updates the store.
    if (after.moment === before.moment) return
    if (this.pacer.direction !== null) return this.store.setState(after)
    const violation = findNewViolation(before, after)
    if (violation === null) this.store.setState(after)
    else {
      this.jumpHead(violation)
      this.store.setState(applyPlayheadPos(before, violation))
      this.playback.pause()
    }
    this.onPlayed(before, this.store.getState())
  }

  /** Records how far the run has been played. Called before the playhead jumps. */
  private publishPosition(): void {
    this.store.setState((state) => applyPlayheadPos(state, this.head.pos()))
  }

  private keepAhead(): void {
    // The next command would wait for these frames, and then discard them.
    if (this.commands.actor.getSnapshot().context.waiting.length > 0) return
    const { run, status } = this.store.getState()
    if (status.kind === 'ready' && run.recording !== null)
      this.ahead.ensureAhead(this.head.pos(), this.speed())
  }
}
