import { ok, err, type Result } from '../base/result.ts'
import { parseRecordedInput } from '../model/input/input-parse.ts'
import type { Name } from '../model/name.ts'
import type { Input } from '../model/input/input.ts'
import { parsePos, MAX_RUN_MICROS, type Pos } from '../model/position.ts'
import { type LabScriptLine, parseLabLine } from './script/lab-script.ts'

/**
 * A story line that replays a recorded input, such as `at 12.480017s+3 crash n2`. It advances to exactly that step and
 * waits for nothing.
 */
export interface RecordedInputLine {
  readonly pos: Pos
  /**
   * The input, not yet validated because only the run knows which members exist. Null if the line has none.
   */
  readonly rawInput: unknown
  /** An etcdctl command, in place of an input. */
  readonly command?: LabScriptLine
}

/** Parses the text after `at`: a position, optionally followed by an input as lab script or as recording JSON. */
export function parseRecordedInputLine(text: string, lineNumber: number): Result<RecordedInputLine> {
  const [, moment = '', rest = ''] = /^(\S*)\s*(.*)/s.exec(text) ?? []
  const pos = parsePos(moment)
  if (!pos.ok) return pos
  if (pos.value.at > MAX_RUN_MICROS) return err('no run is longer than an hour')
  if (rest === '') return ok({ pos: pos.value, rawInput: null })
  const action = rest.startsWith('{') ? parseJson(rest) : parseAction(rest, lineNumber)
  return action.ok ? ok({ pos: pos.value, ...action.value }) : action
}

/** Validates the input of an `at` line. `members` lists the names it may refer to. */
export function validateRecordedLineInput(rawInput: unknown, members: readonly Name[]): Result<Input> {
  return parseRecordedInput(rawInput, 'it', members)
}

function parseAction(text: string, lineNumber: number): Result<Omit<RecordedInputLine, 'pos'>> {
  const line = parseLabLine(text, lineNumber)
  if (!line.ok) return line
  const { action } = line.value
  if (action.kind === 'etcdctl') return ok({ rawInput: null, command: line.value })
  return action.kind === 'input'
    ? ok({ rawInput: action.input })
    : err('"at" takes one immediate action, like this: at 2.5s crash n2')
}

function parseJson(text: string): Result<Omit<RecordedInputLine, 'pos'>> {
  try {
    return ok({ rawInput: JSON.parse(text) as unknown })
  } catch {
    return err('the text in braces after "at" is not valid JSON')
  }
}
