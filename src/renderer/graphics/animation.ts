import { clamp } from './geometry.ts'

/** A part of an animation, as shares of its duration: `{ from: 0.5, to: 1 }` is the second half. */
export interface Interval {
  readonly from: number
  readonly to: number
}

/** Converts an animation's progress to that of one of its parts: 0 until the interval starts, and 1 once it ends. */
export function progressIn({ from, to }: Interval, progress: number): number {
  return clamp((progress - from) / (to - from))
}

/** An opacity that is too low to see, but keeps a mark that is about to appear among the drawn items. */
export const MIN_OPACITY = 0.01
