import { ok, err, type Result } from '../../base/result.ts'
import { getOwn } from '../../base/get-own.ts'
import { isClientName } from '../../model/input/client-name.ts'
import { LAB_INPUT_VERBS, parseLabLineToInput } from '../../model/input/input-line.ts'
import { resolveSettingKey, validateSetArguments } from '../../model/recording/setting-names.ts'
import type { Name } from '../../model/name.ts'
import type { Input } from '../../model/input/input.ts'
import { splitLabCommands, splitLabLine } from './lab-commands.ts'
import {
  formatLabTokens,
  labWordToLiteral,
  parseRevisionVariable,
  tokenizeLabLine,
  validateScriptLength,
  type LabToken,
  type LabShellWord,
} from './lab-words.ts'
import { describeUnknownVerb } from './suggest-verb.ts'
import { USE_BUILT_IN_VARIABLES } from './unsupported-syntax.ts'
import { type SimMicros, parseDurationToMicros } from '../../model/position.ts'

export interface LabScriptLine {
  /** The 1-based line number. */
  readonly lineNumber: number
  readonly text: string
  readonly action: LabScriptAction
}

/** The parsed action of one lab script line. */
export type LabScriptAction =
  /** A blank line or a comment. */
  | { readonly kind: 'nothing' }
  /**
   * Runs etcdctl or etcdutl. `argv` excludes the tool name, `client` is null for the script's default client, `stdin`
   * is piped input, and with `background` the next line does not wait.
   */
  | {
      readonly kind: 'etcdctl'
      readonly tool: EtcdToolName
      readonly client: Name | null
      readonly argv: readonly LabShellWord[]
      readonly stdin: LabShellWord | null
      readonly background: boolean
    }
  /** Starts the etcd server. `variables` holds the ETCD_ environment variables that precede the command. */
  | {
      readonly kind: 'etcd'
      readonly client: Name | null
      readonly argv: readonly LabShellWord[]
      readonly variables: ReadonlyMap<string, string>
    }
  /** Recreates a member's data dir from one of the client's backup files. */
  | {
      readonly kind: 'restore'
      readonly client: Name | null
      readonly member: Name
      readonly path: string
      readonly bump: number
    }
  /** Sends Ctrl-C to all running etcdctl commands, or only to those of one client. */
  | { readonly kind: 'interrupt'; readonly client: Name | null }
  /** Sends a burst of sample writes. `bytes` is the size of their values, or null for words. */
  | { readonly kind: 'write'; readonly count: number; readonly bytes: number | null }
  | { readonly kind: 'wait'; readonly micros: SimMicros }
  | { readonly kind: 'wait-until'; readonly what: LabWaitCondition }
  /** Waits until a member's log has an entry, which need not be on its disk yet. */
  | { readonly kind: 'wait-for-entry'; readonly member: Name; readonly index: number; readonly term: number }
  /** Applies an input. Member references such as `leader` and `follower` are resolved when the line runs. */
  | { readonly kind: 'input'; readonly input: Input }
  | { readonly kind: 'set'; readonly assignment: string }

/** The names of etcd's command-line tools. */
const ETCD_TOOLS = ['etcdctl', 'etcdutl'] as const
type EtcdToolName = (typeof ETCD_TOOLS)[number]
const SERVER = 'etcd'

type LabWaitCondition = 'leader' | 'committed' | 'healthy'

export const WAIT_FOR_ENTRY = /^wait until (\S+) has entry (\d{1,9}) of term (\d{1,9})$/

const MAX_MICROS = 3_600_000_000

type Parsed = Result<LabScriptAction>
/** Parsers for the verbs that control the script itself. All other verbs produce inputs. */
const VERBS: Readonly<Record<string, (args: readonly string[]) => Parsed>> = {
  wait,
  write,
  interrupt,
  restore,
  set(args) {
    const error = validateSetArguments(args)
    return error === null ? ok({ kind: 'set', assignment: args.join() }) : err(error)
  },
}

/** The verbs that `parseStoryLine` adds. They need captions or conditions, which a script does not have. */
export const STORY_ONLY_VERBS: readonly string[] =
  'after at button check explain fast-forward free goal layers messages play replay show spotlight why'.split(
    ' ',
  )
const IN_STORY = 'in a story or in the editor'

/** Matches a shell-style environment variable assignment for etcdctl or the etcd server. */
const VARIABLE = /^ETCD(CTL)?_([A-Z0-9_]+)=(.*)$/s

/** The verbs that can start a lab script line, other than etcdctl. */
export const LAB_VERBS: readonly string[] = ['as', SERVER, ...Object.keys(VERBS), ...LAB_INPUT_VERBS]

/** Returns whether a line that starts with this word is meant as lab script, valid or not. */
export function isLabVerb(word: string): boolean {
  return beginsCommand(word) || ['printf', 'echo', 'cat', 'export', ...LAB_VERBS].includes(word)
}

/** Returns whether a command's arguments have `$rev`. */
export function usesCurrentRevision({ action }: LabScriptLine): boolean {
  const parts = action.kind === 'etcdctl' ? action.argv.flat() : []
  return parts.some((part) => typeof part !== 'string' && parseRevisionVariable(part.variable) !== null)
}

/** Parses one command, which may span lines. An error has no line number, and may suggest one of the caller's `otherVerbs`. */
export function parseLabLine(
  text: string,
  lineNumber: number,
  otherVerbs: readonly string[] = [],
): Result<LabScriptLine> {
  const tokens = tokenizeLabLine(text)
  if (!tokens.ok) return tokens
  const action = parseAction(tokens.value, otherVerbs)
  if (!action.ok) return action
  const { command, comment } = splitLabLine(text)
  // After a here-document, a comment would become part of its delimiter.
  const shown = command.includes('\n') ? command : command + comment
  return ok({ lineNumber, text: shown.trim(), action: action.value })
}

/**
 * Parses a lab script, dropping blank lines and comments. The error gives the first invalid line's number and the
 * reason.
 */
export function parseLabScript(text: string): Result<readonly LabScriptLine[]> {
  const tooLong = validateScriptLength(text)
  if (tooLong !== null) return err(tooLong)
  const lines: LabScriptLine[] = []
  for (const { text: source, lineNumber } of splitLabCommands(text)) {
    const line = parseLabLine(source, lineNumber)
    if (!line.ok) return err(`line ${lineNumber}: ${line.error}`)
    if (line.value.action.kind !== 'nothing') lines.push(line.value)
  }
  return ok(lines)
}

function parseAction(tokens: readonly LabToken[], otherVerbs: readonly string[]): Parsed {
  const [first] = tokens
  if (first === undefined) return ok({ kind: 'nothing' })
  const verb = first.kind === 'word' ? labWordToLiteral(first.word) : first.text
  if (beginsCommand(verb)) return parseCommand(tokens, null)
  if (verb === 'printf' || verb === 'echo') return parsePipe(verb, tokens)
  if (verb === 'cat') return parseCat(tokens)
  if (verb === 'export') return parseExport(tokens)
  if (verb === null) return err('a line must start with a verb')
  if (STORY_ONLY_VERBS.includes(verb)) return err(`"${verb}" works only ${IN_STORY}`)
  if (!LAB_VERBS.includes(verb))
    return err(describeUnknownVerb(verb, [...ETCD_TOOLS, ...LAB_VERBS, ...otherVerbs]))
  const args: string[] = []
  for (const token of tokens.slice(1)) {
    const arg = token.kind === 'word' ? labWordToLiteral(token.word) : token.text
    if (arg === null)
      return err(`"$" is allowed only in etcdctl lines: here, write the name or the number itself`)
    if (arg === '&') return err('"&" is allowed only in etcdctl lines')
    args.push(arg)
  }
  const parse = getOwn(VERBS, verb)
  if (parse !== undefined) return parse(args)
  const input = parseLabLineToInput(verb, verb === 'limit' ? args.map(resolveSettingKey) : args)
  return input.ok ? ok({ kind: 'input', input: input.value }) : input
}

/**
 * Parses a command with its optional prefixes: `as c2` selects the client, and a variable such as
 * `ETCDCTL_WRITE_OUT=json` sets the matching flag. ETCDCTL_API is ignored, since only v3 exists. So are `sudo` and the
 * program's directory.
 */
function parseCommand(tokens: readonly LabToken[], stdin: LabShellWord | null): Parsed {
  const flags: LabShellWord[] = []
  const variables = new Map<string, string>()
  let client: Name | null = null
  for (let i = 0; i < tokens.length; i++) {
    const word = wordAt(tokens, i)
    const [, ctl, name = '', value = ''] = VARIABLE.exec(word ?? '') ?? []
    const tool = ETCD_TOOLS.find((one) => one === programName(word))
    // ETCDCTL_ variables apply only to etcdctl, not to etcdutl.
    const toolFlags = tool === 'etcdctl' ? flags : []
    if (programName(word) === SERVER && flags.length === 0 && stdin === null)
      return parseServerCommand(tokens.slice(i + 1), client, variables)
    if (tool !== undefined && variables.size === 0)
      return etcdctl(tokens.slice(i + 1), { tool, client, flags: toolFlags, stdin })
    if (word === 'as') {
      client = wordAt(tokens, ++i)
      if (client === null || !isClientName(client)) return err('usage: as c2 etcdctl …, with c1 to c9')
    } else if (name !== '') {
      if (ctl === undefined) variables.set(name, value)
      else if (name !== 'API') flags.push([`--${name.toLowerCase().replaceAll('_', '-')}=${value}`])
    } else if (word === 'sudo') {
      if (wordAt(tokens, i + 1) === '-E') i++
      if (!beginsCommand(wordAt(tokens, i + 1))) return err('usage: sudo etcdctl …')
    } else break
  }
  return err(
    client === null
      ? 'a variable must match its command: ETCDCTL_ for etcdctl, ETCD_ for etcd'
      : `usage: as ${client} etcdctl …`,
  )
}

function beginsCommand(word: string | null): boolean {
  const isProgram = [...ETCD_TOOLS, SERVER].includes(programName(word))
  return isProgram || word === 'as' || word === 'sudo' || VARIABLE.test(word ?? '')
}

/** Returns the last part of a path, such as `etcdctl` for `./bin/etcdctl`. */
function programName(word: string | null): string {
  return word === null || word.includes('=') ? '' : word.slice(word.lastIndexOf('/') + 1)
}

/** Accepts `export ETCDCTL_API=3`, which changes nothing. Any other variable would be forgotten by the next line. */
function parseExport(tokens: readonly LabToken[]): Parsed {
  const assignments = tokens.slice(1).map((_, i) => wordAt(tokens, i + 1) ?? '')
  const other = assignments.find((one) => one !== 'ETCDCTL_API=3')
  if (other === undefined && assignments.length > 0) return ok({ kind: 'nothing' })
  if (other?.startsWith('ETCDCTL_API=') === true) return err('only the v3 API exists: write ETCDCTL_API=3')
  const [, ctl, name] = VARIABLE.exec(other ?? '') ?? []
  if (name === undefined) return err(USE_BUILT_IN_VARIABLES)
  const example = ctl === undefined ? `ETCD_${name}=… etcd` : `ETCDCTL_${name}=… etcdctl`
  return err(`a script cannot export variables: write this one before each command, like this: ${example} …`)
}

/** Parses `cat <<EOF | etcdctl …`, whose here-document the tokenizer has turned into `<<<` and a word. */
function parseCat(tokens: readonly LabToken[]): Parsed {
  const bar = tokens.findIndex((token) => token.kind === 'operator' && token.text === '|')
  const input = tokens.slice(1, Math.max(1, bar))
  const command = tokens.slice(bar + 1)
  const isRedirection = input[0]?.kind === 'operator' && input.length === (input[0].text === '<<<' ? 2 : 1)
  if (!isRedirection || !beginsCommand(wordAt(command, 0))) return err('usage: cat <<EOF | etcdctl …')
  const [, text] = input
  return parseCommand(command, text?.kind === 'word' ? withLease([...text.word, '\n']) : [''])
}

/** Parses a server command such as `etcd --name n4 …`, which always runs in the background. */
function parseServerCommand(
  tokens: readonly LabToken[],
  client: Name | null,
  variables: ReadonlyMap<string, string>,
): Parsed {
  const last = tokens.at(-1)
  const words = last?.kind === 'operator' && last.text === '&' ? tokens.slice(0, -1) : tokens
  const argv: LabShellWord[] = []
  for (const token of words) {
    if (token.kind === 'operator') return err(`"${token.text}" has no meaning in an etcd line`)
    argv.push(token.word)
  }
  return ok({ kind: 'etcd', client, argv, variables })
}

function wordAt(tokens: readonly LabToken[], index: number): string | null {
  const token = tokens[index]
  return token?.kind === 'word' ? labWordToLiteral(token.word) : null
}

function etcdctl(
  tokens: readonly LabToken[],
  how: {
    readonly tool: EtcdToolName
    readonly client: Name | null
    readonly flags: readonly LabShellWord[]
    readonly stdin: LabShellWord | null
  },
): Parsed {
  const last = tokens.at(-1)
  const background = last?.kind === 'operator' && last.text === '&'
  const argv = [...how.flags]
  const rest = tokens.slice(0, background ? -1 : undefined)
  let { stdin } = how
  for (let token = rest.shift(); token !== undefined; token = rest.shift()) {
    if (token.kind === 'word') argv.push(token.word)
    else if (token.text === '|')
      return err(
        `a pipe works only from printf or echo into etcdctl: remove "${formatLabTokens([token, ...rest.slice(0, 1)])}" and all that follows`,
      )
    else if (token.text === '&') return err('"&" is allowed only at the end of a line')
    else if (token.text === '</dev/null') stdin = ['']
    else {
      const text = rest.shift()
      if (text?.kind !== 'word') return err("usage: etcdctl … <<< '…'")
      stdin = withLease([...text.word, '\n'])
    }
  }
  return ok({ kind: 'etcdctl', tool: how.tool, client: how.client, argv, stdin, background })
}

/** Parses `printf '…' | etcdctl …` or `echo … | etcdctl …`. */
function parsePipe(verb: 'printf' | 'echo', tokens: readonly LabToken[]): Parsed {
  const bar = tokens.findIndex((token) => token.kind === 'operator' && token.text === '|')
  const words = tokens
    .slice(1, Math.max(1, bar))
    .flatMap((token) => (token.kind === 'word' ? [token.word] : []))
  // A shell would run what follows an operator here, such as `&`, as a command of its own.
  const hasOnlyWords = words.length === bar - 1
  if (!hasOnlyWords || !beginsCommand(wordAt(tokens, bar + 1)) || (verb === 'printf' && words.length !== 1)) {
    return err(`usage: ${verb} '…' | etcdctl …`)
  }
  const input = verb === 'printf' ? (words[0] ?? []).map(expandEscapes) : [...joined(words), '\n']
  return parseCommand(tokens.slice(bar + 1), withLease(input))
}

/**
 * Replaces `$lease` in piped text with its variable, regardless of quoting, because transactions have their own
 * quotes.
 */
function withLease(text: LabShellWord): LabShellWord {
  return text.flatMap((part) =>
    typeof part !== 'string'
      ? [part]
      : part.split(/\$lease\b/).flatMap((piece, i) => (i === 0 ? [piece] : [{ variable: 'lease' }, piece])),
  )
}

/** Expands printf's backslash escapes and `%%`. A single `%` is left as is. */
function expandEscapes(part: LabShellWord[number]): LabShellWord[number] {
  if (typeof part !== 'string') return part
  return part.replace(/\\([nt\\"])|%%/g, (_, c: string | undefined) =>
    c === undefined ? '%' : c === 'n' ? '\n' : c === 't' ? '\t' : c,
  )
}

function joined(words: readonly LabShellWord[]): LabShellWord[number][] {
  return words.flatMap((word, i) => (i === 0 ? [...word] : [' ', ...word]))
}

function wait(args: readonly string[]): Parsed {
  if (args[0] !== 'until') {
    const micros = args.length === 1 ? duration(args[0]) : err('usage: wait 2s, or wait until leader')
    return micros.ok ? ok({ kind: 'wait', micros: micros.value }) : micros
  }
  const [, member, index, term] = WAIT_FOR_ENTRY.exec(`wait ${args.join(' ')}`) ?? []
  if (member !== undefined)
    return ok({ kind: 'wait-for-entry', member, index: Number(index), term: Number(term) })
  const what = args.length === 2 ? args[1] : undefined
  if (what === 'leader' || what === 'committed' || what === 'healthy') return ok({ kind: 'wait-until', what })
  return err(
    `wait until takes leader, committed or healthy, or "n2 has entry 5 of term 3": other conditions work only ${IN_STORY}`,
  )
}

function write(args: readonly string[]): Parsed {
  const [, count, bytes] = /^([1-9]\d?)(?: of ([1-9]\d{0,3}) bytes)?$/.exec(args.join(' ')) ?? []
  return count === undefined
    ? err('usage: write 10, or write 2 of 500 bytes, with at most 99 writes of 9999 bytes')
    : ok({ kind: 'write', count: Number(count), bytes: bytes === undefined ? null : Number(bytes) })
}

function restore(args: readonly string[]): Parsed {
  const [member = '', from, path = '', ...more] = args
  const [, bump = '0'] = /^--bump-revision=(\d{1,15})$/.exec(more[0] ?? '') ?? []
  return from === 'from' && path !== '' && more.length === (bump === '0' ? 0 : 1)
    ? ok({ kind: 'restore', client: null, member, path, bump: Number(bump) })
    : err(`usage: ${args.join('').includes('->') ? 'restore-link n1 -> n2' : 'restore n1 from backup.db'}`)
}

function interrupt(args: readonly string[]): Parsed {
  const [client = null] = args
  return args.length < 2 && (client === null || isClientName(client))
    ? ok({ kind: 'interrupt', client })
    : err('usage: interrupt, or interrupt c2 for the lines of one client')
}

function duration(text: string | undefined): Result<SimMicros> {
  const micros = parseDurationToMicros(text ?? '')
  return micros.ok && micros.value > MAX_MICROS ? err(`"${text}" is longer than an hour`) : micros
}
