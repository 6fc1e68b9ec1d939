import type { TermAndIndex } from '../../model/raft-state.ts'
import { assertNever } from '../../base/assert.ts'
import type { PutAtMoment, RequestAtMoment } from '../../story/conditions/moment.ts'
import { formatRequestAsEtcdctl } from '../../model/input/command-text.ts'
import { isNotableEvent } from '../../model/events/event-display.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Conditions on any write look at this many puts, since they are tested after every simulation step. */
const RECENT_PUTS = 50

/** An append-only index of a run's trace by event kind, request and write, for fast evaluation of story conditions. */
export class TraceIndex {
  private seen: number
  private readonly kinds = new Map<TraceEventKind, TraceEvent[]>()
  private readonly requests = new Map<number, RequestAtMoment & { readonly command: string }>()
  private readonly writes = new Map<string, TermAndIndex>()
  /** The latest puts: each one's request ID, its `key=value`, and its entry once a leader has appended it. */
  private readonly puts: { readonly request: number; readonly write: string; entry: TermAndIndex | null }[] =
    []
  private readonly inFlight = new Map<number, TraceEventOf<'sent'>>()
  /** Maps each queried command prefix to the latest request that starts with it. */
  private readonly last = new Map<string, number | null>()

  /** `from` is the trace ID of the first event to index. */
  constructor(from = 0) {
    this.seen = from
  }

  /** Indexes the events since the last call. */
  observe(sim: Simulation): void {
    const { length } = sim.trace
    if (length === this.seen) return
    for (const event of sim.trace.range(this.seen, length)) this.add(event)
    this.seen = length
  }

  ofKind<K extends TraceEventKind>(kind: K): readonly TraceEventOf<K>[] {
    return (this.kinds.get(kind) ?? []) as readonly TraceEvent[] as readonly TraceEventOf<K>[]
  }

  findRequest(request: number): RequestAtMoment | null {
    return this.requests.get(request) ?? null
  }

  requestsMatching(command: string): readonly RequestAtMoment[] {
    return [...this.requests.values()].filter((one) => startsWithWords(one.command, command))
  }

  /**
   * Returns the latest request whose command starts with the given words. Cached, because it is called at every step of
   * runs with thousands of requests.
   */
  newest(command: string): RequestAtMoment | null {
    if (!this.last.has(command)) {
      const found = [...this.requests].findLast(([, one]) => startsWithWords(one.command, command))
      this.last.set(command, found?.[0] ?? null)
    }
    return this.requests.get(this.last.get(command) ?? -1) ?? null
  }

  get messagesInFlight(): readonly TraceEventOf<'sent'>[] {
    return [...this.inFlight.values()]
  }

  entry(write: string): TermAndIndex | null {
    return this.writes.get(write) ?? null
  }

  get recentPuts(): readonly PutAtMoment[] {
    return this.puts.flatMap(({ request, entry }) => {
      const found = this.requests.get(request)
      return found === undefined ? [] : { status: found.status, sentAt: found.sentAt, entry }
    })
  }

  private add(event: TraceEvent): void {
    if (!isNotableEvent(event)) return
    const list = this.kinds.get(event.kind)
    if (list === undefined) this.kinds.set(event.kind, [event])
    else list.push(event)
    if (event.kind === 'sent') this.inFlight.set(event.msg, event)
    if (event.kind === 'received' || event.kind === 'dropped') this.inFlight.delete(event.msg)
    if (event.kind === 'client-sent' || event.kind === 'stream-response' || event.kind === 'client-done')
      this.client(event)
    if (event.kind !== 'appended') return
    for (const { kind, key, value, term, index } of event.entries) {
      if (kind === 'put') this.addPutEntry(`${key}=${value}`, { term, index })
      if (kind === 'delete') this.writes.set(`del ${key}`, { term, index })
    }
  }

  /** Gives a new entry to the latest put that it can be from, so that a repeated write has a fate of its own. */
  private addPutEntry(write: string, entry: TermAndIndex): void {
    this.writes.set(write, entry)
    const same = this.puts.filter((put) => put.write === write)
    if (same.some((put) => put.entry?.term === entry.term && put.entry.index === entry.index)) return
    const put = same.findLast((one) => one.entry === null)
    if (put !== undefined) put.entry = entry
  }

  private client(event: TraceEventOf<'client-sent' | 'stream-response' | 'client-done'>): void {
    const { request } = event
    const existing = this.requests.get(request)
    switch (event.kind) {
      case 'client-sent': {
        const { client, to, id, at, what } = event
        const command = formatRequestAsEtcdctl(what)
        const open = {
          status: 'waiting',
          text: '',
          value: null,
          revision: 0,
          doneAt: null,
          watchOutput: [],
        } as const
        this.requests.set(request, { command, client, to, id, sentAt: at, ...open })
        if (what.verb === 'put') this.puts.push({ request, write: `${what.key}=${what.value}`, entry: null })
        if (this.puts.length > RECENT_PUTS) this.puts.shift()
        for (const words of this.last.keys())
          if (startsWithWords(command, words)) this.last.set(words, request)
        return
      }
      case 'stream-response':
        // A stream's first response only confirms that it is open.
        if (existing !== undefined && event.text !== '')
          this.requests.set(request, { ...existing, watchOutput: [...existing.watchOutput, event.text] })
        return
      case 'client-done': {
        const { status, failure, text, value, revision, at } = event
        if (existing !== undefined)
          this.requests.set(request, {
            ...existing,
            status,
            text,
            value,
            revision,
            doneAt: at,
            ...(failure && { failure }),
          })
        return
      }
      default:
        return assertNever(event)
    }
  }
}

function startsWithWords(command: string, words: string): boolean {
  return words === '' || `${command} `.startsWith(`${words.replace(/^compact /, 'compaction ')} `)
}
