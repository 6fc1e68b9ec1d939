import { NotHere, type Command, type Redirect, type Script, type Word } from './syntax.ts'
import { TEXT_PROGRAMS } from './text-programs.ts'

/**
 * Why something that runs does not go on now. `busy`: it will by itself. `open`: it may wait for ever, as a watch does. `reads`, `secret`: for
 * a line of the reader's, shown or not. `listens`: it is open, and takes lines, too.
 */
export type Wait = 'busy' | 'open' | 'listens' | 'reads' | 'secret'

/** Asked again and again until it returns its result: of a command, the exit code. */
export type Running<T = number> = Generator<Wait, T, void>

export interface Streams {
  /** null: the terminal. */
  readonly stdin: string | null
  readonly out: (text: string) => void
  readonly err: (text: string) => void
  /** `out` goes into a variable or a file, and not to the reader. */
  readonly isKept?: true
}

/** What is around the shell. */
export interface Machine {
  /** null: there is no such program. */
  program(argv: readonly string[], variables: ReadonlyMap<string, string>, streams: Streams): Running | null
  /** Lets it run beside what follows. */
  spawn(running: Running): void
  /** Tells the reader of a program or a flag that is not here. `passed`: its input was handed on as it was. */
  lacks(what: string, passed: boolean): void
}

/** What one line leaves for the next. */
export class ShellState {
  readonly variables = new Map<string, string>()
  readonly exported = new Set<string>()
  readonly files = new Map<string, string>()
}

/** A loop went on for longer than a page should work. */
export class Endless extends Error {}
class Break extends Error {}

const MOST_ROUNDS = { for: 1000, while: 100 }
const EXIT_NOT_FOUND = 127
/** A real shell sets them by itself. */
const OWN_VARIABLES = /^(?:RANDOM|SECONDS|EPOCHSECONDS|HOSTNAME|BASHPID|UID)$/
/** They print nothing before their input has ended. */
const READS_ALL = /^(?:tail|wc|base64|sort|etcdctl|curl)$/

/** Runs scripts as bash would, as far as pages of documentation ask for it. Throws `NotHere` and `Endless`. */
export class Shell {
  constructor(
    private readonly state: ShellState,
    private readonly machine: Machine,
  ) {}

  *run(script: Script, streams: Streams): Running {
    let [exit, before] = [0, ';']
    for (const { commands, then } of script) {
      const isLeftOut = (before === '&&' && exit !== 0) || (before === '||' && exit === 0)
      before = then
      if (isLeftOut) continue
      if (then === '&') this.machine.spawn(this.pipe(commands, streams))
      else exit = yield* this.pipe(commands, streams)
      this.state.variables.set('?', String(exit))
    }
    return exit
  }

  /** One after the other. Whenever a command that stays open waits, all that it has printed goes through the others, and what is new is shown. */
  private *pipe([first, ...rest]: readonly Command[], streams: Streams): Running {
    if (first === undefined) return 0
    if (rest.length === 0) return yield* this.command(first, streams)
    let [text, read, shown] = ['', 0, 0]
    const running = this.command(first, { ...streams, out: (more) => (text += more) })
    for (;;) {
      const { done, value } = running.next()
      if (done === true && value === EXIT_NOT_FOUND) {
        // The others were written for what the missing one prints.
        streams.out(text)
        return value
      }
      if (done === true || (value !== 'busy' && text.length > read && rest.every(goesByLine))) {
        let printed = 0
        const out = (more: string): void => {
          streams.out(more.slice(Math.max(0, shown - printed)))
          printed += more.length
        }
        read = text.length
        const exit = yield* this.pipe(rest, { ...streams, stdin: text, out })
        if (done === true) return exit
        shown = printed
      }
      yield value
    }
  }

  private *command(command: Command, outer: Streams): Running {
    if (command.kind === 'simple') return yield* this.simple(command, outer)
    let streams = outer
    for (const redirect of command.redirects) streams = yield* this.redirected(redirect, streams)
    const items = command.kind === 'for' ? yield* this.fields(command.items, streams) : []
    try {
      for (let round = 0; ; round++) {
        const item = items[round]
        if (command.kind === 'while') {
          if ((yield* this.run(command.test, streams)) !== 0) return 0
        } else if (item === undefined) return 0
        else this.state.variables.set(command.name, item)
        if (round === MOST_ROUNDS[command.kind]) throw new Endless()
        yield* this.run(command.body, streams)
      }
    } catch (error) {
      if (error instanceof Break) return 0
      throw error
    }
  }

  private *simple({ sets, words, redirects }: Extract<Command, { kind: 'simple' }>, outer: Streams): Running {
    const { variables, exported } = this.state
    const [head] = words[0] ?? []
    const argv = yield* this.fields(words, outer, head?.kind === 'text' && head.text === 'export')
    const own = argv.length === 0 ? variables : new Map([...variables].filter(([name]) => exported.has(name)))
    for (const [name, value] of sets) own.set(name, yield* this.text(value, outer))
    const hasAsked = sets.some(([, value]) => value.some(({ kind }) => kind === 'output'))
    while (/^(sudo|env|time)$/.test(argv[0] ?? '') || (argv[0] ?? '').includes('=')) {
      const [name = '', ...value] = (argv.shift() ?? '').split('=')
      if (value.length > 0) own.set(name, value.join('='))
    }
    let streams = outer
    for (const redirect of redirects) streams = yield* this.redirected(redirect, streams)
    if (argv.length === 0) return hasAsked ? Number(variables.get('?') ?? 0) : 0
    const [path = '', ...args] = argv
    const name = path.slice(path.lastIndexOf('/') + 1)
    try {
      const running = this.machine.program([name, ...args], own, streams)
      return running === null ? this.builtIn(name, args, streams) : yield* running
    } catch (error) {
      // Nothing may go on with what it would not have printed.
      if (!(error instanceof NotHere) || streams.isKept === true) throw error
      // What a missing filter was to be given tells the reader more than nothing.
      streams.out(outer.stdin ?? '')
      this.machine.lacks(error.message, outer.stdin !== null)
      return EXIT_NOT_FOUND
    }
  }

  private builtIn(name: string, args: readonly string[], streams: Streams): number {
    const { variables, exported } = this.state
    if (name === 'break') throw new Break()
    if (name === 'true' || name === ':') return 0
    if (name === '[' && args.length === 2) return args[0] === '' ? 1 : 0
    if (name === 'false') return 1
    if (name === 'export' || name === 'unset') {
      for (const [key = '', ...value] of args.map((word) => word.split('='))) {
        if (name === 'unset') variables.delete(key)
        else exported.add(key)
        if (value.length > 0) variables.set(key, value.join('='))
      }
      return 0
    }
    if (name === 'cat') {
      streams.out(args.length === 0 ? (streams.stdin ?? '') : args.map((path) => this.read(path)).join(''))
      return 0
    }
    const program = Object.hasOwn(TEXT_PROGRAMS, name) ? TEXT_PROGRAMS[name] : undefined
    if (program === undefined) throw new NotHere(name)
    const text = program(args, streams.stdin ?? '')
    streams.out(text)
    return name.endsWith('grep') && text === (args.some(isCounting) ? '0\n' : '') ? 1 : 0
  }

  private *redirected({ how, word }: Redirect, streams: Streams): Running<Streams> {
    const { files } = this.state
    const text = yield* this.text(word, streams)
    if (how === '<<') return { ...streams, stdin: text }
    if (how === '<') return { ...streams, stdin: this.read(text) }
    if (how.endsWith('&'))
      return how === '2>&' ? { ...streams, err: streams.out } : { ...streams, out: streams.err }
    if (!how.endsWith('>>')) files.set(text, '')
    const write = (more: string): void => {
      if (text !== '/dev/null') files.set(text, (files.get(text) ?? '') + more)
    }
    return {
      ...streams,
      ...(!how.startsWith('2') && { out: write, isKept: true }),
      ...(/^[2&]/.test(how) && { err: write }),
    }
  }

  private read(path: string): string {
    const text = this.state.files.get(path)
    if (text === undefined) throw new NotHere(path)
    return text
  }

  private *text(word: Word, streams: Streams): Running<string> {
    return (yield* this.fields([word], streams, true)).join('')
  }

  /** The words as a program gets them. `whole`: what a variable stands for is not split at its blanks. */
  private *fields(words: readonly Word[], streams: Streams, whole = false): Running<string[]> {
    const fields: string[] = []
    for (const word of words) {
      let field: string | null = null
      for (const part of word) {
        const value = yield* this.valueOf(part, streams)
        const text =
          part.kind === 'text' && !part.quoted && !whole ? unbraced(value, word.length === 1) : value
        for (const [i, piece] of (whole || part.quoted ? [text] : text.split(/\s+/)).entries()) {
          if (i > 0 && field !== null) fields.push(field)
          if (i > 0) field = null
          if (piece !== '' || part.quoted) field = (field ?? '') + piece
        }
      }
      if (field !== null) fields.push(field)
    }
    return fields
  }

  private *valueOf(part: Word[number], streams: Streams): Running<string> {
    const { variables } = this.state
    if (part.kind === 'text') return part.text
    if (part.kind === 'variable') {
      if (OWN_VARIABLES.test(part.name) && !variables.has(part.name)) throw new NotHere(`$${part.name}`)
      return variables.get(part.name) || (yield* this.text(part.otherwise, streams))
    }
    if (part.kind === 'sum') {
      const text = yield* this.text(part.of, streams)
      return String(sumOf(text.replace(/[A-Za-z_]\w*/g, (name) => variables.get(name) ?? '0')))
    }
    let text = ''
    yield* this.run(part.of, { ...streams, out: (more) => (text += more), isKept: true })
    return text.replace(/\n+$/, '')
  }
}

function goesByLine(command: Command): boolean {
  if (command.kind !== 'simple' || command.redirects.length > 0) return false
  const [name = '', ...args] = command.words.map(([part]) => (part?.kind === 'text' ? part.text : ''))
  return !READS_ALL.test(name) && !(name.endsWith('grep') && args.some(isCounting))
}

/** Of grep's flags. */
function isCounting(word: string): boolean {
  return /^-[A-Za-z]*c/.test(word)
}

/** `{1..3}` as a whole word is its numbers. What else bash makes of braces is not here. */
function unbraced(text: string, isWord: boolean): string {
  if (!/\{[^{}]*(?:,|\.\.)[^{}]*\}/.test(text)) return text
  const [, from = '', to = ''] = /^\{(0|[1-9]\d*)\.\.([1-9]\d*)\}$/.exec(text) ?? []
  if (!isWord || from === '' || Number(from) > Number(to)) throw new NotHere(text)
  return TEXT_PROGRAMS.seq?.([from, to], '') ?? ''
}

/** Whole numbers with `+`, `-` and `*`. */
function sumOf(written: string): bigint {
  const text = written.replaceAll(' ', '')
  if (!/^[+-]?\d+([-+*]\d+)*$/.test(text)) throw new NotHere(`$((${written}))`)
  const products = text
    .split(/(?=[-+])/)
    .map((term) => term.split('*').reduce((all, one) => all * BigInt(one), 1n))
  return products.reduce((all, one) => all + one)
}
