import { ok, refuse, type Result } from '../../base/result.ts'
import { isClientName } from '../input/client-name.ts'
import { INPUT_VERBS, parseInputLine } from '../input/input-line.ts'
import type { Input, Name } from '../input/input.ts'
import { plainText, splitWords, type LabToken, type LabWord } from './lab-words.ts'
import type { SimMicros } from '../position.ts'
import { parseMicros } from '../position-text.ts'

export interface LabLine {
  /** From 1. */
  readonly no: number
  readonly text: string
  readonly action: LabAction
}

/** What one line of a lab script asks for. */
export type LabAction =
  /** A blank line or a comment. */
  | { readonly kind: 'nothing' }
  /**
   * `argv` without the tool's name. `client`: whose line it is; null: of whoever runs the script. `stdin`: of a pipe.
   * `background`: the next line does not wait for its end.
   */
  | {
      readonly kind: 'etcdctl'
      readonly tool: ToolName
      readonly client: Name | null
      readonly argv: readonly LabWord[]
      readonly stdin: LabWord | null
      readonly background: boolean
    }
  /** The server itself: `variables` are the ETCD_ ones before it. */
  | {
      readonly kind: 'etcd'
      readonly client: Name | null
      readonly argv: readonly LabWord[]
      readonly variables: ReadonlyMap<string, string>
    }
  /** The data dir of `member` is made anew of a backup that the client has. */
  | {
      readonly kind: 'restore'
      readonly client: Name | null
      readonly member: Name
      readonly path: string
      readonly bump: number
    }
  /** Ctrl-C for every etcdctl line that is open, or for those of one client. */
  | { readonly kind: 'interrupt'; readonly client: Name | null }
  | { readonly kind: 'wait'; readonly micros: SimMicros }
  | { readonly kind: 'wait-until'; readonly what: WaitGoal }
  /** Its members may be `leader` or `follower`, which are resolved when the line runs. */
  | { readonly kind: 'input'; readonly input: Input }
  | { readonly kind: 'set'; readonly assignment: string }

/** etcd's command line tools. */
export const TOOLS = ['etcdctl', 'etcdutl'] as const
export type ToolName = (typeof TOOLS)[number]
const SERVER = 'etcd'

export type WaitGoal = 'leader' | 'committed' | 'healthy'

const MICROS_MOST = 3_600_000_000

type Parsed = Result<LabAction>
/** What steers the script itself; the other verbs are those of Inputs. */
const VERBS: Readonly<Record<string, (args: readonly string[]) => Parsed>> = {
  wait,
  interrupt,
  restore,
  set: (args) =>
    args.length === 1 && /=|^etcd-defaults$/.test(args[0] ?? '')
      ? ok({ kind: 'set', assignment: args[0] ?? '' })
      : refuse('write it: set key=value'),
}

/** As a shell sets one for the command behind it: for etcdctl, or for the server. */
const VARIABLE = /^ETCD(CTL)?_([A-Z0-9_]+)=(.*)$/s

/** What the lines of a lab script begin with, beside etcdctl. */
export const LAB_VERBS: readonly string[] = ['as', SERVER, ...Object.keys(VERBS), ...INPUT_VERBS]

/** Whether a line that begins so is one of lab script, rightly written or not. */
export function isLabVerb(word: string): boolean {
  return beginsCommand(word) || ['printf', 'echo', ...LAB_VERBS].includes(word)
}

/** One line of lab script; the refusal does not name the line's number. */
export function parseLabLine(text: string, no: number): Result<LabLine> {
  const tokens = splitWords(text)
  if (!tokens.ok) return tokens
  const action = parseAction(tokens.value)
  return action.ok ? ok({ no, text: text.trim(), action: action.value }) : action
}

/** A whole script: its lines without blanks and comments, or the number of the first bad line and the reason. */
export function parseLabScript(text: string): Result<readonly LabLine[]> {
  const lines: LabLine[] = []
  for (const [i, source] of text.split('\n').entries()) {
    const line = parseLabLine(source, i + 1)
    if (!line.ok) return refuse(`line ${i + 1}: ${line.error}`)
    if (line.value.action.kind !== 'nothing') lines.push(line.value)
  }
  return ok(lines)
}

function parseAction(tokens: readonly LabToken[]): Parsed {
  const [first] = tokens
  if (first === undefined) return ok({ kind: 'nothing' })
  const verb = first.kind === 'word' ? plainText(first.word) : first.text
  if (beginsCommand(verb)) return command(tokens, null)
  if (verb === 'printf' || verb === 'echo') return piped(verb, tokens)
  if (verb === null) return refuse('a line begins with a verb')
  if (!LAB_VERBS.includes(verb)) {
    return refuse(`there is no verb "${verb}": the verbs are etcdctl, ${LAB_VERBS.join(', ')}`)
  }
  const args: string[] = []
  for (const token of tokens.slice(1)) {
    const arg = token.kind === 'word' ? plainText(token.word) : token.text
    if (arg === null) return refuse(`"$" stands for a member's id in etcdctl lines only`)
    if (arg === '&') return refuse('"&" belongs to etcdctl lines only')
    args.push(arg)
  }
  const parse = Object.hasOwn(VERBS, verb) ? VERBS[verb] : undefined
  if (parse !== undefined) return parse(args)
  const input = parseInputLine(verb, args)
  return input.ok ? ok({ kind: 'input', input: input.value }) : input
}

/**
 * `etcdctl …`, and what may stand before it: `as c2`, whose line it is, and `ETCDCTL_WRITE_OUT=json`, a variable for the flag
 * of its name. API 3 is the only one there is.
 */
function command(tokens: readonly LabToken[], stdin: LabWord | null): Parsed {
  const flags: LabWord[] = []
  const variables = new Map<string, string>()
  let client: Name | null = null
  for (let i = 0; i < tokens.length; i++) {
    const word = wordAt(tokens, i)
    const [, ctl, name = '', value = ''] = VARIABLE.exec(word ?? '') ?? []
    const tool = TOOLS.find((one) => one === word)
    // A variable is one of etcdctl's.
    const own = tool === 'etcdctl' ? flags : []
    if (word === SERVER && flags.length === 0 && stdin === null)
      return server(tokens.slice(i + 1), client, variables)
    if (tool !== undefined && variables.size === 0)
      return etcdctl(tokens.slice(i + 1), { tool, client, flags: own, stdin })
    if (word === 'as') {
      client = wordAt(tokens, ++i)
      if (client === null || !isClientName(client)) return refuse('write it: as c2 etcdctl …, with c1 to c9')
    } else if (name !== '') {
      if (ctl === undefined) variables.set(name, value)
      else if (name !== 'API') flags.push([`--${name.toLowerCase().replaceAll('_', '-')}=${value}`])
    } else break
  }
  return refuse(
    client === null
      ? 'a variable belongs to the command behind it: ETCDCTL_ to etcdctl, ETCD_ to etcd'
      : `write it: as ${client} etcdctl …`,
  )
}

function beginsCommand(word: string | null): boolean {
  return TOOLS.some((tool) => tool === word) || word === SERVER || word === 'as' || VARIABLE.test(word ?? '')
}

/** `etcd --name n4 …`: it goes to the background by itself. */
function server(
  tokens: readonly LabToken[],
  client: Name | null,
  variables: ReadonlyMap<string, string>,
): Parsed {
  const last = tokens.at(-1)
  const words = last?.kind === 'operator' && last.text === '&' ? tokens.slice(0, -1) : tokens
  const argv: LabWord[] = []
  for (const token of words) {
    if (token.kind === 'operator') return refuse(`"${token.text}" has no meaning in an etcd line`)
    argv.push(token.word)
  }
  return ok({ kind: 'etcd', client, argv, variables })
}

function wordAt(tokens: readonly LabToken[], place: number): string | null {
  const token = tokens[place]
  return token?.kind === 'word' ? plainText(token.word) : null
}

function etcdctl(
  tokens: readonly LabToken[],
  how: {
    readonly tool: ToolName
    readonly client: Name | null
    readonly flags: readonly LabWord[]
    readonly stdin: LabWord | null
  },
): Parsed {
  const last = tokens.at(-1)
  const background = last?.kind === 'operator' && last.text === '&'
  const argv = [...how.flags]
  for (const token of background ? tokens.slice(0, -1) : tokens) {
    if (token.kind === 'operator') {
      return refuse(
        token.text === '|'
          ? 'a pipe takes only printf or echo: quote any other "|"'
          : '"&" stands at the end of a line only',
      )
    }
    argv.push(token.word)
  }
  return ok({ kind: 'etcdctl', tool: how.tool, client: how.client, argv, stdin: how.stdin, background })
}

/** `printf 'a\\n' | etcdctl …` and `echo a | etcdctl …`: the one pipe of the language. */
function piped(verb: 'printf' | 'echo', tokens: readonly LabToken[]): Parsed {
  const bar = tokens.findIndex((token) => token.kind === 'operator' && token.text === '|')
  const words = tokens
    .slice(1, Math.max(1, bar))
    .flatMap((token) => (token.kind === 'word' ? [token.word] : []))
  if (bar < 0 || !beginsCommand(wordAt(tokens, bar + 1)) || (verb === 'printf' && words.length !== 1)) {
    return refuse(`write it: ${verb} '…' | etcdctl …`)
  }
  const input = verb === 'printf' ? (words[0] ?? []).map(escapes) : [...joined(words), '\n']
  return command(tokens.slice(bar + 1), withLease(input))
}

/** `$lease` stands for its id in a text that is piped, too, whatever its quotes: a transaction has quotes of its own. */
function withLease(text: LabWord): LabWord {
  return text.flatMap((part) =>
    typeof part !== 'string'
      ? [part]
      : part.split(/\$lease\b/).flatMap((piece, i) => (i === 0 ? [piece] : [{ idOf: 'lease' }, piece])),
  )
}

/** printf's backslashes that make lines and tabs; `%` stays what it is, doubled or not. */
function escapes(part: LabWord[number]): LabWord[number] {
  if (typeof part !== 'string') return part
  return part.replace(/\\([nt\\"])|%%/g, (_, c: string | undefined) =>
    c === undefined ? '%' : c === 'n' ? '\n' : c === 't' ? '\t' : c,
  )
}

function joined(words: readonly LabWord[]): LabWord[number][] {
  return words.flatMap((word, i) => (i === 0 ? [...word] : [' ', ...word]))
}

function wait(args: readonly string[]): Parsed {
  if (args[0] !== 'until') {
    const micros = args.length === 1 ? duration(args[0]) : refuse('write it: wait 2s, or wait until leader')
    return micros.ok ? ok({ kind: 'wait', micros: micros.value }) : micros
  }
  const what = args.length === 2 ? args[1] : undefined
  if (what === 'leader' || what === 'committed' || what === 'healthy') return ok({ kind: 'wait-until', what })
  return refuse('wait until takes leader, committed or healthy')
}

function restore(args: readonly string[]): Parsed {
  const [member = '', from, path = '', ...more] = args
  const [, bump = '0'] = /^--bump-revision=(\d{1,15})$/.exec(more[0] ?? '') ?? []
  return from === 'from' && path !== '' && more.length === (bump === '0' ? 0 : 1)
    ? ok({ kind: 'restore', client: null, member, path, bump: Number(bump) })
    : refuse('write it: restore n1 from backup.db')
}

function interrupt(args: readonly string[]): Parsed {
  const [client = null] = args
  return args.length < 2 && (client === null || isClientName(client))
    ? ok({ kind: 'interrupt', client })
    : refuse('write it: interrupt, or interrupt c2 for the lines of one client')
}

function duration(text: string | undefined): Result<SimMicros> {
  const micros = parseMicros(text ?? '')
  return micros.ok && micros.value > MICROS_MOST ? refuse(`"${text}" is longer than an hour`) : micros
}
