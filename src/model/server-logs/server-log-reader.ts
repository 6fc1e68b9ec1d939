import { diagnoseLog } from './diagnose-log.ts'
import {
  findEntryStarts,
  type LogEntry,
  parseLogEntry,
  parseTimestamp,
  parseWrapper,
  readField,
  unescapeEntry,
  UNKNOWN_YEAR,
} from './log-entry.ts'
import {
  detach,
  type LogEvent,
  type LogEventKind,
  type LogMessage,
  readMemberId,
  recognizeMessage,
} from './log-event.ts'
import { buildMarks, buildTerms, LogHistory, type MemberLog, type TermSighting } from './log-history.ts'
import type { LogWrapper, ServerLogReport } from './log-report.ts'

/** Longer lines are split at the start of an entry, or else in the middle. */
const MAX_LINE_LENGTH = 65_536
/** Characters of one entry that are parsed. */
const MAX_ENTRY_LENGTH = 8192
const MAX_TEXT_LENGTH = 300
/** Beyond this many events of one kind, the first quarter and the newest are kept. */
const MAX_EVENTS_PER_KIND = 1000
const MAX_TERMS = 5000
const MAX_MEMBERS = 64
const MAX_STREAMS = 1000
/** Repeats of a message that are at most this far apart form one event. */
const BURST_GAP_MS = 20_000
/** The messages of one election round fall within this time. */
const ROUND_MS = 400

/** Changes of state. They are never merged, and they end every burst of their member. */
const STATE_CHANGES: ReadonlySet<LogEventKind> = new Set(['leader', 'boot', 'start', 'stop', 'defrag-end'])
const NEVER_MERGED: ReadonlySet<LogEventKind> = new Set([
  ...STATE_CHANGES,
  'closed',
  'transfer',
  'lost-leader',
  'peer-up',
  'peer-down',
  'late-heartbeat',
])
/** Messages that other programs print too. */
const GENERIC: ReadonlySet<LogEventKind> = new Set([
  'fatal',
  'trouble',
  'disk-full',
  'certificate',
  'peer-certificate',
  'timeout',
  'stop',
])

/** Consecutive lines of one file and origin. Lines without a member ID belong to the member that the others name. */
interface Stream {
  member: string | null
  /** Whether the lines of several members are interleaved, so that a line without an ID could be from any of them. */
  isMixed: boolean
  last: number
  /** The term at which the member last started an election, and when. */
  election: { readonly term: number; readonly at: number } | null
  readonly bursts: Map<string, LogEvent>
}

/**
 * Reads etcd server logs in any wrapper and diagnoses them. Memory is bounded whatever the size of the input, and the
 * result does not depend on how the input is divided into chunks.
 */
export class ServerLogReader {
  private file = ''
  private line = 1
  private pending = ''
  /** The year of journalctl timestamps, or null until the head of the file has been searched for one. */
  private year: number | null = null
  /** A JSON entry without its closing brace, which may continue on the next line. */
  private open: { text: string; readonly line: number } | null = null
  private readonly streams = new Map<string, Stream>()
  private readonly events = new Map<LogEventKind, { readonly event: LogEvent; readonly stream: Stream }[]>()
  private readonly members = new Map<string, MemberLog>()
  private readonly terms = new Map<number, TermSighting>()
  private wrapper: LogWrapper = 'plain'
  private minor = 0
  private readonly versions = new Set<string>()
  private lines = 0
  private from = Infinity
  private to = 0
  private hasTimeZone = false

  /** Ends the current file. Evidence from the following text carries this name. */
  beginFile(name: string): void {
    this.endFile()
    this.file = name
  }

  /** Reads the next chunk of the current file. */
  push(text: string): void {
    this.pending += text
    if (this.year !== null || this.pending.length >= MAX_LINE_LENGTH) this.drain()
  }

  /** Returns the report, or null if etcd wrote none of the lines. */
  finish(): ServerLogReport | null {
    this.endFile()
    if (this.lines === 0) return null
    const events = [...this.events.values()].flat().map(({ event, stream }) => {
      event.member ??= stream.isMixed ? null : stream.member
      return event
    })
    const history = new LogHistory(
      events.toSorted((a, b) => a.at - b.at || a.line - b.line),
      this.members,
    )
    return {
      ...diagnoseLog(history, this.minor),
      members: [...this.members.values()].map(({ id, name, last }) => ({ id, name, hasLog: last !== null })),
      terms: buildTerms(history, [...this.terms.values()]),
      marks: buildMarks(history),
      from: this.to === 0 ? null : this.from,
      to: this.to || null,
      hasTimeZone: this.hasTimeZone,
      wrapper: this.wrapper,
      release: this.minor === 0 ? null : `3.${this.minor}`,
      versions: [...this.versions],
      lines: this.lines,
    }
  }

  private endFile(): void {
    this.pending += '\n'
    this.drain()
    this.closeEntry()
    this.streams.clear()
    this.line = 1
    this.year = null
  }

  private drain(): void {
    const text = this.pending
    this.year ??= Number(
      /(20\d\d)[-/]\d\d[-/]\d\d[T ]/.exec(text.slice(0, MAX_LINE_LENGTH))?.[1] ?? UNKNOWN_YEAR,
    )
    let start = 0
    for (;;) {
      const part = text.slice(start, start + MAX_LINE_LENGTH)
      const newline = part.indexOf('\n')
      if (newline < 0 && part.length < MAX_LINE_LENGTH) break
      const end = newline >= 0 ? newline : findEntryStarts(part).at(-1) || part.length
      if (end > 0) this.readLine(part.slice(0, end))
      start += end
      if (newline >= 0) {
        start++
        this.line++
      }
    }
    this.pending = text.slice(start)
  }

  /** Removes colors and frames, joins wrapped entries and splits glued ones. */
  private readLine(raw: string): void {
    let line = raw.includes('\u001B')
      ? raw
          .split('\u001B')
          .map((part) => part.replace(/^\[[\d;]*m/, ''))
          .join('')
      : raw
    if (line.startsWith('│')) {
      line = line.trimEnd().replace(/^│ ?| ?│$/g, '')
      if (this.wrapper === 'plain') this.wrapper = 'kubernetes'
    }
    const starts = findEntryStarts(line)
    if (this.open !== null && starts.length === 0) {
      const rest = line.replace(/^\S+ std(?:err|out) [FP] |\r$/g, '')
      if (
        this.open.text.length < MAX_ENTRY_LENGTH &&
        !/^(?:\w{3} +\d+ \d\d:|\d{4}-\d\d-\d\d|panic: )/.test(rest)
      ) {
        this.open.text += rest
        if (rest.trimEnd().endsWith('}')) this.closeEntry()
        return
      }
    }
    this.closeEntry()
    const prefix = starts.length > 1 ? line.slice(0, Math.min(starts[0] ?? 0, 200)) : ''
    for (let i = 0; i < starts.length - 1; i++)
      this.readEntry(prefix + line.slice(starts[i], starts[i + 1]), this.line)
    const text = starts.length > 1 ? prefix + line.slice(starts.at(-1)) : line
    if (line[starts.at(-1) ?? -1] === '{' && !text.trimEnd().endsWith('}'))
      this.open = { text: text.replace(/\r$/, ''), line: this.line }
    else this.readEntry(text, this.line)
  }

  private closeEntry(): void {
    if (this.open !== null) this.readEntry(this.open.text, this.open.line)
    this.open = null
  }

  private readEntry(raw: string, line: number): void {
    const text = unescapeEntry(raw.slice(0, MAX_ENTRY_LENGTH))
    const entry = parseLogEntry(text)
    if (entry === null) return
    const message = recognizeMessage(entry)
    if (!entry.isEtcd && message === null) return
    const { wrapper, origin } = parseWrapper(entry.prefix)
    // A Go crash has no header. It is etcd's if it follows etcd's lines, except in a journal, which all programs share.
    const isOwnCrash =
      entry.level === 'fatal' && entry.fields === '' && wrapper !== 'journald' && this.streams.has(origin)
    if (!entry.isEtcd && message !== null && GENERIC.has(message.kind) && !isOwnCrash) return
    if (message?.kind !== 'client-timeout') this.lines++
    if (this.wrapper === 'plain') this.wrapper = wrapper
    const time = this.readTime(entry, text)
    const stream = this.streamOf(origin, time)
    const at = (stream.last = time ?? stream.last)

    const self = this.addMember(
      message?.self ?? readMemberId(entry.fields, /"local-member-id": ?"([\da-f]{1,16})"/),
    )
    if (self !== null) {
      if (stream.member !== null && stream.member !== self.id) stream.isMixed = true
      stream.member = self.id
    }
    const writer = self ?? (stream.isMixed ? null : this.addMember(stream.member))
    if (writer !== null) {
      writer.last = Math.max(at, writer.last ?? 0)
      const name = message?.kind === 'ready' ? /\{Name:([!-~]{1,63}) /.exec(text)?.[1] : undefined
      if (name !== undefined) writer.name = detach(name)
    }
    const version =
      /(?:"(?:etcd|local-server|local-member-server)-version": ?"|etcd Version: |\[version: |initial cluster version to )(3\.(\d\d?)(\.\d{1,3})?)/.exec(
        text,
      )
    this.minor = Math.max(this.minor, Number(version?.[2] ?? 0))
    if (version?.[3] !== undefined && this.versions.size < MAX_MEMBERS)
      this.versions.add(detach(version[1] ?? ''))
    if (message === null || message.kind === 'routine') return

    const peer = this.addMember(message.peer)?.id ?? null
    this.trackTerm(message, peer, stream, at)
    const { kind, term, base, took } = message
    const subject = kind === 'campaign' ? null : peer
    const key = `${kind} ${self?.id} ${subject}`
    const burst = stream.bursts.get(key)
    if (burst !== undefined && at - burst.until <= BURST_GAP_MS) return extendBurst(burst, message, at)
    const event: LogEvent = {
      kind,
      member: self?.id ?? null,
      peer: subject,
      at,
      until: at,
      count: 1,
      term,
      base,
      took,
      version: version?.[1] ?? null,
      file: this.file,
      line,
      text: quoteEntry(entry),
    }
    if (STATE_CHANGES.has(kind)) stream.bursts.clear()
    if (!NEVER_MERGED.has(kind)) stream.bursts.set(key, event)
    const list = this.events.get(kind) ?? []
    this.events.set(kind, list)
    if (list.push({ event, stream }) > MAX_EVENTS_PER_KIND)
      list.splice(MAX_EVENTS_PER_KIND / 4, MAX_EVENTS_PER_KIND / 4)
  }

  private readTime({ fields }: LogEntry, text: string): number | null {
    const stamp = readField(fields, 'ts')
    const seconds = stamp === null ? /"ts": ?(\d{10}(?:\.\d+)?)[,}]/.exec(fields)?.[1] : undefined
    const time =
      seconds === undefined
        ? parseTimestamp(stamp ?? text.slice(0, 200), this.year ?? UNKNOWN_YEAR)
        : { at: Math.round(Number(seconds) * 1000), hasZone: true }
    if (time === null || time.at <= 0) return null
    this.hasTimeZone ||= time.hasZone
    this.from = Math.min(this.from, time.at)
    this.to = Math.max(this.to, time.at)
    return time.at
  }

  /** Returns the origin's current stream. Time that jumps back starts a new one: another log was pasted below. */
  private streamOf(origin: string, at: number | null): Stream {
    const known = this.streams.get(origin)
    if (known !== undefined && (at === null || at >= known.last - 2000)) return known
    if (this.streams.size >= MAX_STREAMS) this.streams.clear()
    const stream: Stream = { member: null, isMixed: false, last: 0, election: null, bursts: new Map() }
    this.streams.set(detach(origin), stream)
    return stream
  }

  private addMember(id: string | null): MemberLog | null {
    if (id === null) return null
    if (!this.members.has(id) && this.members.size < MAX_MEMBERS) {
      const copy = detach(id)
      this.members.set(copy, { id: copy, name: null, last: null })
    }
    return this.members.get(id) ?? null
  }

  private trackTerm(
    { kind, term, base }: LogMessage,
    leader: string | null,
    stream: Stream,
    at: number,
  ): void {
    if (kind === 'campaign' && term === null && base !== null) stream.election = { term: base, at }
    if (leader === null) return
    // A member that loses its leader by starting an election followed that leader in the term that it leaves.
    const { election } = stream
    const isLeaving =
      kind === 'lost-leader' && !stream.isMixed && election !== null && at - election.at <= ROUND_MS
    const proven = kind === 'leader' ? term : isLeaving ? election.term : null
    if (kind === 'leader' || kind === 'lost-leader') stream.election = null
    if (proven === null) return
    const sighting = this.terms.get(proven) ?? { term: proven, leader, first: null, last: 0 }
    if (kind === 'leader') {
      sighting.first = Math.min(at, sighting.first ?? at)
      sighting.last = Math.max(at, sighting.last)
    }
    this.terms.set(proven, sighting)
    if (this.terms.size > MAX_TERMS)
      for (const old of [...this.terms.keys()].slice(0, MAX_TERMS / 5)) this.terms.delete(old)
  }
}

function extendBurst(burst: LogEvent, { term, base, took }: LogMessage, at: number): void {
  const isNewRound = at === 0 ? term === null : at - burst.until > ROUND_MS
  if (burst.kind !== 'campaign' || isNewRound) burst.count++
  burst.until = Math.max(at, burst.until)
  burst.took = Math.max(took, burst.took)
  if (term !== null) burst.term = Math.max(term, burst.term ?? term)
  if (base !== null) burst.base = Math.min(base, burst.base ?? base)
}

const QUOTED_FIELDS = [
  'took',
  'exceeded-duration',
  'signal',
  'alarm',
  'quota-size',
  'peer-id',
  'remote-peer-id',
  'local-server-version',
]

function quoteEntry({ message, fields }: LogEntry): string {
  const values = QUOTED_FIELDS.flatMap((name) => {
    const value = readField(fields, name)
    return value === null ? [] : [` ${name}=${value}`]
  })
  // Control characters in someone else's log must not reach a terminal.
  return detach((message + values.join('')).slice(0, MAX_TEXT_LENGTH).replace(/\p{Cc}/gu, ' '))
}
