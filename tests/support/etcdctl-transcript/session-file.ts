import { ok, refuse, type Result } from '../../../src/base/result.ts'
import { shellWord } from '../../../src/base/shell-word.ts'
import { plainText, splitWords } from '../../../src/model/script/lab-words.ts'
import type { EtcdctlCase } from './etcdctl-case.ts'

/** A captured session as one text. `tests/fixtures/etcdctl/README.md` explains its lines. */

/** What a line adds to its case, by the line's first word; a text says what is wrong with it. */
type Reader = (one: EtcdctlCase, told: string) => EtcdctlCase | string
const READERS: Readonly<Record<string, Reader>> = {
  $: withCommand,
  '<': (one, told) => ({ ...one, stdin: one.stdin + told }),
  '>': (one, told) => ({ ...one, stdout: one.stdout + told }),
  '!': (one, told) => ({ ...one, stderr: one.stderr + told }),
  before: (one, told) => ({ ...one, before: [...one.before, told] }),
  during: (one, told) => ({ ...one, during: [...one.during, told] }),
  leader: (one, told) => ({ ...one, leader: told }),
  binds(one, told) {
    const [, name, id] = /^(\w+)=([0-9a-f]+)$/.exec(told) ?? []
    if (name === undefined || id === undefined) return 'binds takes a name, = and an id in hex'
    return { ...one, binds: { ...one.binds, [name]: id } }
  },
  exit(one, told) {
    if (told === 'interrupted') return { ...one, exit: told }
    return /^\d+$/.test(told) ? { ...one, exit: Number(told) } : 'exit takes a number, or interrupted'
  },
  'not-run': (one, told) => ({ ...one, notRun: told }),
  'not-compared': (one, told) => ({ ...one, notCompared: told }),
}

const NOTHING: Omit<EtcdctlCase, 'case' | 'cluster'> = {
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

/** The cases in their order; refuses the first line that cannot be read. */
export function parseSession(text: string): Result<readonly EtcdctlCase[]> {
  const cases: EtcdctlCase[] = []
  let cluster = ''
  let bound: EtcdctlCase['binds'] = {}
  for (const [i, line] of text.split('\n').entries()) {
    if (line.trim() === '' || line.startsWith('#')) continue
    const [word, told] = wordOf(line)
    const last = cases.at(-1)
    if (word === 'cluster') cluster = told
    else if (word === '==') cases.push({ ...NOTHING, case: told, cluster })
    else {
      const reader = Object.hasOwn(READERS, word) ? READERS[word] : undefined
      const next =
        last === undefined ? 'a case begins with ==' : (reader?.(last, told) ?? `what is "${word}"?`)
      if (typeof next === 'string') return refuse(`line ${i + 1}: ${next}`)
      const uses = Object.entries(bound).filter(([, id]) => next.argv.some((one) => one.includes(id)))
      cases[cases.length - 1] = { ...next, uses: Object.fromEntries(uses) }
      bound = { ...bound, ...next.binds }
    }
  }
  const empty = cases.find(({ argv }) => argv.length === 0)
  if (empty !== undefined) return refuse(`${empty.case} has no command line`)
  return cases.length === 0 ? refuse('there is no case') : ok(cases)
}

/** `> text` is a line of a stream. `>"text\n"` is exactly this text, and `>"y"*3` three times. */
function wordOf(line: string): readonly [string, string] {
  const exact = /^([$<>!])("(?:[^"\\]|\\.)*")(?:\*(\d+))?$/.exec(line)
  if (exact !== null) {
    const [, sign = '', json = '""', times = '1'] = exact
    return [sign, String(JSON.parse(json)).repeat(Number(times))]
  }
  const [, word = '', told = ''] = /^(\S+) ?(.*)$/.exec(line) ?? []
  return [word, /^[<>!]$/.test(word) ? `${told}\n` : told]
}

/** `ETCDCTL_HEX=true etcdctl get a`, quoted as for a shell. */
function withCommand(one: EtcdctlCase, line: string): EtcdctlCase | string {
  const tokens = splitWords(line)
  if (!tokens.ok) return tokens.error
  const words = tokens.value.map((token) => (token.kind === 'word' ? plainText(token.word) : null))
  if (words.includes(null)) return 'a command is plain words: quote | & and $'
  const argv = words.filter((word) => word !== null)
  const tool = argv.findIndex((word) => !/^[A-Z_]+=/.test(word))
  const env = argv.slice(0, Math.max(0, tool)).map((word) => {
    const end = word.indexOf('=')
    return [word.slice(0, end), word.slice(end + 1)] as const
  })
  return { ...one, env: Object.fromEntries(env), argv: argv.slice(Math.max(0, tool)) }
}

/** The same cases as a text that `parseSession` reads. */
export function printSession(cases: readonly EtcdctlCase[]): string {
  let cluster = ''
  return cases
    .map((one) => {
      const head = one.cluster === cluster ? '' : `cluster ${one.cluster}\n\n`
      cluster = one.cluster
      return `${head}${linesOf(one).join('\n')}\n`
    })
    .join('\n')
}

function linesOf(one: EtcdctlCase): readonly string[] {
  const env = Object.entries(one.env).map(([name, value]) => `${name}=${shellWord(value)}`)
  const many = (word: string, told: readonly string[]): readonly string[] =>
    told.map((text) => `${word} ${text}`)
  const maybe = (word: string, told: string | null): readonly string[] =>
    told === null ? [] : [`${word} ${told}`]
  return [
    `== ${one.case}`,
    ...maybe('not-run', one.notRun),
    ...maybe('not-compared', one.notCompared),
    ...many('before', one.before),
    ...maybe('leader', one.leader),
    ...many('during', one.during),
    signed('$', [...env, ...one.argv.map(shellWord)].join(' '), ''),
    ...streamed('<', one.stdin),
    ...streamed('>', one.stdout),
    ...streamed('!', one.stderr),
    ...(one.exit === 0 ? [] : [`exit ${one.exit}`]),
    ...many(
      'binds',
      Object.entries(one.binds).map((pair) => pair.join('=')),
    ),
  ]
}

function streamed(sign: string, text: string): readonly string[] {
  const [, same, rest] = /^(.)(\1{999,})$/.exec(text) ?? []
  if (same !== undefined && rest !== undefined) return [`${sign}${JSON.stringify(same)}*${rest.length + 1}`]
  return (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).map((line) =>
    line.endsWith('\n') ? signed(sign, line.slice(0, -1), '\n') : `${sign}${JSON.stringify(line)}`,
  )
}

/** What an editor would not show, or take away, is written out. */
function signed(sign: string, line: string, end: string): string {
  const isPlain = !/[^\P{Cc}\t]|[\ufffd\ufeff]|\s$/u.test(line)
  return isPlain ? `${sign} ${line}`.trimEnd() : `${sign}${JSON.stringify(line + end)}`
}
