/** Long work that pauses between slices, so that the worker can report its progress and the page can cancel it. */
import { type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { SeekableRun } from './seekable-run.ts'

/** Yields the fraction that is done after each slice. It may be dropped at any of them, so it changes nothing before its last. */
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

/** The steps per slice when every slice must also return to where the run was. */
const EXCURSION_STEPS = 5 * SLICE_STEPS

/**
 * Simulates a displayed run as far as `end`, or until its memory is full. Between slices the run is back where it was, so that
 * its frames go on from there if the work is dropped.
 */
export function* extendReachInSlices(run: SeekableRun, end: SimMicros): SlicedWork<void> {
  const start = run.reach.at
  let at = start
  const hasMore = (): boolean => at + STRIDE < end && run.memoryFullAt === null
  while (hasMore()) {
    const here = run.sim.pos
    run.moveTo(run.reach)
    const lastStep = run.sim.steps + EXCURSION_STEPS
    for (at = Math.max(at, run.reach.at); hasMore() && run.sim.steps < lastStep; at += STRIDE)
      run.advance(posAtEndOfInstant(at + STRIDE))
    if (!hasMore()) return
    run.moveTo(here)
    yield (at - start) / (end - start)
  }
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
