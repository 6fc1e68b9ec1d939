import type { Pos } from '../../model/position.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { defined } from '../../base/assert.ts'
import type * as runLine from './run-line.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { truncateRecording } from './undo-history.ts'

/** Moves the run to `at` and returns its recording truncated there. */
export function truncateRunAt(run: SeekableRun, at: Pos): { readonly prefix: Recording; readonly pos: Pos } {
  run.moveTo(at)
  run.sim.advanceTo(at.at)
  const { pos } = run.sim
  return { prefix: truncateRecording(run.recording, run.player.inputsDone, pos), pos }
}

/**
 * Records inputs in order, discarding whatever followed the first, and leaves the run right after the last. `lines` is
 * required if the recording has typed lines, whose commands may still be running.
 */
export function appendInputs(
  run: SeekableRun,
  inputs: readonly RecordedInput[],
  lines: typeof runLine | undefined,
): void {
  for (const { pos: at, input } of inputs) {
    const { prefix, pos } = truncateRunAt(run, at)
    run.fork(
      pos,
      prefix.typed === undefined
        ? { ...prefix, inputs: [...prefix.inputs, { pos, input }] }
        : defined(lines, 'lines are loaded').continueRunningCommands(run, prefix, pos, input),
    )
    run.advance({ at: pos.at, seq: pos.seq + 1 })
  }
}
