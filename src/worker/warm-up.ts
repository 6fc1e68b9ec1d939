import { posAtEndOfInstant, type SimMicros } from '../model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../model/recording/default-recordings.ts'
import { INVARIANT_CHECKERS } from '../sim/cluster/checkers/index.ts'
import { SeekableRun } from './run/seekable-run.ts'

/** A request waits for at most this much of the run. */
const SLICE_MICROS: SimMicros = 50_000

/**
 * Simulates the playground's opening and discards it, until `signal` aborts. The worker is ready before the page has
 * loaded, and its first run is several times faster once the browser has compiled the engine.
 */
export function warmUp(defer: (callback: () => void) => void, signal: AbortSignal): void {
  let run: SeekableRun | undefined
  const advanceTo = (at: SimMicros): void =>
    defer(() => {
      if (signal.aborted || at > PLAYGROUND_START_POS.at) return
      run ??= new SeekableRun(DEFAULT_RECORDING, INVARIANT_CHECKERS)
      run.advance(posAtEndOfInstant(at))
      advanceTo(at + SLICE_MICROS)
    })
  advanceTo(0)
}
