import type { ClusterConfig } from './config.ts'
import type { Name } from '../name.ts'
import type { Input } from '../input/input.ts'
import type { Pos } from '../position.ts'

/**
 * The recording version that this build writes. Raise it when existing recordings would play differently, and refresh
 * the hashes in `tests/recordings`. Earlier versions have the same format, and play with this version's behavior.
 */
export const RECORDING_VERSION = 3

/**
 * The seed, config and inputs that determine a run, bit for bit. Invariant: inputs are sorted by position. Each runs
 * right after the step at its position and counts as a step of that instant.
 */
export interface Recording {
  readonly version: typeof RECORDING_VERSION
  readonly seed: number
  readonly config: ClusterConfig
  readonly inputs: readonly RecordedInput[]
  /**
   * The lines typed in the terminal, if any. They do not affect the run, because their effects are recorded as inputs.
   */
  readonly typed?: readonly TypedTerminalLine[]
  /**
   * The position at which the saved run ended. It does not affect the simulation, and a user action starts a new
   * branch.
   */
  readonly end?: Pos
}

/**
 * A line typed in the terminal right after the step at `pos`. Lines are sorted by position, and may contain the control
 * characters in `terminal-keys.ts`. `apart` marks a line from a page script, which does not queue behind the previous
 * one.
 */
export interface TypedTerminalLine {
  readonly pos: Pos
  readonly text: string
  readonly apart?: true
  /** The client that typed the line. Defaults to c1, as in lab scripts. */
  readonly client?: Name
}

export interface RecordedInput {
  readonly pos: Pos
  readonly input: Input
}
