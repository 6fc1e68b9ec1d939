import { quote } from 'shlex'

import { ok, err, type Result } from '../../../src/base/result.ts'
import { labWordToLiteral, tokenizeLabLine } from '../../../src/story/script/lab-words.ts'
import type { EtcdctlTestCase } from './etcdctl-case.ts'

/** The text format of a captured session, as documented in `tests/fixtures/etcdctl/README.md`. */

/**
 * Applies one line to its case, and returns the updated case or an error message. The line's first word selects the
 * parser.
 */
type LineParser = (one: EtcdctlTestCase, arg: string) => EtcdctlTestCase | string
const LINE_PARSERS: Readonly<Record<string, LineParser>> = {
  $: withCommand,
  '<': (one, arg) => ({ ...one, stdin: one.stdin + arg }),
  '>': (one, arg) => ({ ...one, stdout: one.stdout + arg }),
  '!': (one, arg) => ({ ...one, stderr: one.stderr + arg }),
  before: (one, arg) => ({ ...one, before: [...one.before, arg] }),
  during: (one, arg) => ({ ...one, during: [...one.during, arg] }),
  leader: (one, arg) => ({ ...one, leader: arg }),
  binds(one, arg) {
    const [, name, id] = /^(\w+)=([0-9a-f]+)$/.exec(arg) ?? []
    if (name === undefined || id === undefined) return 'binds takes a name, = and an id in hex'
    return { ...one, binds: { ...one.binds, [name]: id } }
  },
  exit(one, arg) {
    if (arg === 'interrupted') return { ...one, exit: arg }
    return /^\d+$/.test(arg) ? { ...one, exit: Number(arg) } : 'exit takes a number, or interrupted'
  },
  'not-run': (one, arg) => ({ ...one, notRun: arg }),
  'not-compared': (one, arg) => ({ ...one, notCompared: arg }),
}

const EMPTY_CASE: Omit<EtcdctlTestCase, 'case' | 'cluster'> = {
  argv: [],
  env: {},
  stdin: '',
  before: [],
  leader: null,
  binds: {},
  uses: {},
  during: [],
  exit: 0,
  stdout: '',
  stderr: '',
  notRun: null,
  notCompared: null,
}

/** Parses a session file into its cases, in order. Fails on the first invalid line. */
export function parseEtcdctlTranscript(text: string): Result<readonly EtcdctlTestCase[]> {
  const cases: EtcdctlTestCase[] = []
  let cluster = ''
  let bound: EtcdctlTestCase['binds'] = {}
  for (const [i, line] of text.split('\n').entries()) {
    if (line.trim() === '' || line.startsWith('#')) continue
    const [word, arg] = splitKeyword(line)
    const last = cases.at(-1)
    if (word === 'cluster') cluster = arg
    else if (word === '==') cases.push({ ...EMPTY_CASE, case: arg, cluster })
    else {
      const parser = Object.hasOwn(LINE_PARSERS, word) ? LINE_PARSERS[word] : undefined
      const next =
        last === undefined ? 'a case begins with ==' : (parser?.(last, arg) ?? `what is "${word}"?`)
      if (typeof next === 'string') return err(`line ${i + 1}: ${next}`)
      const uses = Object.entries(bound).filter(([, id]) => next.argv.some((one) => one.includes(id)))
      cases[cases.length - 1] = { ...next, uses: Object.fromEntries(uses) }
      bound = { ...bound, ...next.binds }
    }
  }
  const empty = cases.find(({ argv }) => argv.length === 0)
  if (empty !== undefined) return err(`${empty.case} has no command line`)
  return cases.length === 0 ? err('there is no case') : ok(cases)
}

/**
 * Splits a line into its keyword and value. `> text` is one line of a stream, `>"text"` is exactly that JSON string,
 * and `>"y"*3` repeats it three times.
 */
function splitKeyword(line: string): readonly [string, string] {
  const exact = /^([$<>!])("(?:[^"\\]|\\.)*")(?:\*(\d+))?$/.exec(line)
  if (exact !== null) {
    const [, prefix = '', json = '""', times = '1'] = exact
    return [prefix, String(JSON.parse(json)).repeat(Number(times))]
  }
  const [, word = '', arg = ''] = /^(\S+) ?(.*)$/.exec(line) ?? []
  return [word, /^[<>!]$/.test(word) ? `${arg}\n` : arg]
}

/** Parses a shell-quoted command line such as `ETCDCTL_HEX=true etcdctl get a` into the case's `env` and `argv`. */
function withCommand(one: EtcdctlTestCase, line: string): EtcdctlTestCase | string {
  const tokens = tokenizeLabLine(line)
  if (!tokens.ok) return tokens.error
  const words = tokens.value.map((token) => (token.kind === 'word' ? labWordToLiteral(token.word) : null))
  if (words.includes(null)) return 'a command is plain words: quote | & and $'
  const argv = words.filter((word) => word !== null)
  const tool = argv.findIndex((word) => !/^[A-Z_]+=/.test(word))
  const env = argv.slice(0, Math.max(0, tool)).map((word) => {
    const end = word.indexOf('=')
    return [word.slice(0, end), word.slice(end + 1)] as const
  })
  return { ...one, env: Object.fromEntries(env), argv: argv.slice(Math.max(0, tool)) }
}

/** Formats cases as a session file that `parseEtcdctlTranscript` can read. */
export function formatEtcdctlTranscript(cases: readonly EtcdctlTestCase[]): string {
  let cluster = ''
  return cases
    .map((one) => {
      const head = one.cluster === cluster ? '' : `cluster ${one.cluster}\n\n`
      cluster = one.cluster
      return `${head}${linesOf(one).join('\n')}\n`
    })
    .join('\n')
}

function linesOf(one: EtcdctlTestCase): readonly string[] {
  const env = Object.entries(one.env).map(([name, value]) => `${name}=${quote(value)}`)
  const repeated = (word: string, arg: readonly string[]): readonly string[] =>
    arg.map((text) => `${word} ${text}`)
  const maybe = (word: string, arg: string | null): readonly string[] =>
    arg === null ? [] : [`${word} ${arg}`]
  return [
    `== ${one.case}`,
    ...maybe('not-run', one.notRun),
    ...maybe('not-compared', one.notCompared),
    ...repeated('before', one.before),
    ...maybe('leader', one.leader),
    ...repeated('during', one.during),
    formatPrefixedLine('$', [...env, ...one.argv.map(quote)].join(' '), ''),
    ...formatStream('<', one.stdin),
    ...formatStream('>', one.stdout),
    ...formatStream('!', one.stderr),
    ...(one.exit === 0 ? [] : [`exit ${one.exit}`]),
    ...repeated(
      'binds',
      Object.entries(one.binds).map((pair) => pair.join('=')),
    ),
  ]
}

function formatStream(prefix: string, text: string): readonly string[] {
  const [, same, rest] = /^(.)(\1{999,})$/.exec(text) ?? []
  if (same !== undefined && rest !== undefined) return [`${prefix}${JSON.stringify(same)}*${rest.length + 1}`]
  return (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).map((line) =>
    line.endsWith('\n')
      ? formatPrefixedLine(prefix, line.slice(0, -1), '\n')
      : `${prefix}${JSON.stringify(line)}`,
  )
}

/** Formats a prefixed line, as a JSON string if it has characters that an editor would hide or strip. */
function formatPrefixedLine(prefix: string, line: string, end: string): string {
  const isPlain = !/[^\P{Cc}\t]|[\ufffd\ufeff]|\s$/u.test(line)
  return isPlain ? `${prefix} ${line}`.trimEnd() : `${prefix}${JSON.stringify(line + end)}`
}
