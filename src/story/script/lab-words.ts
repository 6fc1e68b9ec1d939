import { quote as quoteWord } from 'shlex'

import { HOST_NAME, isHostName } from '../../model/input/member-name.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { HERE_DOCUMENT, type HereDocument, scanFirstCommand } from './lab-commands.ts'
import { describeTypographicQuote, describeUnsupportedSyntax } from './unsupported-syntax.ts'

/**
 * A shell word in a lab script line: text mixed with variables for a member's hex ID (`$n4`), the last granted lease's
 * (`$lease`) or a revision (`$rev`).
 */
export type LabShellWord = readonly (string | { readonly variable: string })[]

export type LabToken =
  | { readonly kind: 'word'; readonly word: LabShellWord }
  | { readonly kind: 'operator'; readonly text: '|' | '&' | '<<<' | '</dev/null' }

export const MAX_SCRIPT_LENGTH = 1_000_000
const MAX_WORDS_PER_LINE = 4096

/** Returns the error for a script that is too long, or null. */
export function validateScriptLength({ length }: string): string | null {
  return length > MAX_SCRIPT_LENGTH ? `a script has at most ${MAX_SCRIPT_LENGTH} characters` : null
}

const LEADING_NAME = new RegExp(`^${HOST_NAME.source}`)

/** The redirections of stdin. */
const STDIN_REDIRECTION = /^(?:<<<?|< *\/dev\/null(?![^\s|&]))/

/**
 * Tokenizes one command (`splitLabCommands`) like a POSIX shell, with `$name` as the only expansion. Single quotes are
 * literal, double quotes interpret only `\` and `$`, and a backslash escapes the next character. Unquoted `|` and `&` are
 * separate tokens, and so is a redirection of stdin at the start of a word. A here-document becomes `<<<` and its text.
 * Other shell syntax is an error.
 */
export function tokenizeLabLine(typed: string): Result<readonly LabToken[]> {
  const { words: line, hereDocument, isOpen, hasMore } = scanFirstCommand(typed)
  if (hasMore) return err('expected one command, and found several lines')
  let unread = hereDocument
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
      if (next === '') return err('the last line ends in a backslash: add the rest of the command')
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
    } else if (redirection === '<<') {
      const [opening] = HERE_DOCUMENT.exec(line.slice(i)) ?? []
      if (opening === undefined || (hereDocument === null && !isOpen))
        return err('usage: <<EOF, then the lines of input, and then a line with EOF')
      if (hereDocument !== null && unread === null) return err('a command has at most one here-document')
      if (unread !== null && isOpen)
        return err(`the here-document is not closed: a line with ${unread.delimiter} is missing`)
      const input = unread === null ? ok([]) : tokenizeHereDocument(unread)
      if (!input.ok) return input
      tokens.push(...input.value)
      unread = null
      i += opening.length - 1
    } else if (redirection !== undefined) {
      tokens.push({ kind: 'operator', text: redirection === '<<<' ? redirection : '</dev/null' })
      i += redirection.length - 1
    } else add(c)
  }
  if (quote !== null)
    return err(describeTypographicQuote(line.slice(line.lastIndexOf(quote))) ?? `a ${quote} is not closed`)
  end()
  return ok(tokens)
}

/** Matches what a shell interprets in a here-document: an escape, a variable, or a substitution. */
const HERE_DOCUMENT_SYNTAX = new RegExp(`\\\\([\\\\$\`\\n])|\\$(${HOST_NAME.source})|\`|\\$[({]`, 'g')

/** Returns the redirection that gives a command the same input as a here-document. */
function tokenizeHereDocument({ lines, isLiteral }: HereDocument): Result<readonly LabToken[]> {
  if (lines.length === 0) return ok([{ kind: 'operator', text: '</dev/null' }])
  const text = lines.join('\n')
  const word: LabShellWord[number][] = []
  let end = 0
  for (const { 0: match, 1: escaped, 2: variable, index } of isLiteral
    ? []
    : text.matchAll(HERE_DOCUMENT_SYNTAX)) {
    word.push(text.slice(end, index))
    end = index + match.length
    if (escaped !== undefined) word.push(escaped === '\n' ? '' : escaped)
    else if (variable !== undefined) word.push(isHostName(variable) ? { variable } : match)
    else return err(`"${match}" is not supported in a here-document: write <<'EOF' if it is text`)
  }
  return ok([
    { kind: 'operator', text: '<<<' },
    { kind: 'word', word: [...word, text.slice(end)] },
  ])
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
