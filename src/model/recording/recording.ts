import type { RemovedFeature } from '../../migrations/recording.ts'
import { type ClusterConfig, withNormalTimeouts } from './config.ts'
import type { Name } from '../name.ts'
import type { Input } from '../input/input.ts'
import { type Pos, type SimMicros, comparePos, formatPos } from '../position.ts'

/**
 * The recording version that this build writes. Raise it when the format changes or existing recordings would play
 * differently, and refresh the hashes in `tests/recordings`. A new format also needs a step in `src/migrations/recording.ts`.
 */
export const RECORDING_VERSION = 7

/** The version of etcdscope. Links record which version created them. */
export const ETCDSCOPE_VERSION = '3.0.0'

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
  /** Set by the parser if it has dropped inputs. The page and the command line report it, and then remove it. */
  readonly cut?: RecordingCut
}

/** The first input of a recording that uses a deleted feature. The recording ends just before it. */
export interface RecordingCut {
  readonly pos: Pos
  readonly feature: RemovedFeature
}

/**
 * A line typed in the terminal right after the step at `pos`. Lines are sorted by position, and may contain the control
 * characters in `client-name.ts`. `apart` marks a line from a page script, which does not queue behind the previous
 * one.
 */
export interface TypedTerminalLine {
  readonly pos: Pos
  readonly text: string
  /** The line to parse if the shell reads this one, where `text` would mean something else. A program's stdin gets `text`. */
  readonly command?: string
  readonly apart?: true
  /** The client that typed the line. Defaults to c1, as in lab scripts. */
  readonly client?: Name
}

export interface RecordedInput {
  readonly pos: Pos
  readonly input: Input
}

/** The limits of a recording file. A link has stricter ones (`decodeRecording`). */
export const RECORDING_LIMITS = {
  /** All inputs, including the traffic of remote clients. */
  inputs: 200_000,
  /** The inputs that are not such traffic, and separately the typed lines. */
  actions: 20_000,
  /** The size of the JSON file. */
  bytes: 64 * 1024 * 1024,
  /** The latest position. */
  micros: 24 * 3_600_000_000,
} as const

/**
 * Returns the position of the first input at which two recordings of a run differ, or null if their inputs are
 * identical.
 */
export function findRecordingDivergence(one: Recording, other: Recording): Pos | null {
  const length = Math.max(one.inputs.length, other.inputs.length)
  for (let i = 0; i < length; i++) {
    const [a, b] = [one.inputs[i], other.inputs[i]]
    if (a !== b && JSON.stringify(a) !== JSON.stringify(b)) return earlier(a, b)
  }
  return null
}

function earlier(a: RecordedInput | undefined, b: RecordedInput | undefined): Pos | null {
  if (a === undefined || b === undefined) return a?.pos ?? b?.pos ?? null
  return comparePos(a.pos, b.pos) <= 0 ? a.pos : b.pos
}

/**
 * Converts a recording to its JSON form for files and links, with positions as strings. `parseRecording` is the
 * inverse.
 */
export function recordingToJson(recording: Recording): unknown {
  const { inputs, typed, end } = recording
  return {
    ...recording,
    inputs: inputs.map(({ pos, input }) => ({ pos: formatPos(pos), input })),
    ...(end && { end: formatPos(end) }),
    ...(typed && { typed: typed.map((one) => ({ ...one, pos: formatPos(one.pos) })) }),
  }
}

/**
 * The maximum length of a command line. Recordings with longer lines are rejected, so the terminal does not create
 * them.
 */
export const MAX_COMMAND_LENGTH = 65_536

/** Returns a position to open, or that of the cut if it is earlier. */
export function limitToCut(at: Pos | null, cut: RecordingCut | undefined): Pos | null {
  return at !== null && cut !== undefined && comparePos(cut.pos, at) < 0 ? cut.pos : at
}

/** Returns the position of a recording's `take-over` input, or null if it has none. */
export function findTakeOver({ inputs }: Recording): Pos | null {
  return inputs.find(({ input }) => input.kind === 'take-over')?.pos ?? null
}

/** Returns the election timeout in effect at a position. */
export function getElectionMicros(recording: Recording, at: Pos): SimMicros {
  const takeOver = findTakeOver(recording)
  const isTakenOver = takeOver !== null && comparePos(takeOver, at) < 0
  return 1000 * (isTakenOver ? withNormalTimeouts(recording.config) : recording.config).electionMs
}
