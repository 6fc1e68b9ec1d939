import {
  NotHere,
  Unfinished,
  type Command,
  type Part,
  type Pipeline,
  type Redirect,
  type Script,
  type Word,
} from './syntax.ts'

/** Throws `Unfinished` and `NotHere`. */
export function parse(text: string): Script {
  return new Parser(text).script(null)
}

/** Whether the next line belongs to it. */
export function isUnfinished(text: string): boolean {
  try {
    parse(text)
    return false
  } catch (error) {
    return error instanceof Unfinished
  }
}

const WORD_END = /[\s;&|<>()]/
const BLANKS = /(?:[ \t]|\\\n)*(?:#.*)?/y

interface Heredoc {
  readonly end: string
  readonly isLiteral: boolean
  readonly redirect: Redirect
}

class Parser {
  private at = 0
  /** Their texts begin with the next line. */
  private readonly heredocs: Heredoc[] = []

  constructor(private readonly text: string) {}

  /** Up to and with `end`; null: to the end of the text. */
  script(end: RegExp | null): Script {
    const pipelines: Pipeline[] = []
    for (;;) {
      this.skipLines()
      if (end !== null && this.take(end) !== null) return pipelines
      if (this.at >= this.text.length) {
        const isOpen = end !== null || this.heredocs.length > 0 || pipelines.at(-1)?.then.length === 2
        if (isOpen) throw new Unfinished()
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

  private command(): Command {
    if (this.at >= this.text.length) throw new Unfinished()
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
    if (other !== null) throw new NotHere(other[0])
    return this.simple()
  }

  private loopBody(): { readonly body: Script; readonly redirects: readonly Redirect[] } {
    const body = this.script(/done\b/y)
    return { body, redirects: this.simple().redirects }
  }

  private simple(): Extract<Command, { kind: 'simple' }> {
    const sets: [string, Word][] = []
    const words: Word[] = []
    const redirects: Redirect[] = []
    for (;;) {
      this.take(BLANKS)
      const how = this.take(/<<<|<<-?|<|&>|[12]?>[>&]?/y)?.[0]
      const name = how === undefined && words.length === 0 ? this.take(/([A-Za-z_]\w*)=/y)?.[1] : undefined
      if (how !== undefined) redirects.push(this.redirect(how))
      else if (name !== undefined) sets.push([name, this.parts(WORD_END, false)])
      else if (WORD_END.test(this.text[this.at] ?? ' ')) return { kind: 'simple', sets, words, redirects }
      else words.push(this.parts(WORD_END, false))
    }
  }

  private redirect(how: string): Redirect {
    this.take(BLANKS)
    const word = this.parts(WORD_END, false)
    if (word.length === 0) throw new NotHere(how)
    if (how === '<<<') return { how: '<<', word: [...word, { kind: 'text', text: '\n', quoted: true }] }
    if (!how.startsWith('<<')) return { how: how.replace('1', ''), word }
    const redirect = { how: '<<', word: [] }
    const end = word.map((part) => (part.kind === 'text' ? part.text : '')).join('')
    this.heredocs.push({ end, isLiteral: word.some(({ quoted }) => quoted), redirect })
    return redirect
  }

  /** Up to a character of `end`, which is left, or to the end of the text. */
  private parts(end: RegExp | null, quoted: boolean): Word {
    const parts: Part[] = []
    const add = (text: string, isQuoted: boolean): void => {
      const last = parts.at(-1)
      if (last?.kind !== 'text' || last.quoted !== isQuoted)
        parts.push({ kind: 'text', text, quoted: isQuoted })
      else parts[parts.length - 1] = { ...last, text: last.text + text }
    }
    while (this.at < this.text.length && end?.test(this.text.charAt(this.at)) !== true) {
      const sign = this.text.charAt(this.at++)
      if (sign === '\\') {
        const next = this.text[this.at++]
        if (next === undefined) throw new Unfinished()
        // In a here-document, which has no `end`, a quote is a letter like any other.
        const special = end === null ? '$`\\' : '$`"\\'
        if (next !== '\n') add(quoted && !special.includes(next) ? sign + next : next, true)
      } else if (sign === '`') {
        parts.push({ kind: 'output', of: parse(this.need(/([^`]*)`/y)), quoted })
      } else if (sign === '$') {
        parts.push(this.dollar(quoted))
      } else if (sign === "'" && !quoted) {
        add(this.need(/([^']*)'/y), true)
      } else if (sign === '"' && !quoted) {
        add('', true)
        parts.push(...this.parts(/"/, true))
        this.need(/"/y)
      } else add(sign, quoted)
    }
    return parts
  }

  private dollar(quoted: boolean): Part {
    if (this.take(/\(\(/y) !== null) {
      const of = this.parts(/\)/, true)
      if (this.take(/\)\)/y) === null) throw new NotHere('$((')
      return { kind: 'sum', of, quoted }
    }
    if (this.take(/\(/y) !== null) return { kind: 'output', of: this.script(/\)/y), quoted }
    const [, plain, braced] = this.take(/([A-Za-z_]\w*|[?\d])|\{(\w+)\}/y) ?? []
    const name = plain ?? braced
    if (name !== undefined) return { kind: 'variable', name, otherwise: [], quoted }
    const lacking = this.take(/\{(\w+):?-/y)?.[1]
    if (lacking !== undefined) {
      const otherwise = this.parts(/\}/, quoted)
      this.need(/\}/y)
      return { kind: 'variable', name: lacking, otherwise, quoted }
    }
    const other = this.take(quoted ? /\{[^}\n]*\}?|[$!@#*]/y : /\{[^}\n]*\}?|['$!@#*]/y)
    if (other !== null) throw new NotHere(`$${other[0]}`)
    return { kind: 'text', text: '$', quoted }
  }

  private skipLines(): void {
    this.take(BLANKS)
    while (this.take(/\n/y) !== null) {
      for (const heredoc of this.heredocs.splice(0)) this.readHeredoc(heredoc)
      this.take(BLANKS)
    }
    const odd = this.take(/\s/y)
    if (odd !== null) throw new NotHere(JSON.stringify(odd[0]))
  }

  private readHeredoc({ end, isLiteral, redirect }: Heredoc): void {
    let text = ''
    for (;;) {
      if (this.at >= this.text.length) throw new Unfinished()
      const line = this.need(/([^\n]*)\n?/y)
      if (line.trim() === end) break
      text += `${line}\n`
    }
    redirect.word = isLiteral ? [{ kind: 'text', text, quoted: true }] : new Parser(text).parts(null, true)
  }

  /** `pattern` is sticky. */
  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at
    const match = pattern.exec(this.text)
    if (match !== null) this.at = pattern.lastIndex
    return match
  }

  /** Its first group. */
  private need(pattern: RegExp): string {
    const match = this.take(pattern)
    if (match === null) throw new Unfinished()
    return match[1] ?? ''
  }
}
