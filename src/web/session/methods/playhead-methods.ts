import type { JumpToEventKind, RequestSpan } from '../../../model/protocol/messages.ts'
import { instantOf, isMidInstant, type PlayheadTime } from '../../../model/playhead-time.ts'
import {
  comparePos,
  posAtEndOfInstant,
  START_POS,
  type Pos,
  type SimMicros,
} from '../../../model/position.ts'
import type { PlaybackStepUnit } from '../../../model/events/event-display.ts'
import type { PlaybackSpeed, PlayheadClock } from '../../../playback/playhead.ts'
import type { FramePlayer } from '../run/frame-player.ts'
import type { UiModesActor } from '../modes/modes.ts'
import type { WorkerRunManager } from '../run/run-manager.ts'
import type { StepActor } from '../steps/step-machine.ts'

/** Session methods that move or read the playhead. */
export interface PlayheadMethods {
  /**
   * Returns the playhead's simulated time, which may be between steps. Read by the frame loop and the renderers; not
   * React state.
   */
  playhead(): SimMicros
  /** Returns the playhead's exact time, and how it is moving. */
  clock(): PlayheadClock
  /** Converts simulated time to playback milliseconds since the start of the run, under automatic pacing. */
  viewMs(at: PlayheadTime): number
  /** Converts playback milliseconds to simulated time. The inverse of `viewMs`. */
  atViewMs(ms: number): PlayheadTime

  play(speed?: PlaybackSpeed): void
  pause(): void
  toggle(): void
  /** Applies the speed that the user has chosen. */
  chooseSpeed(speed: PlaybackSpeed): void
  /** Sets the user's factor on the automatic pace, clamped to between 0.25 and 4. */
  setTempo(factor: number): void
  /** Applies a temporary extra factor to the automatic pace, to shorten a wait. Pass 1 to reset. */
  hurry(factor: number): void
  /** Suspends playback while the user reads something. Returns a function that releases the hold. */
  hold(): () => void
  /**
   * Pauses playback and moves `n` steps of the given unit, backward if negative. Steps that still wait for an earlier move
   * are dropped if the user seeks, steps by another unit or changes the run.
   */
  step(n: number, unit: PlaybackStepUnit): Promise<void>
  /**
   * Moves the playhead to a position. Seeking to the very start shows the members already started, as after loading.
   * `to.at` may be a `PlayheadTime` within a hold.
   */
  seek(to: Pos): Promise<void>
  /** Moves to just before a remote client's request, which then plays as if no other were under way. */
  pickRequest(span: RequestSpan): Promise<void>
  /** Returns the position of the playhead, for a query about the displayed moment. */
  currentPos(): Pos
  /** Pauses playback and moves to the next or previous landmark, such as an election. */
  seekLandmark(direction: 'next' | 'previous', what: JumpToEventKind): Promise<void>
  scrubStart(): void
  /** Moves the playhead to a time, which may be within a hold. */
  scrub(at: PlayheadTime): void
  scrubEnd(): void
}

export function createPlayheadMethods(
  frames: FramePlayer,
  run: WorkerRunManager,
  modes: UiModesActor,
  player: StepActor,
): PlayheadMethods {
  const seekPos = (pos: Pos): Promise<unknown> => run.seek({ kind: 'pos', pos })
  let lastMove: Promise<unknown> = Promise.resolve()
  /**
   * Runs a move after all earlier moves and changes. A relative move must start where they end, and a jump within the
   * loaded frames must not overtake a seek that the worker is still answering.
   */
  const queueMove = async (move: () => Promise<unknown>): Promise<void> => {
    const moving = lastMove.then(() => run.settled()).then(move)
    lastMove = moving.catch(() => undefined)
    await moving
  }
  /** The pause does not wait for earlier moves, or it could override a later press of Play. */
  const pauseAndMove = async (move: () => Promise<unknown>): Promise<void> => {
    await Promise.all([run.settled().then(() => modes.send({ type: 'PAUSE' })), queueMove(move)])
  }
  /** The steps that wait for their turn. Further ones join them, so that a held key builds no backlog. */
  let waiting: { readonly n: number; readonly unit: PlaybackStepUnit; readonly changeCount: number } | null =
    null
  const step: PlayheadMethods['step'] = (n, unit) => {
    const { changeCount } = run
    const earlier = waiting?.unit === unit && waiting.changeCount === changeCount ? waiting.n : 0
    const steps = { n: earlier + n, unit, changeCount }
    waiting = steps
    return pauseAndMove(async () => {
      if (waiting !== steps || run.changeCount !== changeCount) return
      waiting = null
      if (!frames.step(steps.n, unit))
        await run.seek({ kind: 'step', from: frames.currentPos(), n: steps.n, unit })
    })
  }
  const scrubber = new ScrubSeekQueue(async (at) => {
    await seekPos(posAtEndOfInstant(instantOf(at)))
    frames.seekPhase(at)
  })
  return {
    playhead: () => frames.micros(),
    clock: () => frames.clock(),
    viewMs: (at) => frames.viewMs(at),
    atViewMs: (ms) => frames.atViewMs(ms),

    play: (speed) => {
      if (speed !== undefined) player.send({ type: 'SPEED', speed })
      modes.send({ type: 'PLAY' })
    },
    pause: () => modes.send({ type: 'PAUSE' }),
    toggle: () => modes.send({ type: 'TOGGLE' }),
    chooseSpeed: (speed) => player.send({ type: 'SPEED', speed }),
    setTempo: (factor) => frames.setTempo(factor),
    hurry: (factor) => player.send({ type: 'HURRY', factor }),
    hold: () => {
      let isHeld = true
      modes.send({ type: 'HOLD' })
      return () => {
        if (isHeld) modes.send({ type: 'LEAVE' })
        isHeld = false
      }
    },
    step,
    currentPos: () => frames.currentPos(),
    seek: (to) => {
      waiting = null
      return queueMove(async () => {
        const pos =
          comparePos(to, START_POS) === 0 || isMidInstant(to.at) ? posAtEndOfInstant(instantOf(to.at)) : to
        if (!frames.jump(pos)) await seekPos(pos)
        frames.seekPhase(to.at)
      })
    },
    pickRequest: (span) => queueMove(() => run.pick(span)),
    seekLandmark: (direction, what) =>
      pauseAndMove(() => run.seek({ kind: 'landmark', from: frames.currentPos(), direction, what })),
    scrubStart: () => {
      waiting = null
      modes.send({ type: 'SCRUB_START' })
    },
    scrub: (at) => {
      const to = Math.max(0, at)
      if (!frames.jump(posAtEndOfInstant(instantOf(to)))) return scrubber.seekTo(to)
      scrubber.cancelQueued()
      frames.seekPhase(to)
    },
    scrubEnd: () => modes.send({ type: 'SCRUB_END' }),
  }
}

/**
 * Serializes seeks while the user drags the playhead beyond the loaded frames: one request at a time, always for the
 * latest position.
 */
export class ScrubSeekQueue {
  private target: PlayheadTime | null = null
  private isSeeking = false
  private readonly seek: (at: PlayheadTime) => Promise<unknown>

  constructor(seek: (at: PlayheadTime) => Promise<unknown>) {
    this.seek = seek
  }

  seekTo(at: PlayheadTime): void {
    this.target = at
    if (!this.isSeeking) void this.drain()
  }

  /** Discards the queued position, when the latest one needs no request. */
  cancelQueued(): void {
    this.target = null
  }

  private async drain(): Promise<void> {
    this.isSeeking = true
    while (this.target !== null) {
      const at = this.target
      this.target = null
      await this.seek(at)
    }
    this.isSeeking = false
  }
}
