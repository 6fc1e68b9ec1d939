import type { ClusterConfig } from './config.ts'
import type { Input, Name } from '../input/input.ts'
import type { Pos } from '../position.ts'

/**
 * Whoever changes what a recording plays raises this and adds the number to `RecordingVersion`. The compiler then asks
 * what becomes of the recordings before it (`open-recording.ts`) and how their readers are told, in both languages; a
 * test asks for the new hashes (`tests/recordings`).
 */
export const RECORDING_VERSION = 5
export type RecordingVersion = 1 | 2 | 3 | 4 | 5
/** Those that changed something. */
export type LaterVersion = Exclude<RecordingVersion, 1>

/**
 * A whole run: everything else follows from it, bit for bit.
 * Invariant: inputs are in position order; an Input runs right after the step that its position names and is
 * itself a step of that instant.
 */
export interface Recording {
  readonly version: RecordingVersion
  readonly seed: number
  readonly config: ClusterConfig
  readonly inputs: readonly RecordedInput[]
  /** What was typed at the reader's terminal; absent when nothing was. It changes nothing: what it did is in the Inputs. */
  readonly typed?: readonly Typed[]
  /** Where the run ended that was saved; it changes nothing, and whoever acts in it has another run. */
  readonly end?: Pos
}

/**
 * A line at the terminal, right after the step that its position names; in position order. Control characters as a terminal
 * has them: `terminal-keys.ts`. `apart`: by a script of the page, not behind the line before.
 */
export interface Typed {
  readonly pos: Pos
  readonly text: string
  readonly apart?: true
  /** Whose line it is; absent: c1's, as a script's are, and the reader's were. */
  readonly client?: Name
}

export interface RecordedInput {
  readonly pos: Pos
  readonly input: Input
}
