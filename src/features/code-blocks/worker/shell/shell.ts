import {
  UnsupportedShellError,
  type ShellCommand,
  type ShellRedirect,
  type ShellScript,
  type ShellWord,
} from './syntax.ts'
import { SHELL_TEXT_UTILITIES } from './text-programs.ts'

/**
 * Why a running command has yielded. `busy`: it will continue by itself. `open`: it may wait forever, like a watch.
 * `reads`, `secret`: it needs a line of user input, echoed or hidden. `listens`: it is open and also accepts input.
 */
export type ShellYieldReason = 'busy' | 'open' | 'listens' | 'reads' | 'secret'

/** A shell coroutine, polled until it returns its result. For a command, that is the exit code. */
export type ShellCoroutine<T = number> = Generator<ShellYieldReason, T, void>

export interface ShellStreams {
  /** Piped input, or null to read from the terminal. */
  readonly stdin: string | null
  readonly out: (text: string) => void
  readonly err: (text: string) => void
  /** True if `out` is captured in a variable or a file instead of being displayed. */
  readonly isCaptured?: true
}

/** The environment that the shell runs in, which provides external programs. */
export interface ShellHost {
  /** Starts a program, or returns null if there is none with that name. */
  program(
    argv: readonly string[],
    variables: ReadonlyMap<string, string>,
    streams: ShellStreams,
  ): ShellCoroutine | null
  /** Runs a command in the background. */
  spawn(running: ShellCoroutine): void
  /**
   * Notifies the user of an unsupported program or flag. `passed` is true if its input was passed through unchanged.
   */
  reportUnsupported(what: string, passed: boolean): void
}

/** Variables and files that persist from one shell command to the next. */
export class ShellState {
  readonly variables = new Map<string, string>()
  readonly exported = new Set<string>()
  readonly files = new Map<string, string>()
}

/** Thrown when a loop or generated output exceeds the limit for a documentation page. */
export class ShellLimitError extends Error {}
class Break extends Error {}

const MAX_ITERATIONS = { for: 1000, while: 100 }
const EXIT_NOT_FOUND = 127
/** Variables that a real shell sets automatically and this one does not support. */
const AUTOMATIC_VARIABLES = /^(?:RANDOM|SECONDS|EPOCHSECONDS|HOSTNAME|BASHPID|UID)$/
/** Programs that print nothing until their input has ended. */
const READS_ALL = /^(?:tail|wc|base64|sort|etcdctl|curl)$/

/** Runs the subset of bash that documentation pages use. Throws `UnsupportedShellError` and `ShellLimitError`. */
export class Shell {
  constructor(
    private readonly state: ShellState,
    private readonly host: ShellHost,
  ) {}

  *run(script: ShellScript, streams: ShellStreams): ShellCoroutine {
    let [exit, before] = [0, ';']
    for (const { commands, then } of script) {
      const isSkipped = (before === '&&' && exit !== 0) || (before === '||' && exit === 0)
      before = then
      if (isSkipped) continue
      if (then === '&') this.host.spawn(this.pipe(commands, streams))
      else exit = yield* this.pipe(commands, streams)
      this.state.variables.set('?', String(exit))
    }
    return exit
  }

  /**
   * Runs a pipeline's commands in sequence. Whenever a long-running first command waits, its output so far is run
   * through the rest and only the new part is printed.
   */
  private *pipe([first, ...rest]: readonly ShellCommand[], streams: ShellStreams): ShellCoroutine {
    if (first === undefined) return 0
    if (rest.length === 0) return yield* this.command(first, streams)
    let [text, read, shown] = ['', 0, 0]
    const running = this.command(first, { ...streams, out: (more) => (text += more) })
    for (;;) {
      const { done, value } = running.next()
      if (done === true && value === EXIT_NOT_FOUND) {
        // Skip the remaining commands, which expect the output of the missing program.
        streams.out(text)
        return value
      }
      if (done === true || (value !== 'busy' && text.length > read && rest.every(isLineFilter))) {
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

  private *command(command: ShellCommand, outer: ShellStreams): ShellCoroutine {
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
        if (round === MAX_ITERATIONS[command.kind]) throw new ShellLimitError()
        yield* this.run(command.body, streams)
      }
    } catch (error) {
      if (error instanceof Break) return 0
      throw error
    }
  }

  private *simple(
    { assignments, words, redirects }: Extract<ShellCommand, { kind: 'simple' }>,
    outer: ShellStreams,
  ): ShellCoroutine {
    const { variables, exported } = this.state
    const [head] = words[0] ?? []
    const argv = yield* this.fields(words, outer, head?.kind === 'text' && head.text === 'export')
    const own = argv.length === 0 ? variables : new Map([...variables].filter(([name]) => exported.has(name)))
    for (const [name, value] of assignments) own.set(name, yield* this.text(value, outer))
    const hasSubstitution = assignments.some(([, value]) => value.some(({ kind }) => kind === 'output'))
    while (/^(sudo|env|time)$/.test(argv[0] ?? '') || (argv[0] ?? '').includes('=')) {
      const [name = '', ...value] = (argv.shift() ?? '').split('=')
      if (value.length > 0) own.set(name, value.join('='))
    }
    let streams = outer
    for (const redirect of redirects) streams = yield* this.redirected(redirect, streams)
    if (argv.length === 0) return hasSubstitution ? Number(variables.get('?') ?? 0) : 0
    const [path = '', ...args] = argv
    const name = path.slice(path.lastIndexOf('/') + 1)
    try {
      const running = this.host.program([name, ...args], own, streams)
      return running === null ? this.builtIn(name, args, streams) : yield* running
    } catch (error) {
      // Captured output would be wrong, so nothing may continue with it.
      if (!(error instanceof UnsupportedShellError) || streams.isCaptured === true) throw error
      // Showing a missing filter's input is more useful than showing nothing.
      streams.out(outer.stdin ?? '')
      this.host.reportUnsupported(error.message, outer.stdin !== null)
      return EXIT_NOT_FOUND
    }
  }

  private builtIn(name: string, args: readonly string[], streams: ShellStreams): number {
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
    const program = Object.hasOwn(SHELL_TEXT_UTILITIES, name) ? SHELL_TEXT_UTILITIES[name] : undefined
    if (program === undefined) throw new UnsupportedShellError(name)
    const text = program(args, streams.stdin ?? '')
    streams.out(text)
    return name.endsWith('grep') && text === (args.some(isCountFlag) ? '0\n' : '') ? 1 : 0
  }

  private *redirected({ how, word }: ShellRedirect, streams: ShellStreams): ShellCoroutine<ShellStreams> {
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
      ...(!how.startsWith('2') && { out: write, isCaptured: true }),
      ...(/^[2&]/.test(how) && { err: write }),
    }
  }

  private read(path: string): string {
    const text = path === '/dev/null' ? '' : this.state.files.get(path)
    if (text === undefined) throw new UnsupportedShellError(path)
    return text
  }

  private *text(word: ShellWord, streams: ShellStreams): ShellCoroutine<string> {
    return (yield* this.fields([word], streams, true)).join('')
  }

  /** Expands words into a program's arguments. `noSplit` disables word splitting. */
  private *fields(
    words: readonly ShellWord[],
    streams: ShellStreams,
    noSplit = false,
  ): ShellCoroutine<string[]> {
    const fields: string[] = []
    for (const word of words) {
      let field: string | null = null
      for (const part of word) {
        const value = yield* this.valueOf(part, streams)
        const text =
          part.kind === 'text' && !part.quoted && !noSplit ? expandBraces(value, word.length === 1) : value
        for (const [i, piece] of (noSplit || part.quoted ? [text] : text.split(/\s+/)).entries()) {
          if (i > 0 && field !== null) fields.push(field)
          if (i > 0) field = null
          if (piece !== '' || part.quoted) field = (field ?? '') + piece
        }
      }
      if (field !== null) fields.push(field)
    }
    return fields
  }

  private *valueOf(part: ShellWord[number], streams: ShellStreams): ShellCoroutine<string> {
    const { variables } = this.state
    if (part.kind === 'text') return part.text
    if (part.kind === 'variable') {
      if (AUTOMATIC_VARIABLES.test(part.name) && !variables.has(part.name))
        throw new UnsupportedShellError(`$${part.name}`)
      return variables.get(part.name) || (yield* this.text(part.otherwise, streams))
    }
    if (part.kind === 'sum') {
      const text = yield* this.text(part.of, streams)
      return String(evaluateArithmetic(text.replace(/[A-Za-z_]\w*/g, (name) => variables.get(name) ?? '0')))
    }
    let text = ''
    yield* this.run(part.of, { ...streams, out: (more) => (text += more), isCaptured: true })
    return text.replace(/\n+$/, '')
  }
}

function isLineFilter(command: ShellCommand): boolean {
  if (command.kind !== 'simple' || command.redirects.length > 0) return false
  const [name = '', ...args] = command.words.map(([part]) => (part?.kind === 'text' ? part.text : ''))
  return !READS_ALL.test(name) && !(name.endsWith('grep') && args.some(isCountFlag))
}

/** Returns true if a grep argument includes the `-c` flag. */
function isCountFlag(word: string): boolean {
  return /^-[A-Za-z]*c/.test(word)
}

/** Expands `{1..3}` when it is a whole word. Other brace expansions are unsupported. */
function expandBraces(text: string, isWord: boolean): string {
  if (!/\{[^{}]*(?:,|\.\.)[^{}]*\}/.test(text)) return text
  const [, from = '', to = ''] = /^\{(0|[1-9]\d*)\.\.([1-9]\d*)\}$/.exec(text) ?? []
  if (!isWord || from === '' || Number(from) > Number(to)) throw new UnsupportedShellError(text)
  return SHELL_TEXT_UTILITIES.seq?.([from, to], '') ?? ''
}

/** Evaluates an integer expression with `+`, `-` and `*`. */
function evaluateArithmetic(written: string): bigint {
  const text = written.replaceAll(' ', '')
  if (!/^[+-]?\d+([-+*]\d+)*$/.test(text)) throw new UnsupportedShellError(`$((${written}))`)
  const products = text
    .split(/(?=[-+])/)
    .map((term) => term.split('*').reduce((all, one) => all * BigInt(one), 1n))
  return products.reduce((all, one) => all + one)
}
