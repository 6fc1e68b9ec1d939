import { quote as quoteWord } from 'shlex'

import { HOST_NAME, isHostName } from '../../model/input/member-name.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { describeTypographicQuote, describeUnsupportedSyntax } from './unsupported-syntax.ts'

/**
 * A shell word in a lab script line: text mixed with variables for a member's hex ID (`$n4`), the last granted lease's
 * (`$lease`) or a revision (`$rev`).
 */
export type LabShellWord = readonly (string | { readonly variable: string })[]

export type LabToken =
  | { readonly kind: 'word'; readonly word: LabShellWord }
  | { readonly kind: 'operator'; readonly text: '|' | '&' | '<<<' | '<<' | '</dev/null' }

export const MAX_SCRIPT_LENGTH = 1_000_000
const MAX_WORDS_PER_LINE = 4096

/** Returns the error for a script that is too long, or null. */
export function validateScriptLength({ length }: string): string | null {
  return length > MAX_SCRIPT_LENGTH ? `a script has at most ${MAX_SCRIPT_LENGTH} characters` : null
}

const LEADING_NAME = new RegExp(`^${HOST_NAME.source}`)

/** The redirections of stdin. */
const STDIN_REDIRECTION = /^(?:<<<?|< *\/dev\/null(?![^\s|&]))/

/** The prompts of common shells. A bare `#` is not one, because it begins a comment. */
const PROMPTS = [
  // $, bash-5.2$ and ~/etcd $
  /(?:[a-z]{0,4}sh-[\d.]{1,8}|[~/][\w./-]{0,99}\s?)?[$%>\u276f\uff04]/,
  // bash-5.2# and / #
  /(?:[a-z]{0,4}sh-[\d.]{1,8}|[~/][\w./-]{0,99}\s?)#/,
  // root@cp-1:~#, ana@mac etcd % and [root@cp-1 ~]#
  /\[?[\w.-]{1,32}@[\w.-]{1,64}(?:[:\s][^\s$#%]{1,99})?\s?[$#%]/,
  // PS C:\etcd>
  /(?:PS\s)?(?:[A-Z]:\\|\/)[^>]{0,99}>/,
]
/** Matches a line's indentation and its prompt, which may follow the name of an environment, such as `(base)`. */
const LEADING_PROMPT = new RegExp(
  `^\\s*(?:\\([\\w.-]{1,32}\\)\\s)?(?:${PROMPTS.map(({ source }) => source).join('|')})(?:\\s+|$)`,
)

/** Matches an escape, a quoted text, or a character that ends a word. */
const QUOTED_OR_SEPARATOR = /\\.|'[^']*'?|"(?:[^"\\]|\\.)*"?|[\s|&]/gs

/**
 * Splits a line at its comment, which begins with an unquoted `#` at the start of a word. The command has no leading prompt or
 * indentation, and its unquoted tabs and other spaces are plain ones.
 */
export function splitLabLine(line: string): { readonly command: string; readonly comment: string } {
  const text = line.replace(LEADING_PROMPT, '').trimStart()
  if (text.startsWith('#')) return { command: '', comment: text }
  let [command, end] = ['', 0]
  for (const { 0: match, index } of text.matchAll(QUOTED_OR_SEPARATOR)) {
    command += text.slice(end, index) + (/^\s$/.test(match) ? ' ' : match)
    end = index + match.length
    if (/^[\s|&]$/.test(match) && text.charAt(end) === '#') return { command, comment: text.slice(end) }
  }
  return { command: command + text.slice(end), comment: '' }
}

/**
 * Tokenizes the command of a line (`splitLabLine`) like a POSIX shell, with `$name` as the only expansion. Single quotes are
 * literal, double quotes interpret only `\` and `$`, and a backslash escapes the next character. Unquoted `|` and `&` are
 * separate tokens, and so is a redirection of stdin at the start of a word. Other shell syntax is an error.
 */
export function tokenizeLabLine(typed: string): Result<readonly LabToken[]> {
  const line = splitLabLine(typed).command
  const tokens: LabToken[] = []
  let parts: (string | { variable: string })[] | null = null
  const add = (text: string): void => {
    parts ??= []
    const last = parts.at(-1)
    if (typeof last === 'string') parts[parts.length - 1] = last + text
    else parts.push(text)
  }
  const end = (): void => {
    if (parts !== null) tokens.push({ kind: 'word', word: parts })
    parts = null
  }
  let quote: '"' | "'" | null = null
  for (let i = 0; i < line.length; i++) {
    if (tokens.length >= MAX_WORDS_PER_LINE) return err(`a line has at most ${MAX_WORDS_PER_LINE} words`)
    const c = line.charAt(i)
    const next = line.charAt(i + 1)
    const variable = c === '$' && quote !== "'" ? LEADING_NAME.exec(line.slice(i + 1))?.[0] : undefined
    const redirection = c === '<' && parts === null ? STDIN_REDIRECTION.exec(line.slice(i))?.[0] : undefined
    const isBare = quote === null && redirection === undefined
    const unsupported = isBare ? describeUnsupportedSyntax(line, i, parts === null) : null
    if (unsupported !== null) return err(unsupported)
    if (c === quote) quote = null
    else if (quote === "'") add(c)
    else if (c === '\\' && quote === '"') {
      const special = next === '"' || next === '\\' || next === '$' || next === '`'
      add(special ? next : c)
      if (special) i++
    } else if (c === '\\') {
      if (next === '') return err('the line ends in a backslash: write the whole command on one line')
      add(next)
      i++
    } else if (variable !== undefined && isHostName(variable)) {
      add('')
      ;(parts ??= []).push({ variable })
      i += variable.length
    } else if (quote === '"') add(c)
    else if (c === '"' || c === "'") {
      quote = c
      add('')
    } else if (c === ' ') end()
    else if (c === '|' || c === '&') {
      end()
      tokens.push({ kind: 'operator', text: c })
    } else if (redirection !== undefined) {
      const text = redirection === '<<<' || redirection === '<<' ? redirection : '</dev/null'
      tokens.push({ kind: 'operator', text })
      i += redirection.length - 1
    } else add(c)
  }
  if (quote !== null)
    return err(describeTypographicQuote(line.slice(line.lastIndexOf(quote))) ?? `a ${quote} is not closed`)
  end()
  return ok(tokens)
}

/** Returns how far before the current revision a variable is: 0 for `$rev`, 2 for `$rev-2`. Null for any other variable. */
export function parseRevisionVariable(name: string): number | null {
  const match = /^rev(?:ision)?(?:-(\d{1,9}))?$/.exec(name)
  return match === null ? null : Number(match[1] ?? 0)
}

/** Returns a word's literal text, or null if it contains a variable. */
export function labWordToLiteral(word: LabShellWord): string | null {
  let text = ''
  for (const part of word) {
    if (typeof part !== 'string') return null
    text += part
  }
  return text
}

/**
 * Formats tokens as a line that a POSIX shell splits in the same way. The line that they came from may not be one, because
 * `*`, parentheses, and `$(` in double quotes are plain text in lab script.
 */
export function formatLabTokens(tokens: readonly LabToken[]): string {
  const formatPart = (part: LabShellWord[number]): string =>
    typeof part !== 'string' ? `$${part.variable}` : part === '' ? '' : quoteWord(part)
  return tokens
    .map((token) => (token.kind === 'operator' ? token.text : token.word.map(formatPart).join('') || "''"))
    .join(' ')
}
