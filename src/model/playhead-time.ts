import type { SimMicros } from './position.ts'

/**
 * The playhead's time: an instant in `SimMicros`, plus a **phase** from 0 up to 1, which says how much of that instant has
 * been played. Playback holds at an event by taking seconds to cross its microsecond (docs/pacing.md), so the phase is then
 * the progress of the hold.
 *
 * Times can be compared, interpolated and converted to playback milliseconds as plain numbers, and an instant is also the
 * time of its phase 0. To take a time apart or to build one, use the functions below.
 */
export type PlayheadTime = number

/** Returns the instant that a time lies in. */
export function instantOf(time: PlayheadTime): SimMicros {
  return Math.floor(time)
}

/** Returns how much of its instant has been played at a time, from 0 up to 1. */
export function phaseOf(time: PlayheadTime): number {
  return time % 1
}

/** Returns whether a time lies within its instant, and not at its start, where a step or a jump leaves the playhead. */
export function isMidInstant(time: PlayheadTime): boolean {
  return !Number.isInteger(time)
}

/** Returns the time at which the share `phase` of an instant's hold has been played. */
export function atPhase(instant: SimMicros, phase: number): PlayheadTime {
  return instant + phase
}

/** Returns a time at which an instant's hold is over, though it still lies in that instant. */
export function atLastPhase(instant: SimMicros): PlayheadTime {
  return atPhase(instant, 0.9999)
}

/** Returns the first time after an instant's hold, which is the next instant. */
export function afterHold(instant: SimMicros): SimMicros {
  return instant + 1
}

/** Returns the playback milliseconds that an instant takes: the length of its hold, or almost 0 if it has none. */
export function measureHold(instant: SimMicros, viewMs: (time: PlayheadTime) => number): number {
  return viewMs(afterHold(instant)) - viewMs(instant)
}
