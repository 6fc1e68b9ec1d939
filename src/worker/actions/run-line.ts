import { defined } from '../../base/assert.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { EXIT_TIMED_OUT, STOPPED_EARLY, TIMED_OUT } from '../../sim/script/lab-runner.ts'
import { getLineTimeLimit } from '../../sim/script/lab-line-executor.ts'
import type { TerminalLine } from '../../sim/script/terminal.ts'
import { splitLabCommands } from '../../story/script/lab-commands.ts'
import { parseTerminalLine, validateCommands } from '../../story/script/terminal-line.ts'
import type { Input } from '../../model/input/input.ts'
import { type LabScriptAction, parseLabLine } from '../../story/script/lab-script.ts'
import {
  comparePos,
  posAtEndOfInstant,
  type Pos,
  type SimMicros,
  MAX_RUN_MICROS,
} from '../../model/position.ts'
import { type Recording, MAX_COMMAND_LENGTH } from '../../model/recording/recording.ts'
import { ConsoleTranscript, type ConsoleContinueResult } from '../console/console-timeline.ts'
import type { LineTask } from '../../model/protocol/messages.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { Backlog } from './backlog.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import type { QueryHandler } from '../query-handler.ts'

export interface CommandLineOutcome {
  /** The recording with the line's effects, or null if it had none on the run. */
  readonly recording: Recording | null
  /** The lines that wait their turn beyond `endedAt`. */
  readonly waiting: readonly LineTask[]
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
 * the console and may be several commands, control keys or stdin; otherwise it is one lab-script command that runs alongside
 * the console. `isScheduled`: the line does not wait its turn.
 */
export interface RunConsoleLineOptions {
  readonly watch: boolean
  readonly typed?: boolean
  readonly isScheduled?: boolean
  /** The earliest time for a script line that waits its turn. */
  readonly notBefore?: SimMicros
}

const fail = (text: string): Result<never, UserError> => err({ why: 'message', text })
const PAST_THE_HOUR: Result<never, UserError> = err({ why: 'line-too-late' })

/**
 * Runs command lines at position `at`, where the recording is `prefix`, along with `backlog`, and returns the new
 * recording. Does not move the run. Fails if a line would end after the run's limit of an hour, or if one of
 * several commands cannot be parsed.
 */
export function runConsoleLine(
  run: SeekableRun,
  prefix: Recording,
  at: Pos,
  backlog: Backlog,
  text: string,
  options: RunConsoleLineOptions,
): Result<CommandLineOutcome, UserError> {
  const { watch, typed = false, isScheduled = false } = options
  const commands = splitLabCommands(text)
  const texts = commands.map((command) => command.text)
  if (texts.some(({ length }) => length > MAX_COMMAND_LENGTH))
    return fail(`a line has at most ${MAX_COMMAND_LENGTH} characters`)
  const transcript = ConsoleTranscript.of(run)
  const timing = { pos: at, notBefore: 0 }
  const listWaiting = (tasks: readonly LineTask[], pos: Pos): readonly LineTask[] =>
    tasks.filter((task) => comparePos(backlog.positions.get(task) ?? pos, pos) > 0)
  if (typed) {
    const actions = texts.map((line): LabScriptAction => {
      const parsed = parseTerminalLine(line)
      return parsed.ok ? parsed.value.action : { kind: 'nothing' }
    })
    if (waitsPastTheHour(at, actions)) return PAST_THE_HOUR
    const tasks = actions.map((action, i): LineTask => ({
      ...timing,
      line: texts[i] ?? '',
      queue: 'console',
      isMembership: isMembershipLine(action),
    }))
    backlog.add(tasks)
    const task = defined(tasks[0], 'a text has a first line')
    const {
      recording,
      pos,
      line,
      unread = [],
    } = transcript.continueWithBacklog(prefix, at, backlog, { task })
    // Only playing shows which lines are the input of a command such as `txn -i`, and so need not be lab script.
    const shellLines = new Set(unread)
    const error = validateCommands(
      commands.filter((command) => shellLines.has(command.text)),
      true,
    )
    if (commands.length > 1 && error !== null) return fail(error)
    // The first line may have waited its turn.
    if (waitsPastTheHour(line?.startedAt ?? at, actions)) return PAST_THE_HOUR
    return ok({
      ...outputOf(null, null),
      recording,
      waiting: listWaiting(tasks, pos),
      endedAt: pos,
      seenAt: pos,
    })
  }
  const parsed = parseLabLine(text, 1)
  if (!parsed.ok) return fail(parsed.error)
  const { action } = parsed.value
  if (action.kind === 'nothing')
    return ok({ ...outputOf(null, null), recording: null, waiting: [], endedAt: at, seenAt: at })
  if (waitsPastTheHour(at, [action])) return PAST_THE_HOUR
  const waitsItsTurn = !isScheduled && (watch ? !isFault(action) : action.kind === 'etcdctl')
  const task: LineTask = {
    ...timing,
    line: text,
    queue: waitsItsTurn ? 'script' : null,
    notBefore: waitsItsTurn ? (options.notBefore ?? 0) : 0,
    isMembership: !isScheduled && isMembershipLine(action),
  }
  backlog.add([task])
  const timeLimit = watch ? undefined : getLineTimeLimit(action)
  const result = transcript.continueWithBacklog(prefix, at, backlog, { task, timeLimit })
  const { pos, line } = result
  if (line === null) return PAST_THE_HOUR
  const waiting = listWaiting([task], pos)
  const start = waiting.length > 0 ? line.typedAt : pos
  const deadline = getDeadline(start, action)
  const seenAt = watch ? endOfWatch(start, line, deadline) : pos
  const timedOut = watch ? seenAt === null : result.timedOut === true
  if (timedOut && deadline.at === MAX_RUN_MICROS) return PAST_THE_HOUR
  // During a long wait, the commands in the background get further than the run has recorded.
  const hasEffect =
    line.endedAt === null ||
    (isWait(action)
      ? result.recording.inputs.length > run.recording.inputs.length
      : result.hasCommandInputs === true || waiting.length > 0)
  return ok({
    ...outputOf(line, timedOut ? (seenAt ?? deadline) : null),
    recording: hasEffect ? result.recording : null,
    waiting,
    endedAt: pos,
    seenAt: seenAt ?? deadline,
  })
}

export const handleForecastLine: QueryHandler<'forecast-line'> = ({ line: text, occurrence }, run) => {
  const isSame = (one: { readonly text: string; readonly apart?: boolean }): boolean =>
    one.apart === true && one.text === text
  const typed = run?.recording.typed?.filter(isSame)[occurrence]
  const parsed = parseLabLine(typed?.command ?? text, 1)
  if (run === null || typed === undefined || !parsed.ok) return ok(null)
  const deadline = getDeadline(typed.pos, parsed.value.action)
  const line = ConsoleTranscript.of(run).linesUpTo(deadline).filter(isSame)[occurrence]
  if (line === undefined) return ok(null)
  const seenAt = endOfWatch(typed.pos, line, deadline)
  return ok({ ...outputOf(line, seenAt === null ? deadline : null), seenAt: seenAt ?? deadline })
}

/** Returns whether a line starts a member or changes the membership. With `&`, the user asks for concurrent changes. */
function isMembershipLine(action: LabScriptAction): boolean {
  if (action.kind === 'input') return action.input.kind === 'start'
  if (action.kind !== 'etcdctl') return action.kind === 'etcd'
  const words = action.argv.map(([first]) => first)
  const verb = words.includes('member') ? words[words.indexOf('member') + 1] : undefined
  return !action.background && ['add', 'remove', 'promote', 'update'].some((change) => change === verb)
}

/** Returns whether a line injects or removes a fault, which happens at once. */
function isFault(action: LabScriptAction): boolean {
  return action.kind === 'input'
    ? !isMembershipLine(action)
    : action.kind === 'set' || action.kind === 'interrupt'
}

function isWait({ kind }: LabScriptAction): boolean {
  return kind === 'wait' || kind === 'wait-until' || kind === 'wait-for-entry'
}

function waitsPastTheHour(start: Pos, actions: readonly LabScriptAction[]): boolean {
  const micros = actions.reduce((sum, action) => sum + (action.kind === 'wait' ? action.micros : 0), 0)
  return start.at + micros > MAX_RUN_MICROS
}

function getDeadline(start: Pos, action: LabScriptAction): Pos {
  return posAtEndOfInstant(Math.min(start.at + getLineTimeLimit(action), MAX_RUN_MICROS))
}

/** Returns where a watched line finishes, or null if that is after `deadline`. A background line is not awaited. */
function endOfWatch(from: Pos, { ampersand, endedAt }: TerminalLine, deadline: Pos): Pos | null {
  if (ampersand) return from
  return endedAt !== null && comparePos(endedAt, deadline) <= 0 ? endedAt : null
}

/** Returns the recording continued from `at` with the commands still running there, after an optional user input. */
export function continueRunningCommands(
  run: SeekableRun,
  prefix: Recording,
  at: Pos,
  act: Input | null,
): Recording {
  return ConsoleTranscript.of(run).continueWithInput(prefix, at, act)
}

/** Like `continueRunningCommands`, with the tasks of a backlog. */
export function continueWithBacklog(
  run: SeekableRun,
  prefix: Recording,
  at: Pos,
  backlog: Backlog,
): ConsoleContinueResult {
  return ConsoleTranscript.of(run).continueWithBacklog(prefix, at, backlog)
}

function outputOf(
  line: TerminalLine | null,
  timedOutAt: Pos | null,
): Pick<CommandLineOutcome, 'stdout' | 'stderr' | 'exit'> {
  const printed = (to: 'out' | 'err'): string =>
    (line?.pieces ?? [])
      .filter((piece) => piece.to === to)
      .map((piece) => piece.text)
      .join('')
  const timeoutMessage = timedOutAt === null ? '' : timedOutAt.at < MAX_RUN_MICROS ? TIMED_OUT : STOPPED_EARLY
  return {
    stdout: printed('out'),
    stderr: printed('err') + timeoutMessage,
    exit: timedOutAt === null ? (line?.exit ?? 0) : EXIT_TIMED_OUT,
  }
}
