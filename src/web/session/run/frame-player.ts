import type { StoreApi } from 'zustand/vanilla'

import { hasHolds, PacingOptions, type PlaybackDirection } from './pacing-options.ts'
import type { WorkerClient } from './worker-client.ts'
import type { SimFrameBatch, RunResetMessage } from '../../../model/protocol/messages.ts'
import { isMidInstant, afterHold, type PlayheadTime } from '../../../model/playhead-time.ts'
import { comparePos, END_OF_INSTANT_SEQ, type Pos, type SimMicros } from '../../../model/position.ts'
import { STEP_EVENTS, type PlaybackStepUnit } from '../../../model/events/event-display.ts'
import type { AppState, PlaybackFrame } from '../store/app-state.ts'
import { appendSimFrames, applyRunReset, applyPlayheadPos } from '../store/reducers.ts'
import { isPlayheadAdvancing, selectPlaybackMode, type UiModesActor } from '../modes/modes.ts'
import {
  Playhead,
  type PlaybackSpeed,
  type PlayheadClock,
  type PlaybackPace,
} from '../../../playback/playhead.ts'
import { isStop } from '../../../playback/milestone-timing.ts'
import type { Cue } from '../../../playback/schedule.ts'
import { getOpenedMemberOfView } from '../../../model/frames/storage.ts'
import { findStepInFrames, SimulationLookAhead } from '../../../playback/loaded-frames.ts'
import type { CommandQueue } from '../commands/command-queue.ts'
import type { Capabilities } from '../capabilities.ts'

/**
 * Cap in milliseconds on the time between two animation frames, so that playback does not jump after the tab has slept.
 */
const MAX_FRAME_MS = 500
const PACE_EVERY_MS = 200

/**
 * Moves the playhead through the loaded frames, publishes the current moment and keeps the worker simulating ahead.
 * It connects src/playback to the store, the modes and the worker. Positions outside those frames are requested through
 * `WorkerRunManager`.
 */
export class FramePlayer {
  protected readonly store: StoreApi<AppState>
  private readonly modes: UiModesActor
  /** The playhead advances only while this is idle. */
  protected readonly commands: CommandQueue
  /** Called when the playhead reaches the maximum run length, or the time at which the run's memory is full. */
  private readonly onRunEnd: (why: 'run-ends' | 'memory-full') => void
  protected readonly head = new Playhead()
  private readonly ahead: SimulationLookAhead
  private lastFrameMs: number | null = null
  private lastPaceMs = -Infinity
  private direction: PlaybackDirection | null = null
  private readonly advanceListeners = new Set<(ms: number) => void>()
  private memoryFullAt: SimMicros | null = null
  private readonly pacing = new PacingOptions()
  /** Whether the playhead has played on through batched frames since its last jump, so that the picture may lag behind it. */
  private isBetweenBatches = false
  /** The real ms of playback since the user's last press, for as long as the playhead has waited for the worker. Otherwise null. */
  private stalledMs: number | null = null

  constructor(
    store: StoreApi<AppState>,
    modes: UiModesActor,
    client: WorkerClient,
    commands: CommandQueue,
    onRunEnd: (why: 'run-ends' | 'memory-full') => void,
  ) {
    this.store = store
    this.modes = modes
    this.commands = commands
    this.onRunEnd = onRunEnd
    this.ahead = new SimulationLookAhead((request) => client.simulateAhead(request))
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
      tempo: this.head.tempo,
      limit: this.limit(),
      hasHolds: hasHolds(this.store.getState(), this.direction),
      restedAt: this.head.restedAt,
    }
  }

  viewMs(at: PlayheadTime): number {
    return this.head.viewMs(at)
  }

  atViewMs(ms: number): PlayheadTime {
    return this.head.atViewMs(ms)
  }

  cues(): readonly Cue[] {
    this.updatePacing()
    return this.head.cues()
  }

  /** Handles an animation frame, advancing the playhead by the elapsed real time if playing. */
  frame(nowMs: number): void {
    const ms = Math.min(MAX_FRAME_MS, nowMs - (this.lastFrameMs ?? nowMs))
    this.lastFrameMs = nowMs
    const { playback, run } = this.store.getState()
    if (run.recording === null || selectPlaybackMode(this.modes.getSnapshot()) === 'halted') return
    this.updatePacing()
    const from = this.head.exact()
    if (this.commands.isIdle()) this.advance(ms)
    if (this.head.exact() > from) this.stalledMs = null
    else if (this.stalledMs !== null && this.isAdvancing()) this.stalledMs += ms
    for (const listener of this.advanceListeners) if (this.commands.isIdle()) listener(ms)
    this.keepAhead()
    const isHolding = this.runningPace().reason === 'event-hold'
    if (nowMs - this.lastPaceMs >= PACE_EVERY_MS || isHolding !== (playback.pace.reason === 'event-hold')) {
      this.lastPaceMs = nowMs
      this.publishPace()
    }
  }

  /** Plays `ms` of real time at once, as far as the loaded frames reach. */
  skipAhead(ms: number): void {
    if (this.commands.isIdle()) this.advance(ms)
  }

  setSpeed(speed: PlaybackSpeed): void {
    this.store.setState(({ playback }) => ({ playback: { ...playback, speed } }))
    this.updatePacing()
    this.keepAhead()
    this.publishPace()
  }

  setTempo(factor: number): void {
    this.head.setTempo(factor)
    this.publishPace()
  }

  setPace(pace: Capabilities['pace']): void {
    this.pacing.kind = pace
  }

  /** Makes further frames batch at least `grain` simulated microseconds each, at any speed. */
  setMinGrain(grain: SimMicros): void {
    this.ahead.minGrain = grain
  }

  /** Multiplies the playback speed by a temporary factor, to reach an awaited position sooner. Pass 1 to reset. */
  setSpeedBoost(factor: number): void {
    this.head.boost = factor
    this.publishPace()
  }

  /** Puts the playhead under the step player's control, or with null releases it. It then ignores invariant violations. */
  direct(direction: PlaybackDirection | null): void {
    this.direction = direction
    this.updatePacing()
  }

  /** Lets a directed playhead advance up to `until`. */
  extendTo(until: PlayheadTime): void {
    if (this.direction !== null) this.direction = { ...this.direction, until, isResting: false }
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

  /** Publishes the played extent and the pace after a mode change. */
  handleModeChange(): void {
    if (!this.isPlaying()) this.head.rest()
    this.publishPosition()
    this.publishPace()
  }

  /** Returns whether the loaded frames batch several simulation steps each. */
  isCoarse(): boolean {
    return this.ahead.coarse
  }

  /** Returns the position of the displayed moment: an exact step, or else the playhead's, which may be just before an input. */
  currentPos(): Pos {
    const { moment } = this.store.getState()
    const pos = this.head.pos()
    if (moment === null) return pos
    // A move back to the last batch could leave the step that is playing.
    return (this.isBetweenBatches && this.direction === null) || moment.pos.at === pos.at ? moment.pos : pos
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
    const limit = Math.min(run.maxMicros, this.memoryFullAt ?? Infinity, this.direction?.until ?? Infinity)
    if (this.stalledMs !== null && this.stalledMs > 0 && playback.speed === 'auto' && this.isAdvancing())
      this.head.advance(Math.min(MAX_FRAME_MS, this.stalledMs), playback.speed, limit)
    this.stalledMs = 0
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
    const opened = getOpenedMemberOfView(view.stage)
    const stops = new Set(
      run.activities.milestones.flatMap((one) => (isStop(one, opened) ? one.event.id : [])),
    )
    const counts = unit === 'caption' ? ({ id }: { readonly id: number }) => stops.has(id) : STEP_EVENTS[unit]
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
    if (reset.reason !== 'act') this.stalledMs = null
    this.ahead.restart(reset.pos, false)
    this.memoryFullAt = null
    this.store.setState((state) => applyRunReset(state, reset))
    this.updatePacing()
    this.keepAhead()
    this.publishPace()
  }

  receiveFrames(report: SimFrameBatch): void {
    this.memoryFullAt = report.memoryFullAt
    this.store.setState((state) => appendSimFrames(state, report))
    this.updatePacing()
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
    return this.runningPace().speed
  }

  /** Returns the pace that playback has while it is running. */
  private runningPace(): PlaybackPace {
    return this.head.pace(this.store.getState().playback.speed)
  }

  private updatePacing(): void {
    const state = this.store.getState()
    this.head.updatePacing(state.run.activities, this.pacing.read(state, this.direction))
  }

  /** Returns the time that the playhead must not pass. */
  private limit(): PlayheadTime {
    return Math.min(this.store.getState().run.simulatedTo, this.direction?.until ?? Infinity)
  }

  private jumpHead(to: Pos): void {
    this.head.jump(to)
    this.isBetweenBatches = false
    if (!this.isPlaying() || this.direction?.isResting === true) this.head.rest()
  }

  private isPlaying(): boolean {
    return selectPlaybackMode(this.modes.getSnapshot()) === 'playing'
  }

  /** Returns whether playback is running, and neither held by the user nor resting at a step. */
  private isAdvancing(): boolean {
    return isPlayheadAdvancing(this.modes.getSnapshot()) && this.direction?.isResting !== true
  }

  private moveTo(to: Pos): void {
    this.publishPosition()
    this.jumpHead(to)
    this.stalledMs = null
    this.store.setState((state) => applyPlayheadPos(state, to))
    this.keepAhead()
    this.publishPace()
  }

  /** Publishes the moment that the playhead has reached, pausing at any invariant violation on the way. */
  protected publishMoment(): void {
    this.isBetweenBatches = this.ahead.coarse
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

  /** Publishes the speed and the reason for it, if they have changed. */
  private publishPace(): void {
    const { playback } = this.store.getState()
    const pace = this.displayedPace()
    if (pace.reason !== playback.pace.reason || pace.speed !== playback.pace.speed)
      this.store.setState({ playback: { ...playback, pace } })
  }

  private displayedPace(): PlaybackPace {
    const pace = this.runningPace()
    if (!this.isPlaying()) return { speed: pace.speed, reason: 'paused' }
    if (this.modes.getSnapshot().hasTag('held')) return { speed: 0, reason: 'user-hold' }
    return pace.reason === 'event-hold' ? { speed: 0, reason: 'event-hold' } : pace
  }

  private keepAhead(): void {
    // The next command would wait for these frames, and then discard them.
    if (this.commands.actor.getSnapshot().context.waiting.length > 0) return
    const { run, status } = this.store.getState()
    if (status.kind === 'ready' && run.recording !== null)
      this.ahead.ensureAhead(this.head.pos(), this.speed())
  }
}

/**
 * Returns the frame of the run's first invariant violation if it occurred between two states, so that playback can
 * pause there.
 */
function findNewViolationFrame(before: AppState, after: AppState): PlaybackFrame | null {
  if (before.moment === null || before.moment.world.violations.length > 0) return null
  if (after.moment === null || after.moment.world.violations.length === 0) return null
  return before.run.frames.find((frame) => frame.world.violations.length > 0) ?? null
}
