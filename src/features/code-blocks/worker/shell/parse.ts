import {
  UnsupportedShellError,
  IncompleteShellInputError,
  type ShellCommand,
  type ShellWordPart,
  type ShellPipeline,
  type ShellRedirect,
  type ShellScript,
  type ShellWord,
} from './syntax.ts'

/** Parses a shell script. Throws `IncompleteShellInputError` and `UnsupportedShellError`. */
export function parseShellScript(text: string): ShellScript {
  return new Parser(text).script(null)
}

/** Returns true if the text is an incomplete command that continues on the next line. */
export function isIncompleteShellCommand(text: string): boolean {
  try {
    parseShellScript(text)
    return false
  } catch (error) {
    return error instanceof IncompleteShellInputError
  }
}

const WORD_END = /[\s;&|<>()]/
const BLANKS = /(?:[ \t]|\\\n)*(?:#.*)?/y

interface Heredoc {
  readonly end: string
  readonly isLiteral: boolean
  readonly redirect: ShellRedirect
}

class Parser {
  private at = 0
  /** Pending here-documents, whose bodies start on the next line. */
  private readonly heredocs: Heredoc[] = []

  constructor(private readonly text: string) {}

  /** Parses pipelines up to and including `end`, or to the end of the text if it is null. */
  script(end: RegExp | null): ShellScript {
    const pipelines: ShellPipeline[] = []
    for (;;) {
      this.skipLines()
      if (end !== null && this.take(end) !== null) return pipelines
      if (this.at >= this.text.length) {
        const isOpen = end !== null || this.heredocs.length > 0 || pipelines.at(-1)?.then.length === 2
        if (isOpen) throw new IncompleteShellInputError()
        return pipelines
      }
      const commands = [this.command()]
      while (this.take(/\|(?!\|)/y) !== null) {
        this.skipLines()
        commands.push(this.command())
      }
      pipelines.push({ commands, then: this.take(/&&|\|\||[;&]/y)?.[0] ?? ';' })
    }
  }

  private command(): ShellCommand {
    if (this.at >= this.text.length) throw new IncompleteShellInputError()
    const name = this.take(/for +(\w+) +in\b/y)?.[1]
    if (name !== undefined) {
      const { words } = this.simple()
      this.take(/;/y)
      this.script(/do\b/y)
      return { kind: 'for', name, items: words, ...this.loopBody() }
    }
    if (this.take(/while\b/y) !== null)
      return { kind: 'while', test: this.script(/do\b/y), ...this.loopBody() }
    const other = this.take(/(?:if|for|case|until|function)(?=\s)|[(){;|&]/y)
    if (other !== null) throw new UnsupportedShellError(other[0])
    return this.simple()
  }

  private loopBody(): { readonly body: ShellScript; readonly redirects: readonly ShellRedirect[] } {
    const body = this.script(/done\b/y)
    return { body, redirects: this.simple().redirects }
  }

  private simple(): Extract<ShellCommand, { kind: 'simple' }> {
    const assignments: [string, ShellWord][] = []
    const words: ShellWord[] = []
    const redirects: ShellRedirect[] = []
    for (;;) {
      this.take(BLANKS)
      const how = this.take(/<<<|<<-?|<|&>|[12]?>[>&]?/y)?.[0]
      const name = how === undefined && words.length === 0 ? this.take(/([A-Za-z_]\w*)=/y)?.[1] : undefined
      if (how !== undefined) redirects.push(this.redirect(how))
      else if (name !== undefined) assignments.push([name, this.parts(WORD_END, false)])
      else if (WORD_END.test(this.text[this.at] ?? ' '))
        return { kind: 'simple', assignments, words, redirects }
      else words.push(this.parts(WORD_END, false))
    }
  }

  private redirect(how: string): ShellRedirect {
    this.take(BLANKS)
    const word = this.parts(WORD_END, false)
    if (word.length === 0) throw new UnsupportedShellError(how)
    if (how === '<<<') return { how: '<<', word: [...word, { kind: 'text', text: '\n', quoted: true }] }
    if (!how.startsWith('<<')) return { how: how.replace('1', ''), word }
    const redirect = { how: '<<', word: [] }
    const end = word.map((part) => (part.kind === 'text' ? part.text : '')).join('')
    this.heredocs.push({ end, isLiteral: word.some(({ quoted }) => quoted), redirect })
    return redirect
  }

  /** Parses a word up to, but not including, a character matching `end`, or to the end of the text. */
  private parts(end: RegExp | null, quoted: boolean): ShellWord {
    const parts: ShellWordPart[] = []
    const add = (text: string, isQuoted: boolean): void => {
      const last = parts.at(-1)
      if (last?.kind !== 'text' || last.quoted !== isQuoted)
        parts.push({ kind: 'text', text, quoted: isQuoted })
      else parts[parts.length - 1] = { ...last, text: last.text + text }
    }
    while (this.at < this.text.length && end?.test(this.text.charAt(this.at)) !== true) {
      const char = this.text.charAt(this.at++)
      if (char === '\\') {
        const next = this.text[this.at++]
        if (next === undefined) throw new IncompleteShellInputError()
        // In a here-document (`end` is null), a double quote is an ordinary character.
        const special = end === null ? '$`\\' : '$`"\\'
        if (next !== '\n') add(quoted && !special.includes(next) ? char + next : next, true)
      } else if (char === '`') {
        parts.push({ kind: 'output', of: parseShellScript(this.expect(/([^`]*)`/y)), quoted })
      } else if (char === '$') {
        parts.push(this.dollar(quoted))
      } else if (char === "'" && !quoted) {
        add(this.expect(/([^']*)'/y), true)
      } else if (char === '"' && !quoted) {
        add('', true)
        parts.push(...this.parts(/"/, true))
        this.expect(/"/y)
      } else add(char, quoted)
    }
    return parts
  }

  private dollar(quoted: boolean): ShellWordPart {
    if (this.take(/\(\(/y) !== null) {
      const of = this.parts(/\)/, true)
      if (this.take(/\)\)/y) === null) throw new UnsupportedShellError('$((')
      return { kind: 'sum', of, quoted }
    }
    if (this.take(/\(/y) !== null) return { kind: 'output', of: this.script(/\)/y), quoted }
    const [, plain, braced] = this.take(/([A-Za-z_]\w*|[?\d])|\{(\w+)\}/y) ?? []
    const name = plain ?? braced
    if (name !== undefined) return { kind: 'variable', name, otherwise: [], quoted }
    const nameWithDefault = this.take(/\{(\w+):?-/y)?.[1]
    if (nameWithDefault !== undefined) {
      const otherwise = this.parts(/\}/, quoted)
      this.expect(/\}/y)
      return { kind: 'variable', name: nameWithDefault, otherwise, quoted }
    }
    const other = this.take(quoted ? /\{[^}\n]*\}?|[$!@#*]/y : /\{[^}\n]*\}?|['$!@#*]/y)
    if (other !== null) throw new UnsupportedShellError(`$${other[0]}`)
    return { kind: 'text', text: '$', quoted }
  }

  private skipLines(): void {
    this.take(BLANKS)
    while (this.take(/\n/y) !== null) {
      for (const heredoc of this.heredocs.splice(0)) this.readHeredoc(heredoc)
      this.take(BLANKS)
    }
    const odd = this.take(/\s/y)
    if (odd !== null) throw new UnsupportedShellError(JSON.stringify(odd[0]))
  }

  private readHeredoc({ end, isLiteral, redirect }: Heredoc): void {
    let text = ''
    for (;;) {
      if (this.at >= this.text.length) throw new IncompleteShellInputError()
      const line = this.expect(/([^\n]*)\n?/y)
      if (line.trim() === end) break
      text += `${line}\n`
    }
    redirect.word = isLiteral ? [{ kind: 'text', text, quoted: true }] : new Parser(text).parts(null, true)
  }

  /** Consumes and returns a match at the current position, or returns null. `pattern` must be sticky. */
  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at
    const match = pattern.exec(this.text)
    if (match !== null) this.at = pattern.lastIndex
    return match
  }

  /** Consumes a required match and returns its first group. Throws `IncompleteShellInputError` if there is none. */
  private expect(pattern: RegExp): string {
    const match = this.take(pattern)
    if (match === null) throw new IncompleteShellInputError()
    return match[1] ?? ''
  }
}
