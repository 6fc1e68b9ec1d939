import { ok, err, type Result } from '../../base/result.ts'
import { EXIT_TIMED_OUT } from '../../sim/script/lab-runner.ts'
import { MAX_LAB_WAIT_MICROS } from '../../sim/script/lab-line-executor.ts'
import type { TerminalLine } from '../../sim/script/terminal.ts'
import type { Input } from '../../model/input/input.ts'
import { parseLabLine } from '../../story/script/lab-script.ts'
import { comparePos, posAtEndOfInstant, type Pos, formatSimTime } from '../../model/position.ts'
import { type Recording, MAX_COMMAND_LENGTH } from '../../model/recording/recording.ts'
import { ConsoleTranscript, type ConsoleContinueResult } from '../console/console-timeline.ts'
import type { SeekableRun } from '../run/seekable-run.ts'

export interface CommandLineOutcome {
  /** The recording with the line's effects, or null if it had none on the run. */
  readonly recording: Recording | null
  /** Position of the playhead afterward. */
  readonly endedAt: Pos
  /** Position at which a user watching the playback sees the line finish or time out. */
  readonly seenAt: Pos
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
}

/**
 * `watch`: the playhead stays where the line was typed, and playback shows its effects. `typed`: the text comes from
 * the console and may be several lines, control keys or stdin; otherwise it is one lab-script line that runs alongside
 * the console.
 */
export interface RunConsoleLineOptions {
  readonly watch: boolean
  readonly typed?: boolean
}

/**
 * Runs command lines at position `at`, where the recording is `prefix`, and returns the new recording. Does not move
 * the run.
 */
export function runConsoleLine(
  run: SeekableRun,
  prefix: Recording,
  at: Pos,
  text: string,
  options: RunConsoleLineOptions,
): Result<CommandLineOutcome> {
  const { watch, typed = false } = options
  const texts = text.split('\n')
  if (texts.some(({ length }) => length > MAX_COMMAND_LENGTH))
    return err(`a line has at most ${MAX_COMMAND_LENGTH} characters`)
  if (typed) {
    const { recording, pos } = ConsoleTranscript.of(run).continueFrom(prefix, at, { texts })
    return ok({ recording, endedAt: pos, seenAt: pos, stdout: '', stderr: '', exit: 0 })
  }
  const line = parseLabLine(text, 1)
  if (!line.ok) return err(line.error)
  if (line.value.action.kind === 'nothing')
    return ok({ ...outputOf(null, false), recording: null, endedAt: at, seenAt: at })
  const result = ConsoleTranscript.of(run).continueFrom(prefix, at, {
    texts: [text],
    apart: true,
    toEnd: !watch,
  })
  const { pos, line: typedLine } = result
  const seenAt = watch ? endOfWatch(pos, typedLine) : pos
  const timedOut = watch ? seenAt === null : result.timedOut === true
  return ok({
    ...outputOf(typedLine, timedOut),
    recording: hadEffect(prefix, result) ? result.recording : null,
    endedAt: pos,
    seenAt: seenAt ?? posAtEndOfInstant(pos.at + MAX_LAB_WAIT_MICROS),
  })
}

/** Returns where a watched line finishes, or null if that is too far ahead. A background line is not awaited. */
function endOfWatch(from: Pos, line: TerminalLine | null): Pos | null {
  if (line === null || line.ampersand) return from
  const { endedAt } = line
  return endedAt !== null && comparePos(endedAt, posAtEndOfInstant(from.at + MAX_LAB_WAIT_MICROS)) <= 0
    ? endedAt
    : null
}

/** Returns the recording continued from `at` with the commands still running there, after an optional user input. */
export function continueRunningCommands(
  run: SeekableRun,
  prefix: Recording,
  at: Pos,
  act: Input | null,
): Recording {
  return ConsoleTranscript.of(run).continueFrom(prefix, at, act === null ? {} : { act }).recording
}

function hadEffect(prefix: Recording, { recording, line }: ConsoleContinueResult): boolean {
  return recording.inputs.length > prefix.inputs.length || (line !== null && line.endedAt === null)
}

function outputOf(
  line: TerminalLine | null,
  timedOut: boolean,
): Pick<CommandLineOutcome, 'stdout' | 'stderr' | 'exit'> {
  const printed = (to: 'out' | 'err'): string =>
    (line?.pieces ?? [])
      .filter((piece) => piece.to === to)
      .map((piece) => piece.text)
      .join('')
  const timeoutMessage = timedOut
    ? `the line had not ended after ${formatSimTime(MAX_LAB_WAIT_MICROS)} of virtual time\n`
    : ''
  return {
    stdout: printed('out'),
    stderr: printed('err') + timeoutMessage,
    exit: timedOut ? EXIT_TIMED_OUT : (line?.exit ?? 0),
  }
}
