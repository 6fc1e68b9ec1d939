import type { Pos } from '../../model/position.ts'
import type { SeekableRun } from '../run/seekable-run.ts'

/** A position together with its whole run, for panels that need more than the state at that position. */
export interface RunWithPosition {
  readonly run: SeekableRun
  readonly at: Pos
}
