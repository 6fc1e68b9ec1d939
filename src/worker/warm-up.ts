import { comparePos, posAtEndOfInstant, type Pos, type SimMicros } from '../model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../model/recording/default-recordings.ts'
import type { Recording } from '../model/recording/recording.ts'
import { INVARIANT_CHECKERS } from '../sim/cluster/checkers/index.ts'
import { UndoHistory } from './actions/undo-history.ts'
import { buildRunResetMessage } from './frames/reset-message.ts'
import { SeekableRun } from './run/seekable-run.ts'

/** Simulated time to run before yielding to the message queue. */
const SLICE: SimMicros = 100_000

/** Ends the warm-up, and returns its run if that is one of `recording` and has not passed `at`. Later calls return null. */
export type TakeWarmRun = (recording: Recording, at: Pos) => SeekableRun | null

/**
 * Simulates the playground's opening in slices. On a first visit, the worker is ready before the page has loaded, and the
 * first `load` continues this run. Any other run still gains from the browser having compiled the engine.
 */
export function warmUp(defer: (callback: () => void) => void): TakeWarmRun {
  let run: SeekableRun | null = new SeekableRun(DEFAULT_RECORDING, INVARIANT_CHECKERS)
  const simulateFrom = (at: SimMicros): void =>
    defer(() => {
      if (run === null) return
      if (at < PLAYGROUND_START_POS.at) {
        run.advance(posAtEndOfInstant(at))
        simulateFrom(at + SLICE)
      } else {
        // Only compiles the code that answers a `load`.
        buildRunResetMessage(0, 'load', run, new UndoHistory(null), null)
      }
    })
  simulateFrom(0)
  return (recording, at) => {
    const taken = run
    run = null
    if (taken === null || comparePos(taken.sim.pos, at) > 0) return null
    return JSON.stringify(recording) === JSON.stringify(DEFAULT_RECORDING) ? taken : null
  }
}
