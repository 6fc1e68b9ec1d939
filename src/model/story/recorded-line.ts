import { ok, refuse, type Result } from '../../base/result.ts'
import { inputLine } from '../input/input-line.ts'
import { parseInput } from '../input/input-parse.ts'
import type { Input, Name } from '../input/input.ts'
import { parsePos, printPos } from '../position-text.ts'
import { LONGEST_RUN, type Pos } from '../position.ts'
import { parseLabLine } from '../script/lab-script.ts'

/** `at 12.480017s+3 crash n2`: a line of a recorded run. Time goes on to that very step, and nothing is waited for. */
export interface RecordedLine {
  readonly pos: Pos
  /** What is done there, not looked at yet: whom it may name only the run knows. null: nothing. */
  readonly given: unknown
}

/** What stands behind `at`: a moment, and then a line that does one thing, or an Input in braces, as a recording has it. */
export function parseRecordedLine(text: string): Result<RecordedLine> {
  const [, moment = '', rest = ''] = /^(\S*)\s*(.*)$/s.exec(text) ?? []
  const pos = parsePos(moment)
  if (!pos.ok) return pos
  if (pos.value.at > LONGEST_RUN) return refuse('no run is longer than an hour')
  if (rest === '') return ok({ pos: pos.value, given: null })
  const given = rest.startsWith('{') ? jsonOf(rest) : inputOf(rest)
  return given.ok ? ok({ pos: pos.value, given: given.value }) : given
}

/** `members`: whom it may name. */
export function readRecorded(given: unknown, members: readonly Name[]): Result<Input> {
  return parseInput(given, 'it', members)
}

/** The inverse of `parseRecordedLine`. Words are used where they say exactly the same. */
export function recordedLine(pos: Pos, input: Input | null = null): string {
  const at = `at ${printPos(pos)}`
  if (input === null) return at
  const words = inputLine(input)
  const again = words === null || /[#'"]/.test(words) ? null : inputOf(words)
  if (again?.ok === true && fieldsOf(again.value) === fieldsOf(input)) return `${at} ${words}`
  // A quote within a text would end it for whoever looks for a comment.
  return `${at} ${JSON.stringify(input).replaceAll(/\\./g, (pair) => (pair === '\\"' ? '\\u0022' : pair))}`
}

function fieldsOf(input: Input): string {
  return JSON.stringify(Object.entries(input).sort(([a], [b]) => (a < b ? -1 : 1)))
}

function inputOf(text: string): Result<Input> {
  const line = parseLabLine(text, 0)
  if (!line.ok) return line
  const { action } = line.value
  return action.kind === 'input'
    ? ok(action.input)
    : refuse('"at" takes one thing that is done at once, like this: at 2.5s crash n2')
}

function jsonOf(text: string): Result<unknown> {
  try {
    return ok(JSON.parse(text) as unknown)
  } catch {
    return refuse('what stands in braces behind "at" is no JSON')
  }
}
