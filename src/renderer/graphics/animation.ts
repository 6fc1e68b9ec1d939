import { clamp } from './geometry.ts'
import type { StageMoment, StageOptions } from '../shared/input.ts'

/** A part of an animation, as shares of its duration: `{ from: 0.5, to: 1 }` is the second half. */
export interface Interval {
  readonly from: number
  readonly to: number
}

/** Converts an animation's progress to that of one of its parts: 0 until the interval starts, and 1 once it ends. */
export function progressIn({ from, to }: Interval, progress: number): number {
  return clamp((progress - from) / (to - from))
}

/** How long a finished thing stays, and how long it then takes to fade, in playback milliseconds. */
export interface Linger {
  readonly stayMs: number
  readonly fadeMs: number
}

/** Returns the opacity of something that finished at simulated time `doneAt`. Without motion, it is either 1 or 0. */
export function lingerOpacity(
  doneAt: number,
  { stayMs, fadeMs }: Linger,
  { at, viewMs, isStill }: Pick<StageMoment & StageOptions, 'at' | 'viewMs' | 'isStill'>,
): number {
  const opacity = 1 - clamp((viewMs(at) - viewMs(doneAt) - stayMs) / fadeMs)
  return isStill ? Math.ceil(opacity) : opacity
}

/** An opacity that is too low to see, but keeps a mark that is about to appear among the drawn items. */
export const MIN_OPACITY = 0.01
