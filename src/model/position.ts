/** Simulated time in whole microseconds since the start of the run. */
export type SimMicros = number

/**
 * A position in a run: after everything before time `at`, and after the first `seq` steps at `at`. A step is one action
 * of the simulation (an input, a disk completion, a delivery, a timeout or a tick).
 */
export interface Pos {
  readonly at: SimMicros
  readonly seq: number
}

/** The `seq` value for the end of an instant, after every step at that time. */
export const END_OF_INSTANT_SEQ = 0x7fff_ffff

/** The maximum length of a run (one hour), which bounds the page's memory use. */
export const MAX_RUN_MICROS: SimMicros = 3_600_000_000

export const START_POS: Pos = { at: 0, seq: 0 }

/** Returns the position after every step at time `at`. */
export function posAtEndOfInstant(at: SimMicros): Pos {
  return { at, seq: END_OF_INSTANT_SEQ }
}

/** Compares two positions: negative if `a` is earlier, 0 if equal, positive if later. */
export function comparePos(a: Pos, b: Pos): number {
  return a.at - b.at || a.seq - b.seq
}
