/** Long work that pauses between slices, so that the worker can report its progress and the page can cancel it. */
import { type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { SeekableRun } from './seekable-run.ts'

/** Yields the fraction that is done after each slice. It may be canceled at any of them, so it changes nothing before its last, or else undoes that in a `finally`. */
export type SlicedWork<T> = Generator<number, T, void>

/** Simulation steps per slice, and the simulated time between two counts of them. */
const [SLICE_STEPS, STRIDE] = [4000, 100_000]

/** Plays a run to `pos`, calling `each` after every step. Its progress is its time as a fraction of `end`. */
export function* advanceInSlices(
  run: SeekableRun,
  pos: Pos,
  end: SimMicros,
  each?: (sim: Simulation) => void,
): SlicedWork<void> {
  const countSlices = (): number => Math.floor(run.sim.steps / SLICE_STEPS)
  for (let { at } = run.sim.pos, isLast = false; !isLast; at += STRIDE) {
    const slices = countSlices()
    isLast = at + STRIDE >= pos.at
    run.advance(isLast ? pos : posAtEndOfInstant(at + STRIDE), each)
    if (countSlices() > slices) yield at < end ? at / end : 1
  }
}

/** Simulates a run beyond its reach until shortly before `end`, or until its memory is full. */
export function* extendReachInSlices(run: SeekableRun, end: SimMicros): SlicedWork<void> {
  const start = run.reach.at
  run.moveTo(run.reach)
  for (let at = start + STRIDE; at < end && run.memoryFullAt === null; at += STRIDE)
    yield* scaleProgress(advanceInSlices(run, posAtEndOfInstant(at), end), -start / (end - start), 1)
}

/** Makes some work the part of a larger one that lies between two fractions. */
export function* scaleProgress<T>(work: SlicedWork<T>, from: number, to: number): SlicedWork<T> {
  for (;;) {
    const slice = work.next()
    if (slice.done === true) return slice.value
    yield from + slice.value * (to - from)
  }
}

/** Does all of some work at once. */
export function finishWork<T>(work: SlicedWork<T>): T {
  for (;;) {
    const slice = work.next()
    if (slice.done === true) return slice.value
  }
}
