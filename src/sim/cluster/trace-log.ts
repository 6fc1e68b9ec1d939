import { defined } from '../../base/assert.ts'
import type { TraceEvent } from '../../model/events/trace.ts'

const CHUNK_SIZE = 1024

/**
 * Append-only log of a run's trace events, stored in chunks. Clones share full chunks and copy only the last one.
 * Invariant: the event at index `i` has `id === i`.
 */
export class TraceLog {
  private full: (readonly TraceEvent[])[] = []
  private tail: TraceEvent[] = []
  private dropped = 0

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

  at(id: number): TraceEvent {
    const chunk = Math.floor(id / CHUNK_SIZE) - this.dropped
    const events = chunk === this.full.length ? this.tail : this.full[chunk]
    return defined(events?.[id % CHUNK_SIZE], `trace event ${id} is retained`)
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

  /** Evicts whole chunks before `id`, to bound memory in long runs that never look back. */
  dropBefore(id: number): void {
    const chunks = Math.min(Math.floor(id / CHUNK_SIZE) - this.dropped, this.full.length)
    if (chunks <= 0) return
    this.full = this.full.slice(chunks)
    this.dropped += chunks
  }

  clone(): TraceLog {
    const copy = new TraceLog()
    copy.full = this.full.slice()
    copy.tail = this.tail.slice()
    copy.dropped = this.dropped
    return copy
  }
}
