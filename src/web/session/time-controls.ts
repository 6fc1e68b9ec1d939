import type { Landmark } from '../../model/protocol/messages.ts'
import { comparePos, END_OF_INSTANT, endOf, START, type Pos, type SimMicros } from '../../model/position.ts'
import type { StepUnit } from '../../model/events/telling.ts'
import type { SpeedChoice } from './store/app-state.ts'
import type { PlayheadClock } from './playback/clock.ts'
import type { FramePlayer } from './playback/frame-player.ts'
import type { ModesActor } from './machines/modes.ts'
import type { RunLink } from './run-link.ts'
import { Scrubber } from './playback/scrubber.ts'

/** What moves the playhead, or tells where it is. */
export interface TimeControls {
  /** The playhead in virtual time, between steps too. Read by the frame loop and by painters; not React state. */
  playhead(): SimMicros
  /** Where it will be after `ms` of the viewer's time, if nothing comes between. */
  playheadIn(ms: number): SimMicros
  /** Where it is, for a thread that moves it on by itself. */
  clock(): PlayheadClock
  /** Moves playback by the wall clock; called once a frame by the frame loop with a monotonic time in ms. */
  frame(nowMs: number): void
  /** Virtual time to viewer's milliseconds since the run's start, by the director. */
  viewMs(at: SimMicros): number
  /** The inverse of `viewMs`. */
  atViewMs(ms: number): SimMicros

  play(speed?: SpeedChoice): void
  pause(): void
  toggle(): void
  setSpeed(speed: SpeedChoice): void
  /** The deck's − and +: a factor on the director's pace, ¼ to 4. */
  setTempo(factor: number): void
  /** Another factor on the director's pace, until it is 1 again: somebody waits for something to end. */
  hurry(factor: number): void
  /** The reader is reading something that time must wait for; the answer lets it go on. */
  hold(): () => void
  /** Pauses: stepping is for looking closely. */
  step(n: number, unit: StepUnit): Promise<void>
  /** The run's start is shown as at loading: when its members have started. */
  seek(to: Pos): Promise<void>
  /** Pauses there. */
  seekLandmark(direction: 'next' | 'previous', what: Landmark): Promise<void>
  scrubStart(): void
  scrub(at: SimMicros): void
  scrubEnd(): void
}

export function timeControls(frames: FramePlayer, run: RunLink, modes: ModesActor): TimeControls {
  const seekPos = (pos: Pos): Promise<unknown> => run.seek({ kind: 'pos', pos })
  const scrubber = new Scrubber((at) => seekPos({ at, seq: END_OF_INSTANT }))
  return {
    playhead: () => frames.micros(),
    playheadIn: (ms) => frames.microsIn(ms),
    clock: () => frames.clock(),
    frame: (nowMs) => frames.frame(nowMs),
    viewMs: (at) => frames.viewMs(at),
    atViewMs: (ms) => frames.atViewMs(ms),

    play: (speed) => {
      if (speed !== undefined) frames.setSpeed(speed)
      modes.send({ type: 'PLAY' })
    },
    pause: () => modes.send({ type: 'PAUSE' }),
    toggle: () => modes.send({ type: 'TOGGLE' }),
    setSpeed: (speed) => frames.setSpeed(speed),
    setTempo: (factor) => frames.setTempo(factor),
    hurry: (factor) => frames.hurry(factor),
    hold: () => {
      let reads = true
      modes.send({ type: 'READ' })
      return () => {
        if (reads) modes.send({ type: 'LEAVE' })
        reads = false
      }
    },
    step: async (n, unit) => {
      await run.settled()
      modes.send({ type: 'PAUSE' })
      if (!frames.step(n, unit)) await run.seek({ kind: 'step', from: frames.here(), n, unit })
    },
    seek: async (to) => {
      await run.settled()
      const pos = comparePos(to, START) === 0 ? endOf(0) : to
      if (!frames.jump(pos)) await seekPos(pos)
    },
    seekLandmark: async (direction, what) => {
      await run.settled()
      modes.send({ type: 'PAUSE' })
      await run.seek({ kind: 'landmark', from: frames.here(), direction, what })
    },
    scrubStart: () => modes.send({ type: 'SCRUB_START' }),
    scrub: (at) => {
      const to = Math.max(0, Math.floor(at))
      if (frames.jump({ at: to, seq: END_OF_INSTANT })) scrubber.forget()
      else scrubber.to(to)
    },
    scrubEnd: () => modes.send({ type: 'SCRUB_END' }),
  }
}
