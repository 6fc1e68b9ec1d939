import type { EtcdctlTestCase } from './etcdctl-case.ts'

/** The IDs created during a session, in hex, keyed by the names that its cases bind. */
export type EtcdctlTranscriptIds = Readonly<Record<string, string>>

/**
 * The part of a command's output that is comparable between two runs of a session, as defined in the fixtures' README.
 */
export interface NormalizedEtcdctlOutput {
  readonly exit: string
  readonly stdout: string
  readonly stderr: string
}

/** Matches log noise from the client library, from etcdutl and from a missing terminal. */
const LOG_LINE = /^(?:\{"level"|WARNING: |stty: |\d{4}-\d\d-\d\dT\S+\t(?:info|warn)\t)/

/** Masks the volatile parts of a command's output. Each run is normalized with its own IDs. */
export function normalizeEtcdctlOutput(
  one: EtcdctlTestCase,
  output: { readonly stdout: string; readonly stderr: string; readonly exit: number | 'interrupted' },
  ids: EtcdctlTranscriptIds,
): NormalizedEtcdctlOutput {
  const stderr = output.stderr
    .split('\n')
    .filter((line) => !LOG_LINE.test(line))
    .join('\n')
  const parts = splitTables(nameIds(output.stdout, ids)).map((part) =>
    typeof part === 'string' ? normalizeText(one, part) : JSON.stringify(normalizeTable(part)),
  )
  return {
    exit: String(one.exit === 'interrupted' ? 'interrupted' : output.exit),
    stdout: parts.join('\n'),
    stderr: normalizeText(one, nameIds(stderr, ids)),
  }
}

/** Extracts the IDs that a command has just created, and assigns them to the case's names in order. */
export function extractCreatedIds(one: EtcdctlTestCase, stdout: string): EtcdctlTranscriptIds {
  const { argv, binds } = one
  const found = argv.includes('grant')
    ? [...hexes(stdout, /^lease ([0-9a-f]+) granted/gm), ...decimals(stdout, /"ID"\s?:\s?(\d+)/g)]
    : [...hexes(stdout, /^Member\s+([0-9a-f]+) added/gm), ...decimals(stdout, /"member":\{"ID":(\d+)/g)]
  return Object.fromEntries(Object.keys(binds).map((name, i) => [name, found[i] ?? '']))
}

/** Returns a case's command line with the recorded IDs replaced by those of this run. */
export function argvWithSimulatedIds(
  { argv, uses }: EtcdctlTestCase,
  ids: EtcdctlTranscriptIds,
): readonly string[] {
  return argv.map((word) =>
    Object.entries(uses).reduce((text, [name, old]) => text.replaceAll(old, ids[name] ?? old), word),
  )
}

function hexes(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, hex = '']) => hex.replace(/^0+(?=.)/, ''))
}

function decimals(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, decimal = '0']) => BigInt(decimal).toString(16))
}

function nameIds(text: string, ids: EtcdctlTranscriptIds): string {
  let out = text
  for (const [name, hex] of Object.entries(ids).sort(([, a], [, b]) => b.length - a.length)) {
    if (hex === '') continue
    out = out.replace(new RegExp(`(?<![0-9a-f])0*${hex}(?![0-9a-f])`, 'g'), `<${name}>`)
    out = out.replace(new RegExp(`(?<!\\d)${BigInt(`0x${hex}`)}(?!\\d)`, 'g'), `<${name}>`)
  }
  return out
}

type Cells = readonly (readonly string[])[]

/** Splits output into alternating text and table cells. The tables' border style is recorded as part of the text. */
function splitTables(text: string): readonly (string | Cells)[] {
  const out: (string | Cells)[] = []
  let buffer: string[] = text.includes('┌') ? ['drawn with box characters'] : []
  const lines = text.split('\n').map((line) => (/^[┌├└│]/.test(line) ? toAsciiBorders(line) : line))
  for (let i = 0; i < lines.length;) {
    if (!/^\+(-+\+)+$/.test(lines[i] ?? '')) {
      buffer.push(lines[i++] ?? '')
      continue
    }
    out.push(buffer.join('\n'))
    buffer = []
    const raw: string[] = []
    while (/^[+|]/.test(lines[i] ?? '')) raw.push(lines[i++] ?? '')
    out.push(
      raw.filter((line) => line.startsWith('|')).map((line) => line.replace(/^\||\|$/g, '').split('|')),
    )
  }
  return [...out, buffer.join('\n')]
}

function toAsciiBorders(line: string): string {
  return line
    .replace(/[┌┬┐├┼┤└┴┘]/g, '+')
    .replaceAll('─', '-')
    .replaceAll('│', '|')
}

const VOLATILE_COLUMNS = [
  'DB SIZE',
  'IN USE',
  'PERCENTAGE NOT IN USE',
  'IS LEADER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'HASH',
  'TOOK',
  'TOTAL SIZE',
]

function normalizeTable([head = [], ...body]: Cells): unknown {
  const columns = head.map((cell) => cell.trim())
  const rows = body.map((row) =>
    row.map((cell, i) => {
      const text = cell.trim()
      if (text !== '' && VOLATILE_COLUMNS.includes(columns[i] ?? '')) return `<${columns[i] ?? ''}>`
      return text.replace(/memberID:\d+/, 'memberID:<member>')
    }),
  )
  const isSorted = columns.includes('HEALTH') || columns.includes('PEER ADDRS')
  return { columns, rows: isSorted ? rows.map((row) => JSON.stringify(row)).sort() : rows }
}

const VOLATILE_FIELDS = [
  'RaftTerm',
  'RaftIndex',
  'RaftAppliedIndex',
  'Leader',
  'DBSize',
  'DBSizeInUse',
  'Hash',
  'Took',
  'TTL',
]

function normalizeText(one: EtcdctlTestCase, text: string): string {
  const { argv } = one
  const has = (...words: string[]): boolean => words.every((word) => argv.includes(word))
  const endpoints = argv.find((word) => word.startsWith('--endpoints=')) ?? ''
  const hasManyEndpoints = endpoints.includes(',') || argv.includes('--cluster')
  let lines = text.split('\n').map((line) => normalizeLine(one, line, hasManyEndpoints))
  if (has('alarm')) lines = [...new Set(lines)]
  if (has('member', 'list') || has('lease', 'list')) lines = lines.toSorted()
  if (has('timetolive')) {
    const isKey = (line: string): boolean => line.startsWith('"Key" : ')
    lines = [...lines.filter((line) => !isKey(line)), ...lines.filter(isKey).sort()]
  }
  if (has('health')) {
    const isVerdict = (line: string): boolean => / (un)?healthy:/.test(line)
    lines = [...lines.filter(isVerdict).sort(), ...lines.filter((line) => !isVerdict(line))]
    // With `-w fields`, each endpoint is a paragraph.
    if (lines[0]?.startsWith('"Endpoint" : ')) return lines.join('\n').split('\n\n').sort().join('\n\n')
  }
  return lines.join('\n')
}

function normalizeLine({ argv }: EtcdctlTestCase, source: string, hasManyEndpoints: boolean): string {
  const json = /^[{[]/.test(source) ? normalizeJson(source, hasManyEndpoints) : null
  if (json !== null) return json
  const field = /^"(\w+)" : /.exec(source)?.[1]
  if (
    field !== undefined &&
    (VOLATILE_FIELDS.includes(field) || (hasManyEndpoints && field === 'MemberID'))
  ) {
    return `"${field}" : <${field}>`
  }
  let line = source
    .replace(/^Member +</, 'Member <')
    .replace(/took( =)? [0-9.]+[a-zµ]+/, 'took$1 <took>')
    .replace('rpc error: code = Unknown desc = context deadline exceeded', 'context deadline exceeded')
    .replace(/remaining\(-?\d+s\)/, 'remaining(<n>)')
    .replace(
      /attached keys\(\[(.*)\]\)/,
      (_, keys: string) => `attached keys([${sortedList(keys, /\s+/, ' ')}])`,
    )
    .replace(/^Leadership transferred from \w+ to /, 'Leadership transferred from <leader> to ')
    .replace(
      /^(ETCD_INITIAL_CLUSTER=")(.*)"$/,
      (_, head: string, urls: string) => `${head}${sortedList(urls, ',', ',')}"`,
    )
    .replace(/sha256 \[[\d ]+\], got \[[\d ]+\]/, 'sha256 [<hash>], got [<hash>]')
  if (argv.includes('endpoint') && argv.includes('status') && !argv.includes('-w'))
    line = maskStatusLine(line)
  if (argv.includes('hashkv')) line = line.replace(/^(\S+:\d+, )?\d+(?=, |$)/, '$1<hash>')
  if (argv.includes('snapshot') && argv.includes('status')) {
    line = line.replace(/^[0-9a-f]+, (\d+), (\d+), \d+ \w+/, '<hash>, $1, $2, <size>')
  }
  if (argv.includes('alarm') && line.startsWith('memberID:')) {
    line = line.replace(/memberID:\d+/, 'memberID:<member>')
  }
  return line
}

/**
 * Masks the volatile columns of an `endpoint status` line. From 3.6 on, it also has the storage version, the size in
 * use, the unused percentage and the quota.
 */
function maskStatusLine(line: string): string {
  return line
    .replace(/^(\S+, [\w<>]+, [\d.]+, [\d.]*), \S+ \S+, \S+ \S+, \d+%, /, '$1, <size>, ')
    .replace(/^(\S+, [\w<>]+, [\d.]+), \d\S* \w+, /, '$1, <size>, ')
    .replace(
      /, (?:true|false), (true|false), \d+, \d+, \d+, /,
      ', <leader>, $1, <term>, <index>, <applied>, ',
    )
}

function sortedList(text: string, split: string | RegExp, join: string): string {
  return text
    .split(split)
    .filter((part) => part !== '')
    .sort()
    .join(join)
}

const VOLATILE_KEYS = [
  'raft_term',
  'raftTerm',
  'raftIndex',
  'raftAppliedIndex',
  'leader',
  'dbSize',
  'dbSizeInUse',
  'hash',
  'totalSize',
  'took',
  'ttl',
  'lease_id_decimal',
]

/**
 * Returns a JSON line with its volatile values masked, or null if it is not JSON. Numbers stay strings so that large
 * ones keep their precision, and whitespace is kept so that output that is not in Go's compact form differs.
 */
function normalizeJson(line: string, hasManyEndpoints: boolean): string | null {
  const quotedIds = line.replace(/(?<=[:[,])(<\w+>)/g, '"$1"')
  let json: unknown
  try {
    json = JSON.parse(quotedIds.replace(/(?<=[:[,])(-?\d+)(?=[,}\]])/g, '"#$1"'))
  } catch {
    return null
  }
  const blanks = quotedIds.replace(/"(?:[^"\\]|\\.)*"/g, '').replace(/[^\s]/g, '')
  return `${JSON.stringify(masked(json, hasManyEndpoints))}${blanks}`
}

function masked(value: unknown, hasManyEndpoints: boolean): unknown {
  if (Array.isArray(value)) {
    const items = value.map((item) => masked(item, hasManyEndpoints))
    const isHealth =
      items.length > 0 && items.every((item) => typeof item === 'object' && item !== null && 'took' in item)
    return isHealth ? items.sort(by('endpoint')) : items
  }
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [key, maskedField(key, inner, hasManyEndpoints)]),
  )
}

function maskedField(key: string, value: unknown, hasManyEndpoints: boolean): unknown {
  if (VOLATILE_KEYS.includes(key)) return `<${key}>`
  if (key === 'member_id' && hasManyEndpoints) return '<member_id>'
  if (!Array.isArray(value)) return masked(value, hasManyEndpoints)
  switch (key) {
    case 'alarms':
      return [...new Set(value.map((one) => (one as { alarm?: string }).alarm ?? '0'))].sort()
    // Alarms come in Go map order, and which members have raised one by then is a matter of timing.
    case 'errors':
      return [...new Set(value.map((one) => String(one).replace(/memberID:\d+/, 'memberID:<member>')))].sort()
    case 'keys':
      return value.map(String).sort()
    case 'leases':
      return value.map((one) => JSON.stringify(one)).sort()
    case 'members':
      return value.map((one) => masked(one, hasManyEndpoints)).sort(by('peerURLs'))
    default:
      return masked(value, hasManyEndpoints)
  }
}

function by(key: string): (a: unknown, b: unknown) => number {
  const text = (value: unknown): string => JSON.stringify((value as Record<string, unknown>)[key] ?? '')
  return (a, b) => (text(a) < text(b) ? -1 : text(a) > text(b) ? 1 : 0)
}
