import type { LogWrapper } from './log-report.ts'

/** One entry that etcd logged, without its wrapper. */
export interface LogEntry {
  /** The message, followed by the `error` field if there is one. It never includes the other fields. */
  readonly message: string
  /** The JSON text that holds the entry's fields. Empty in the text format of 3.4 and older. */
  readonly fields: string
  /** `other` stands for warnings and below. Null if the format has no levels. */
  readonly level: 'fatal' | 'error' | 'other' | null
  /** The wrapper's text before the entry. */
  readonly prefix: string
  /** False if only a known message can show that etcd wrote the entry. */
  readonly isEtcd: boolean
}

/** Matches the start of an entry in zap's JSON format or in the text format of 3.4 and older. */
const ENTRY_START =
  /\{\\*"level\\*": ?\\*"|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ [CEWNID] \| |raft\d{4}\/\d\d\/\d\d /g

/** Returns the offset of each entry in a line. There are several if line breaks were lost. */
export function findEntryStarts(line: string): readonly number[] {
  const starts: number[] = []
  for (let match = ENTRY_START.exec(line); match !== null; match = ENTRY_START.exec(line))
    starts.push(match.index)
  return starts
}

const CAPNSLOG =
  /(?:^|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ (?:\[\w+\.go:\d+\] )?)([CEWNID]) \| (?:([\w/]+): )?/
const RAFT_LOG = /(?:raft ?)?\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d (?:INFO|WARN|ERROR): /
const ZAP_CONSOLE = /\d{4}-\d\d-\d\dT\S+\s+(debug|info|warn|error|panic|fatal)\s+(?:\S+\s+)?(\S+\.go:\d+)\s+/i
const SYSLOG = /(?:^|\s)etcd[23]?(?:\[\d+\])?: /
const UNFORMATTED =
  /\bpanic: |\bfatal error: |raft\.node: |\b[\da-f]{12,16} (?=became |is starting a new election|\[(?:log)?term: |stepped down|received Msg)/
/** Matches the start of a message by or about an etcd server, for lines without etcd's own header. */
const SERVER_MESSAGE =
  /slow fdatasync|sync duration of \d|(?:leader )?failed to send out heartbeat on time|apply request took too long|rejected connection (?:from|on) |health check for peer |prober (?:detected|found) |received signal; shutting down|request (?:sent was ignored|cluster ID mismatch)|failed to allocate space when|write \S{1,200}\/member\/wal\/|etcd\.service: [Mm]ain process exited|Killed process \d+ \(etcd\)|(?<=\b(?:etcdmain|rafthttp): )\w/
/** Matches a shutdown message under the name of a program or container that is not etcd. */
const FOREIGN_SIGNAL = /^(?!.*etcd).*[:|] received signal/
const GO_CRASH = /^(?:panic|fatal error): /
const ETCD_PACKAGE =
  /^(?:[\w.@/-]*\/)?(?:etcdserver|etcdmain|embed|raft|rafthttp|wal|mvcc|backend|membership|snap|v3rpc|v3compactor|osutil|traceutil|fileutil|etcdhttp|lease|bbolt)\b/

const STRING = String.raw`": ?"((?:[^"\\]|\\.)*)`
const FIELD_PATTERNS = new Map<string, RegExp>()

/** Returns the value of a string field, even if the JSON is cut off. Escapes are left as they are. */
export function readField(fields: string, name: string): string | null {
  let pattern = FIELD_PATTERNS.get(name)
  if (pattern === undefined) FIELD_PATTERNS.set(name, (pattern = new RegExp(`"${name}${STRING}`)))
  return pattern.exec(fields)?.[1] ?? null
}

/** Removes the escaping that a log collector added to a JSON entry, however many times it did so. */
export function unescapeEntry(text: string): string {
  if (!text.includes('level\\') && !text.includes('""msg')) return text
  let plain = text.includes('""msg""') ? text.replaceAll('""', '"') : text
  for (let depth = 0; depth < 4 && /\\"level\\+":/.test(plain); depth++)
    plain = plain.replace(/\\(["\\])/g, '$1')
  return plain
}

/** Finds etcd's entry in a line. Returns null if there is none, or if an etcd client wrote it about anything but a timeout. */
export function parseLogEntry(line: string): LogEntry | null {
  if (line.includes('"msg":')) {
    const start = Math.max(0, line.lastIndexOf('{"level":'))
    const fields = line.slice(start)
    const message = readField(fields, 'msg')
    if (message === null) return null
    const level = readField(fields, 'level')
    return zapEntry(message, fields, level, readField(fields, 'caller'), line.slice(0, start))
  }
  const capnslog = CAPNSLOG.exec(line)
  if (capnslog !== null)
    return textEntry(line, capnslog, parseLevel(capnslog[1] ?? null), ETCD_PACKAGE.test(capnslog[2] ?? ''))
  const raft = RAFT_LOG.exec(line)
  if (raft !== null) return textEntry(line, raft, 'other', raft[0].startsWith('raft'))
  const zap = ZAP_CONSOLE.exec(line)
  if (zap !== null) {
    const rest = line.slice(zap.index + zap[0].length)
    const brace = rest.search(/\s\{"/)
    const [message, fields] = brace < 0 ? [rest, ''] : [rest.slice(0, brace), rest.slice(brace)]
    return zapEntry(
      message.trim(),
      fields,
      zap[1]?.toLowerCase() ?? null,
      zap[2] ?? null,
      line.slice(0, zap.index),
    )
  }
  const syslog = SYSLOG.exec(line)
  if (syslog !== null) {
    const entry = textEntry(line, syslog, null, true)
    const level = GO_CRASH.test(entry.message) ? 'fatal' : null
    return { ...entry, level, prefix: line.slice(0, syslog.index + syslog[0].length) }
  }
  const known = line.search(SERVER_MESSAGE)
  const start = known < 0 ? line.search(UNFORMATTED) : known
  if (start < 0) return null
  const message = line.slice(start)
  return {
    message,
    fields: '',
    level: GO_CRASH.test(message) ? 'fatal' : null,
    prefix: line.slice(0, start),
    isEtcd: known >= 0 && !FOREIGN_SIGNAL.test(line),
  }
}

function parseLevel(name: string | null): LogEntry['level'] {
  if (name === null) return null
  return ['C', 'fatal', 'panic'].includes(name) ? 'fatal' : ['E', 'error'].includes(name) ? 'error' : 'other'
}

function textEntry(
  line: string,
  header: RegExpExecArray,
  level: LogEntry['level'],
  isEtcd: boolean,
): LogEntry {
  const message = line
    .slice(header.index + header[0].length)
    .replace(/\\n",.*/, '')
    .trim()
  return { message, fields: '', level, prefix: line.slice(0, header.index), isEtcd }
}

function zapEntry(
  text: string,
  fields: string,
  level: string | null,
  caller: string | null,
  prefix: string,
): LogEntry | null {
  const error = readField(fields, 'error')
  if (text.startsWith('retrying of unary invoker') && error?.includes('DeadlineExceeded') !== true)
    return null
  return {
    message: error === null ? text : `${text}: ${error}`,
    fields,
    level: parseLevel(level),
    prefix,
    isEtcd: ETCD_PACKAGE.test(caller ?? '') || fields.includes('"local-member-id"'),
  }
}

/** Each pattern matches a wrapper's prefix, and captures the host, container or pod if the prefix names one. */
const WRAPPERS: readonly (readonly [LogWrapper, RegExp])[] = [
  ['k3s', /(\S+) k3s(?:\[\d+\])?: /],
  ['rke2', /(\S+) rke2(?:\[\d+\])?: /],
  ['journald', /(\S+) (?:[\w.-]+\[\d+\]|etcd): /],
  ['cri', / std(?:err|out) [FP] /],
  ['docker', /^\{"log":/],
  ['compose', /^([\w.-]+)\s+\| /],
  ['kubernetes', /^\[(pod\/\S+)\] |^([a-z][\w.-]*) [a-z][\w-]* $|^\d{4}-\S+Z $/],
]

/** Identifies the wrapper from an entry's prefix. `origin` tells apart the members whose lines it interleaves. */
export function parseWrapper(prefix: string): { readonly wrapper: LogWrapper; readonly origin: string } {
  if (prefix !== '')
    for (const [wrapper, pattern] of WRAPPERS) {
      const match = pattern.exec(prefix.slice(0, 200))
      if (match !== null) return { wrapper, origin: match[1] ?? match[2] ?? '' }
    }
  return { wrapper: 'plain', origin: '' }
}

/** The year given to journalctl timestamps when no line has a full date. It is a leap year. */
export const UNKNOWN_YEAR = 2000

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec'
const DATE_TIME =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d(?:\.\d{1,3})?)\d*(?:(Z)| ?([+-])(\d\d):?(\d\d)\b)?/

/** Parses the first timestamp in a text into ms since the epoch. A journalctl timestamp is placed in `year`. */
export function parseTimestamp(
  text: string,
  year: number,
): { readonly at: number; readonly hasZone: boolean } | null {
  const full = DATE_TIME.exec(text)
  if (full !== null) {
    const n = (i: number): number => Number(full[i] ?? 0)
    const offset = (full[8] === '-' ? -1 : 1) * (n(9) * 60 + n(10))
    const at = Date.UTC(n(1), n(2) - 1, n(3), n(4), n(5) - offset) + Math.round(n(6) * 1000)
    return { at, hasZone: (full[7] ?? full[8]) !== undefined }
  }
  const [, name = '?', ...numbers] = /([A-Z][a-z]{2}) +(\d\d?) (\d\d):(\d\d):(\d\d)/.exec(text) ?? []
  const month = MONTHS.indexOf(name) / 3
  return month < 0 ? null : { at: Date.UTC(year, month, ...numbers.map(Number)), hasZone: false }
}

const UNIT_MS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1 }
const YEAR_MS = 365 * 24 * 3_600_000

/** Parses a Go duration such as `1m2.5s` into ms, up to a year. Units below a millisecond count as zero. */
export function parseGoDuration(text: string): number {
  const ms = [...text.slice(0, 32).matchAll(/([\d.]+)(ms|h|m|s)/g)].reduce(
    (sum, [, n, unit = '']) => sum + (Number(n) || 0) * (UNIT_MS[unit] ?? 0),
    0,
  )
  return Math.min(ms, YEAR_MS)
}
