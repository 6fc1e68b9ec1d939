import { ok, refuse, type Result } from '../../base/result.ts'
import type { NameOf } from './input-fields.ts'
import { isLoop } from './input-parse.ts'
import { INPUT_KINDS, inputSpec, type Input, type InputKind } from './input.ts'

/** A line of lab script that stands for an Input: `copy-dir {member} as {as}`. */
interface Form {
  readonly kind: InputKind
  readonly words: readonly string[]
}

const FORMS: readonly Form[] = INPUT_KINDS.flatMap((kind) =>
  inputSpec(kind).lines.map((line) => ({ kind, words: line.split(' ') })),
)

/** What such lines begin with. */
export const INPUT_VERBS: readonly string[] = [...new Set(FORMS.map(({ words }) => words[0] ?? ''))]

/** The Input that a line asks for, its members still as the line has them (`leader`). `verb` is one of `INPUT_VERBS`. */
export function parseInputLine(verb: string, args: readonly string[]): Result<Input> {
  const forms = FORMS.filter(({ words }) => words[0] === verb)
  // `n1->n2` is as good as `n1 -> n2`, and `--release=3.7` as `--release 3.7`.
  const given = args
    .flatMap((arg) => (arg.startsWith('--') ? arg.replace('=', ' ').split(' ') : arg.split(/(->)/)))
    .filter((word) => word !== '')
  const errors: string[] = []
  for (const form of forms) {
    const input = match(form, [...given], (message) => errors.push(message))
    if (errors[0] !== undefined) return refuse(errors[0])
    if (input !== null && !isLoop(input)) return ok(input)
  }
  const notes = new Set(forms.flatMap(({ kind }) => notesOf(kind)))
  return refuse(['write it: ' + forms.map(example).join(', or '), ...notes].join(', '))
}

/** The line that asks for the Input; null when there is none. */
export function inputLine(input: Input): string | null {
  const values = input as unknown as Readonly<Record<string, unknown>>
  const { fields } = inputSpec(input.kind)
  const form = FORMS.find(({ kind, words }) => {
    const named = words.flatMap((word) => fieldIn(word) ?? [])
    const isSaid = (name: string): boolean => values[name] === undefined || named.includes(name)
    return kind === input.kind && named.every((name) => name in values) && Object.keys(fields).every(isSaid)
  })
  const said = form?.words.map((word) => {
    const name = fieldIn(word)
    return name === null ? word : (fields[name]?.say?.(values[name]) ?? String(values[name]))
  })
  return said?.filter((word) => word !== '').join(' ') ?? null
}

/** The same with other names for its members. */
export function renamed(input: Input, nameOf: NameOf): Input {
  const { fields } = inputSpec(input.kind)
  const values = Object.entries(input).map(([name, value]: [string, unknown]) => [
    name,
    fields[name]?.rename?.(value, nameOf) ?? value,
  ])
  return Object.fromEntries(values) as Input
}

function match({ kind, words }: Form, given: string[], fail: (message: string) => void): Input | null {
  const { fields } = inputSpec(kind)
  const values: Record<string, unknown> = {}
  for (const word of words.slice(1)) {
    const name = fieldIn(word)
    if (name === null) {
      if (given.shift() !== word) return null
    } else {
      const value = fields[name]?.take?.(given, fail) ?? null
      if (value === null) return null
      values[name] = value
    }
  }
  return given.length === 0 ? ({ kind, ...values } as Input) : null
}

function example({ kind, words }: Form): string {
  const { fields } = inputSpec(kind)
  return words.map((word) => fields[fieldIn(word) ?? '']?.example ?? word).join(' ')
}

function notesOf(kind: InputKind): readonly string[] {
  return Object.values(inputSpec(kind).fields).flatMap(({ note }) => (note === undefined ? [] : [note]))
}

/** `member` of `{member}`. */
function fieldIn(word: string): string | null {
  return word.startsWith('{') ? word.slice(1, -1) : null
}
