import { ok, err, type Result } from '../../../src/base/result.ts'

/**
 * Parser for data-driven test files, which pair directives with their expected output in the syntax of
 * cockroachdb/datadriven.
 */

/** A directive argument: `key=(a,b)`, `key=a`, or a bare word, which has no values. */
export interface DirectiveArgument {
  readonly key: string
  readonly values: readonly string[]
}

export interface DataDrivenDirective {
  readonly name: string
  readonly args: readonly DirectiveArgument[]
  /** The trimmed text between the directive line and its `----`. */
  readonly input: string
  /** The expected output, with every line terminated by a newline. */
  readonly expected: string
  /** One-based line number of the directive. */
  readonly line: number
  /** Zero-based line range [from, to) of the separators and the expected output, excluding the trailing blank line. */
  readonly output: { readonly from: number; readonly to: number }
  /** One-based line number of the first line of expected output. */
  readonly expectedLine: number
}

/** An error in a script, with its line number. */
export interface RaftTranscriptError {
  readonly line: number
  readonly reason: string
}

const SEPARATOR = '----'

/** The directives up to the first syntax error, and that error if there is one. */
export interface ParsedRaftTranscript {
  readonly directives: readonly DataDrivenDirective[]
  readonly scriptError: RaftTranscriptError | null
}

/** Parses a script. A file without any directive is an error, because it would always pass. */
export function parseRaftTranscript(text: string): ParsedRaftTranscript {
  const lines = splitLines(text)
  const directives: DataDrivenDirective[] = []
  let at = 0
  while (at < lines.length) {
    const head = (lines[at] as string).trim()
    if (head === '' || head.startsWith('#')) {
      at++
      continue
    }
    const parsed = parseDirective(lines, at)
    if (!parsed.ok) return { directives, scriptError: parsed.error }
    directives.push(parsed.value)
    at = parsed.value.output.to
  }
  const scriptError = directives.length === 0 ? { line: 1, reason: 'there is no directive' } : null
  return { directives, scriptError }
}

/** Returns the script's text with the given outputs in place of the expected ones. */
export function rewriteExpectedOutputs(
  text: string,
  outputs: readonly { directive: DataDrivenDirective; actual: string }[],
): string {
  const lines = splitLines(text)
  const out: string[] = []
  let at = 0
  for (const { directive, actual } of outputs) {
    const { from, to } = directive.output
    out.push(...lines.slice(at, from))
    const produced = splitLines(actual)
    const fence = produced.some((line) => line.trim() === '') ? [SEPARATOR, SEPARATOR] : [SEPARATOR]
    out.push(...fence, ...produced)
    if (fence.length === 2) out.push(...fence)
    at = to
  }
  out.push(...lines.slice(at))
  return out.map((line) => `${line}\n`).join('')
}

/** Splits text into lines, without the empty string after a final newline. */
function splitLines(text: string): string[] {
  const lines = text.split('\n').map((line) => (line.endsWith('\r') ? line.slice(0, -1) : line))
  if (lines[lines.length - 1] === '') lines.pop()
  return lines
}

function parseDirective(
  lines: readonly string[],
  start: number,
): Result<DataDrivenDirective, RaftTranscriptError> {
  let at = start
  let head = (lines[at++] as string).trim()
  while (head.endsWith('\\') && at < lines.length) {
    head = `${head.slice(0, -1).trimEnd()} ${(lines[at++] as string).trim()}`
  }
  const words = parseWords(head)
  if (!words.ok) return err({ line: start + 1, reason: words.error })
  const input: string[] = []
  while (at < lines.length && lines[at] !== SEPARATOR) input.push(lines[at++] as string)
  if (at === lines.length) return err({ line: start + 1, reason: `no ${SEPARATOR} after ${head}` })
  const from = at
  const fenced = lines[at + 1] === SEPARATOR
  at += fenced ? 2 : 1
  const expectedLine = at + 1
  const expected: string[] = []
  const ends = (i: number): boolean =>
    fenced ? lines[i] === SEPARATOR && lines[i + 1] === SEPARATOR : (lines[i] as string).trim() === ''
  while (at < lines.length && !ends(at)) expected.push(lines[at++] as string)
  if (fenced) {
    if (at === lines.length) return err({ line: start + 1, reason: `no closing ${SEPARATOR} ${SEPARATOR}` })
    at += 2
  }
  return ok({
    ...words.value,
    input: input.join('\n').trim(),
    expected: expected.map((line) => `${line}\n`).join(''),
    line: start + 1,
    output: { from, to: at },
    expectedLine,
  })
}

function parseWords(line: string): Result<{ name: string; args: DirectiveArgument[] }> {
  const name = /^[^ ]+/.exec(line)?.[0] ?? ''
  const args: DirectiveArgument[] = []
  let rest = line.slice(name.length).trim()
  while (rest !== '') {
    const key = /^[^ =]*/.exec(rest)?.[0] ?? ''
    if (key === '') return err(`an argument without a name: ${rest}`)
    rest = rest.slice(key.length)
    if (!rest.startsWith('=')) {
      args.push({ key, values: [] })
      rest = rest.trim()
      continue
    }
    const value = parseValue(rest.slice(1))
    if (!value.ok) return value
    args.push({ key, values: value.value.values })
    rest = value.value.rest.trim()
  }
  return ok({ name, args })
}

function parseValue(text: string): Result<{ values: readonly string[]; rest: string }> {
  if (!text.startsWith('(')) {
    const word = /^[^ ]*/.exec(text)?.[0] ?? ''
    return ok({ values: [word], rest: text.slice(word.length) })
  }
  const values: string[] = []
  let depth = 1
  let start = 1
  for (let i = 1; i < text.length; i++) {
    const character = text[i]
    if (character === '(') depth++
    else if (character === ')') depth--
    if ((character === ',' && depth === 1) || depth === 0) {
      values.push(text.slice(start, i).trim())
      start = i + 1
    }
    if (depth === 0)
      return ok({ values: values.length === 1 && values[0] === '' ? [] : values, rest: text.slice(i + 1) })
  }
  return err(`a parenthesis is not closed: ${text}`)
}
