import type { StoreApi } from 'zustand/vanilla'

import type { EngineClient } from '../engine-client.ts'
import type { Frames, Window } from '../../../model/protocol/messages.ts'
import { comparePos, END_OF_INSTANT, LONGEST_RUN, type Pos, type SimMicros } from '../../../model/position.ts'
import type { StepUnit } from '../../../model/events/telling.ts'
import type { AppState, SpeedChoice } from '../store/app-state.ts'
import { applyFrames, applyWindow, showMoment } from '../store/reduce.ts'
import type { PlayheadClock } from './clock.ts'
import { firstViolation, stepWithin } from './frame-places.ts'
import { LookAhead } from './look-ahead.ts'
import { moves, playbackOf, type ModesActor } from '../machines/modes.ts'
import { PaceReporter } from './pace-reporter.ts'
import { Playhead } from './playhead.ts'

/** A frame that comes later than this after the one before counts as this: a tab that slept does not leap. */
const LONGEST_FRAME_MS = 500
const PACE_EVERY_MS = 200

/** The eye on the run beside this one: both are looked at at the same virtual time, and only that one moves by itself. */
export interface Leading {
  playhead(): SimMicros
  clock(): PlayheadClock
  viewMs(at: SimMicros): number
  atViewMs(ms: number): SimMicros
  /** Virtual seconds a viewer's second. */
  speed(): number
}

/** Further ahead than this a run is not played up to where the other one is, but sought there. */
const FAR_MICROS = 2_000_000

/**
 * Where the reader looks: moves the playhead through what the page holds of the run, shows the moment it has come to, and
 * keeps the worker ahead of it. What the page does not hold, `RunLink` asks for.
 */
export class FramePlayer {
  private readonly head = new Playhead()
  private readonly ahead: LookAhead
  private readonly pacing: PaceReporter
  private lastFrameMs: number | null = null
  private lastPaceMs = -Infinity
  private passesBroken = false

  constructor(
    private readonly store: StoreApi<AppState>,
    private readonly modes: ModesActor,
    client: EngineClient,
    /** Called where a run is not followed any further. */
    private readonly ends: () => void,
    private readonly leading: Leading | null = null,
    /** Called when the other eye is where the page holds nothing of this run. */
    private readonly lost: (at: SimMicros) => void = () => undefined,
  ) {
    this.ahead = new LookAhead(client)
    this.pacing = new PaceReporter(this.head, store, modes)
  }

  /** The playhead in virtual time, between steps too. */
  micros(): SimMicros {
    return this.head.micros()
  }

  /** A position whose every step the playhead has passed. */
  pos(): Pos {
    return this.head.pos()
  }

  microsIn(ms: number): SimMicros {
    const { speed, tempo, limit } = this.clock()
    return this.moves() ? Math.floor(this.head.after(ms, speed, tempo, limit)) : this.head.micros()
  }

  clock(): PlayheadClock {
    const { playback, run } = this.store.getState()
    if (this.leading !== null) {
      const { frameMs, moves } = this.leading.clock()
      const speed = this.leading.speed()
      return { at: this.head.exact(), frameMs, moves, speed, tempo: 1, limit: run.simulatedTo }
    }
    return {
      at: this.head.exact(),
      frameMs: performance.timeOrigin + (this.lastFrameMs ?? performance.now()),
      moves: this.moves(),
      speed: playback.speed,
      tempo: this.pacing.tempo,
      limit: run.simulatedTo,
    }
  }

  viewMs(at: SimMicros): number {
    return (this.leading ?? this.head).viewMs(at)
  }

  atViewMs(ms: number): SimMicros {
    return (this.leading ?? this.head).atViewMs(ms)
  }

  /** Moves on by the wall clock, when time moves. */
  frame(nowMs: number): void {
    const ms = Math.min(LONGEST_FRAME_MS, nowMs - (this.lastFrameMs ?? nowMs))
    this.lastFrameMs = nowMs
    const { playback, run } = this.store.getState()
    if (run.recording === null || playbackOf(this.modes.getSnapshot()) === 'halted') return
    if (this.leading !== null) this.follow(this.leading.playhead(), run.simulatedTo)
    else if (this.moves()) {
      this.head.advance(ms, playback.speed, this.pacing.tempo, run.simulatedTo)
      this.cross()
      if (this.head.micros() >= LONGEST_RUN) this.ends()
    }
    this.keepAhead()
    if (nowMs - this.lastPaceMs >= PACE_EVERY_MS) {
      this.lastPaceMs = nowMs
      this.pacing.tell()
    }
  }

  setSpeed(speed: SpeedChoice): void {
    this.store.setState(({ playback }) => ({ playback: { ...playback, speed } }))
    this.keepAhead()
    this.pacing.tell()
  }

  setTempo(factor: number): void {
    this.pacing.setTempo(factor)
  }

  /** Plays faster by a factor, until it is 1 again: somebody waits for a place to come. */
  hurry(factor: number): void {
    this.pacing.hurry(factor)
  }

  /** Whether time goes on where a promise is broken. */
  passBroken(passes: boolean): void {
    this.passesBroken = passes
  }

  /** Another mode: how far the run was seen is told, and the pace. */
  changeMode(): void {
    this.tellSeen()
    this.pacing.tell()
  }

  /** Whether frames of the present window fold several steps into one. */
  isCoarse(): boolean {
    return this.ahead.coarse
  }

  /** The position of the moment shown: exact to the step, or the end of an instant between two steps. */
  here(): Pos {
    const { moment } = this.store.getState()
    const pos = this.head.pos()
    if (moment === null) return pos
    return this.ahead.coarse || moment.pos.at === pos.at ? moment.pos : { at: pos.at, seq: END_OF_INSTANT }
  }

  /** Goes to a place that the page holds; false when it does not. */
  jump(to: Pos): boolean {
    const { frames, simulatedTo } = this.store.getState().run
    const first = frames[0]
    if (this.ahead.coarse || first === undefined || comparePos(to, first.pos) < 0 || to.at > simulatedTo)
      return false
    // A fresh window knows its own place, and nothing of what follows in the same instant.
    if (frames.length === 1 && comparePos(to, first.pos) > 0) return false
    this.place(to)
    return true
  }

  /** Goes `n` steps on, or back, among those that the page holds; false when it does not hold them. */
  step(n: number, unit: StepUnit): boolean {
    const { frames } = this.store.getState().run
    const near = this.ahead.coarse ? null : stepWithin(frames, this.here(), n, unit)
    if (near !== null) this.place(near)
    return near !== null
  }

  /** A run, or another place of it. What an older one than the present has to tell is stale. */
  takeWindow(window: Window): void {
    if (window.epoch < this.store.getState().run.epoch && window.reason !== 'load') return
    this.tellSeen()
    this.head.jump(window.pos)
    this.head.learn(window.segments, window.recording)
    this.ahead.restart(window.pos, false)
    this.store.setState((state) => applyWindow(state, window))
    this.keepAhead()
    this.pacing.tell()
  }

  takeFrames(report: Frames): void {
    this.store.setState((state) => applyFrames(state, report))
    const { run } = this.store.getState()
    this.head.learn(run.segments, run.recording)
  }

  /** Goes to where the other eye is, as far as the page holds this run. */
  private follow(to: SimMicros, limit: SimMicros): void {
    const here = this.head.micros()
    if (to >= here && to <= limit + FAR_MICROS) {
      const next = Math.min(to, limit)
      if (next <= here) return
      this.head.place(next)
      this.cross()
    } else if (!this.jump({ at: to, seq: END_OF_INSTANT })) this.lost(to)
  }

  private moves(): boolean {
    return moves(this.modes.getSnapshot())
  }

  private place(to: Pos): void {
    this.tellSeen()
    this.head.jump(to)
    this.store.setState((state) => showMoment(state, to))
    this.keepAhead()
    this.pacing.tell()
  }

  /** Shows what the playhead has come to; a promise that was broken on the way stops it there. */
  private cross(): void {
    const before = this.store.getState()
    const after = showMoment(before, this.head.pos())
    // Between two steps only `tellSeen` says where it is.
    if (after.moment === before.moment) return
    const broken = this.passesBroken ? null : firstViolation(before, after)
    if (broken === null) {
      this.store.setState(after)
      return
    }
    this.head.jump(broken.pos)
    this.store.setState(showMoment(before, broken.pos))
    this.modes.send({ type: 'PAUSE' })
  }

  /** How far the run was seen, before the playhead leaves its place. */
  private tellSeen(): void {
    this.store.setState((state) => showMoment(state, this.head.pos()))
  }

  private keepAhead(): void {
    const { run, status } = this.store.getState()
    if (status.kind === 'ready' && run.recording !== null)
      this.ahead.keep(this.head.pos(), this.leading?.speed() ?? this.pacing.moving().speed)
  }
}
