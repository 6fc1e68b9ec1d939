import type { Pos } from '../../model/position.ts'
import type { SeekableRun } from '../seekable-run.ts'

/** The run around the moment, for those who must know more than it. */
export interface RunAtMoment {
  readonly run: SeekableRun
  readonly at: Pos
}
