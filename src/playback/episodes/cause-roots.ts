import type { TraceEvent } from '../../model/events/trace.ts'

const CHUNK = 4096
/** The number of chunks kept. An event whose cause is older has that cause as its root. */
const MAX_CHUNKS = 32

/**
 * Maps each event to the root of its causal chain. A chain starts at a timer, a client request, a user action or a
 * process start, and never extends back past one.
 */
export class EventRootCauseIndex {
  private readonly chunks: Int32Array[]
  private length: number

  constructor(from?: EventRootCauseIndex) {
    this.chunks = from === undefined ? [] : [...from.chunks]
    this.length = from?.length ?? 0
    const last = this.chunks.at(-1)
    if (last !== undefined) this.chunks[this.chunks.length - 1] = last.slice()
  }

  /** Records an event and returns its root. Events must arrive in ID order, without gaps. */
  observe(event: TraceEvent): number {
    const root = event.cause < 0 || beginsChain(event) ? event.id : this.rootOf(event.cause)
    const offset = event.id % CHUNK
    if (offset === 0 && this.chunks.push(new Int32Array(CHUNK)) > MAX_CHUNKS) this.chunks.shift()
    const chunk = this.chunks.at(-1)
    if (chunk !== undefined) chunk[offset] = root
    this.length = event.id + 1
    return root
  }

  rootOf(id: number): number {
    const evicted = Math.ceil(this.length / CHUNK) - this.chunks.length
    return id < this.length ? (this.chunks[Math.floor(id / CHUNK) - evicted]?.[id % CHUNK] ?? id) : id
  }

  clone(): EventRootCauseIndex {
    return new EventRootCauseIndex(this)
  }
}

function beginsChain(event: TraceEvent): boolean {
  return (
    event.kind === 'timer-fired' ||
    event.kind === 'client-sent' ||
    event.kind === 'input' ||
    event.kind === 'started'
  )
}
