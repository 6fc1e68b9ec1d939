import { quote } from 'shlex'

import { ok, err, type Result } from '../../base/result.ts'
import type { MemberNameResolver } from './input-fields.ts'
import { isLinkFaultToSelf } from './input-parse.ts'
import { SIM_INPUT_KINDS, getSimInputSpec, type Input, type SimInputKind } from './input.ts'
import { formatRequestForShell } from './command-text.ts'

/** A lab script line template for an input, such as `copy-dir {member} as {as}`. */
interface LineTemplate {
  readonly kind: SimInputKind
  readonly words: readonly string[]
}

const TEMPLATES: readonly LineTemplate[] = SIM_INPUT_KINDS.flatMap((kind) =>
  getSimInputSpec(kind).lines.map((line) => ({ kind, words: line.split(' ') })),
)

/** The lab script verbs that produce an input. */
export const LAB_INPUT_VERBS: readonly string[] = [...new Set(TEMPLATES.map(({ words }) => words[0] ?? ''))]

/**
 * Parses a lab script line into an input, leaving member references such as `leader` unresolved. `verb` must be in
 * `LAB_INPUT_VERBS`.
 */
export function parseLabLineToInput(verb: string, args: readonly string[]): Result<Input> {
  const forms = TEMPLATES.filter(({ words }) => words[0] === verb)
  // Accept `n1->n2` as well as `n1 -> n2`, and `--flag=value` as well as `--flag value`.
  const given = args
    .flatMap((arg) => (arg.startsWith('--') ? arg.replace('=', ' ').split(' ') : arg.split(/(->)/)))
    .filter((word) => word !== '')
  const errors: string[] = []
  for (const form of forms) {
    const input = match(form, [...given], (message) => errors.push(message))
    if (errors[0] !== undefined) return err(errors[0])
    if (input !== null && !isLinkFaultToSelf(input)) return ok(input)
  }
  const notes = new Set(forms.flatMap(({ kind }) => notesOf(kind)))
  return err(['usage: ' + forms.map(example).join(', or '), ...notes].join(', '))
}

/** Formats an input as a lab script line, or returns null if lab script cannot express it. */
export function formatInputAsLabLine(input: Input): string | null {
  const values = input as unknown as Readonly<Record<string, unknown>>
  const { fields } = getSimInputSpec(input.kind)
  const form = TEMPLATES.find(({ kind, words }) => {
    const named = words.flatMap((word) => placeholderName(word) ?? [])
    const isCovered = (name: string): boolean => values[name] === undefined || named.includes(name)
    return (
      kind === input.kind && named.every((name) => name in values) && Object.keys(fields).every(isCovered)
    )
  })
  const tokens = form?.words.map((word) => {
    const name = placeholderName(word)
    return name === null ? word : (fields[name]?.format?.(values[name]) ?? quote(String(values[name])))
  })
  return tokens?.filter((word) => word !== '').join(' ') ?? null
}

/** Returns a copy of an input with its member references resolved to names. */
export function resolveInputMembers(input: Input, resolveMember: MemberNameResolver): Input {
  const { fields } = getSimInputSpec(input.kind)
  const values = Object.entries(input).map(([name, value]: [string, unknown]) => [
    name,
    fields[name]?.resolveNames?.(value, resolveMember) ?? value,
  ])
  return Object.fromEntries(values) as Input
}

function match(
  { kind, words }: LineTemplate,
  given: string[],
  fail: (message: string) => void,
): Input | null {
  const { fields } = getSimInputSpec(kind)
  const values: Record<string, unknown> = {}
  for (const word of words.slice(1)) {
    const name = placeholderName(word)
    if (name === null) {
      if (given.shift() !== word) return null
    } else {
      const value = fields[name]?.parse?.(given, fail) ?? null
      if (value === null) return null
      values[name] = value
    }
  }
  return given.length === 0 ? ({ kind, ...values } as Input) : null
}

function example({ kind, words }: LineTemplate): string {
  const { fields } = getSimInputSpec(kind)
  return words.map((word) => fields[placeholderName(word) ?? '']?.example ?? word).join(' ')
}

function notesOf(kind: SimInputKind): readonly string[] {
  return Object.values(getSimInputSpec(kind).fields).flatMap(({ note }) => (note === undefined ? [] : [note]))
}

/** Returns the field name in a placeholder such as `{member}`, or null for a literal word. */
function placeholderName(word: string): string | null {
  return word.startsWith('{') ? word.slice(1, -1) : null
}

/**
 * Describes an input as a command, such as `crash n2` or `etcdctl put a 1`. Its text is quoted for a POSIX shell, but it
 * may not parse as lab script.
 */
export function formatInputAsCommand(input: Input): string {
  if (input.kind === 'client') return `etcdctl ${formatRequestForShell(input.request)}`
  if (input.kind === 'launch') return `etcd --name ${quote(input.name ?? input.member)}`
  if (input.kind === 'restore-files') return `etcdutl snapshot restore ${quote(input.path)}`
  return (
    formatInputAsLabLine(input) ??
    ('message' in input ? `${input.kind} message ${input.message}` : input.kind)
  )
}
