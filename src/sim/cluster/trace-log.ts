import { defined } from '../../base/assert.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { isServerLogLine, trimServerLog, type ServerLogLine } from '../../model/frames/server-log.ts'

const CHUNK_SIZE = 1024

/** The archive of everything up to and including a chunk, so that clones which evict the same chunks share the work. */
const ARCHIVES = new WeakMap<readonly TraceEvent[], ReadonlyMap<number, TraceEvent>>()

/**
 * Append-only log of a run's trace events, stored in chunks. Clones share full chunks and copy only the last one.
 * Invariant: the event at index `i` has `id === i`. Old events can be evicted, except for a bounded archive of those
 * that are still looked up much later (`archiveEvents`).
 */
export class TraceLog {
  private full: (readonly TraceEvent[])[] = []
  private tail: TraceEvent[] = []
  private dropped = 0
  private archive: ReadonlyMap<number, TraceEvent> = new Map()

  /** Total number of events, including evicted ones. Also the next event's ID. */
  get length(): number {
    return (this.dropped + this.full.length) * CHUNK_SIZE + this.tail.length
  }

  /** Lowest event ID that has not been evicted. */
  get firstRetainedId(): number {
    return this.dropped * CHUNK_SIZE
  }

  append(event: TraceEvent): void {
    this.tail.push(event)
    if (this.tail.length === CHUNK_SIZE) {
      this.full.push(this.tail)
      this.tail = []
    }
  }

  /** Returns an event that is retained or archived. Throws otherwise. */
  at(id: number): TraceEvent {
    return defined(this.get(id), `trace event ${id} is retained`)
  }

  /** Returns an event, or undefined if it was evicted or has not happened. */
  get(id: number): TraceEvent | undefined {
    const chunk = Math.floor(id / CHUNK_SIZE) - this.dropped
    if (chunk < 0) return this.archive.get(id)
    return (chunk === this.full.length ? this.tail : this.full[chunk])?.[id % CHUNK_SIZE]
  }

  /** Returns the latest retained or archived event that matches, stopping at ID `from`. Null if there is none. */
  findLast(matches: (event: TraceEvent) => boolean, from = 0): TraceEvent | null {
    for (let id = this.length - 1; id >= Math.max(from, this.firstRetainedId); id--) {
      const event = this.at(id)
      if (matches(event)) return event
    }
    if (from >= this.firstRetainedId) return null
    return [...this.archive.values()].findLast((event) => event.id >= from && matches(event)) ?? null
  }

  /** Returns the archived and retained events that match, in order. */
  filter<E extends TraceEvent>(matches: (event: TraceEvent) => event is E): E[] {
    return [[...this.archive.values()], ...this.full, this.tail].flatMap((events) => events.filter(matches))
  }

  /** Returns the retained events from `id` on. */
  since(id: number): TraceEvent[] {
    return this.range(id, this.length)
  }

  /** Returns the retained events with IDs in [from, to). */
  range(from: number, to: number): TraceEvent[] {
    const out: TraceEvent[] = []
    const end = Math.min(to, this.length)
    for (let id = Math.max(from, this.firstRetainedId); id < end; id++) out.push(this.at(id))
    return out
  }

  /** Evicts whole chunks before `id`, to bound memory in long runs. */
  dropBefore(id: number): void {
    const chunks = Math.min(Math.floor(id / CHUNK_SIZE) - this.dropped, this.full.length)
    if (chunks <= 0) return
    const last = defined(this.full[chunks - 1], 'a chunk is evicted')
    this.archive = ARCHIVES.get(last) ?? archiveEvents(this.archive, this.full.slice(0, chunks))
    ARCHIVES.set(last, this.archive)
    this.full = this.full.slice(chunks)
    this.dropped += chunks
  }

  clone(): TraceLog {
    const copy = new TraceLog()
    copy.full = this.full.slice()
    copy.tail = this.tail.slice()
    copy.dropped = this.dropped
    copy.archive = this.archive
    return copy
  }
}

/**
 * Selects the evicted events that a trace keeps, by ID in ascending order: the `sent` event of each message that had not
 * ended, the server log, and the latest event of each topic. `archive` is the selection from before `chunks`.
 */
function archiveEvents(
  archive: ReadonlyMap<number, TraceEvent>,
  chunks: readonly (readonly TraceEvent[])[],
): ReadonlyMap<number, TraceEvent> {
  const inFlight = new Map<number, TraceEvent>()
  const latest = new Map<string, TraceEvent>()
  const logged: ServerLogLine[] = []
  for (const events of [[...archive.values()], ...chunks])
    for (const event of events) {
      if (event.kind === 'sent') inFlight.set(event.id, event)
      else if (event.kind === 'received' || event.kind === 'dropped') inFlight.delete(event.sent)
      else if (isServerLogLine(event)) logged.push(event)
      else {
        const topic = topicOf(event)
        if (topic !== null) latest.set(topic, event)
      }
    }
  const kept = [...inFlight.values(), ...trimServerLog(logged), ...latest.values()]
  return new Map(kept.sort((a, b) => a.id - b.id).map((event) => [event.id, event]))
}

/** Names the events that a search for "the previous election" or "the last exit of n2" cannot tell apart. */
function topicOf(event: TraceEvent): string | null {
  switch (event.kind) {
    case 'input':
      return `input ${event.input.kind} ${'member' in event.input ? event.input.member : ''}`
    case 'election':
      return event.result === 'won' && !event.pre ? event.kind : null
    case 'vote':
      return event.granted ? null : event.kind
    case 'committed':
      return event.leads ? event.kind : null
    case 'crashed':
    case 'stopped':
      return `exit ${event.member}`
    default:
      return null
  }
}
