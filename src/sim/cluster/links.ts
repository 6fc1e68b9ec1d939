import type { MessageType } from '../../model/raft-state.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import {
  addLinkHeartbeats,
  type AppendStream,
  UNREACHABLE_AFTER_MICROS,
  writeToStream,
} from './append-stream.ts'

/** Selects the next message of a given type on one link, to be dropped, duplicated or delayed. */
export interface MessageFaultFilter {
  readonly type: MessageType
  readonly from: Name
  readonly to: Name
  /** The extra latency of a delayed message. */
  readonly micros?: SimMicros
}

/**
 * State of the links between members: reachability, latency and loss. Does not track messages. Each direction is keyed
 * as `from>to`.
 */
export class SimNetworkLinks {
  groups: readonly (readonly Name[])[] | null = null
  cuts: readonly { readonly from: Name; readonly to: Name }[] = []
  dropNext: readonly MessageFaultFilter[] = []
  duplicateNext: readonly MessageFaultFilter[] = []
  delayNext: readonly MessageFaultFilter[] = []
  lossPermille: number
  jitterMicros: SimMicros
  private readonly baseMicros: SimMicros
  private readonly slow = new Map<string, SimMicros>()
  /** Directions that are currently cut, with the time each was cut. */
  private readonly cutSince = new Map<string, SimMicros>()
  /** Per direction, the last restored cut that lasted long enough to break its connections. */
  private readonly restored = new Map<string, { readonly cutAt: SimMicros; readonly at: SimMicros }>()
  /**
   * Arrival time of the last message per sender and receiver, to prevent reordering. Nested maps, because every send
   * reads it.
   */
  private readonly lastArrival = new Map<Name, Map<Name, SimMicros>>()
  private readonly appendStreams = new Map<string, AppendStream>()

  constructor(baseMicros: SimMicros, jitterMicros: SimMicros, lossPermille: number) {
    this.baseMicros = baseMicros
    this.jitterMicros = jitterMicros
    this.lossPermille = lossPermille
  }

  /** Returns the one-way latency, without jitter. */
  latencyMicros(from: Name, to: Name): SimMicros {
    return this.slow.size === 0 ? this.baseMicros : (this.slow.get(`${from}>${to}`) ?? this.baseMicros)
  }

  setLatency(from: Name, to: Name, micros: SimMicros, now: SimMicros): void {
    const key = `${from}>${to}`
    this.appendStreams.set(
      key,
      addLinkHeartbeats(this.appendStreams.get(key), now, this.latencyMicros(from, to)),
    )
    this.slow.set(key, micros)
  }

  /** Records a MsgApp sent now. Returns false if its stream hits the read timeout before the message arrives. */
  writeAppend(from: Name, to: Name, now: SimMicros): boolean {
    const key = `${from}>${to}`
    const latency = this.latencyMicros(from, to)
    const stream = writeToStream(addLinkHeartbeats(this.appendStreams.get(key), now, latency), now, latency)
    this.appendStreams.set(key, stream)
    return now >= stream.timesOutAt
  }

  /** Whether a fault is waiting for its message, or a link has its own latency. The stage shows neither. */
  get isStaged(): boolean {
    return (
      this.dropNext.length + this.duplicateNext.length + this.delayNext.length > 0 ||
      [...this.slow.values()].some((micros) => micros !== this.baseMicros)
    )
  }

  /** Cancels the pending message faults, and gives every link the base latency. */
  clearStaging(): void {
    this.dropNext = []
    this.duplicateNext = []
    this.delayNext = []
    this.slow.clear()
    this.appendStreams.clear()
  }

  /** Returns true if this direction is blocked by the partition or by an individual cut. */
  isCut(from: Name, to: Name): boolean {
    return this.cutSince.size > 0 && this.cutSince.has(`${from}>${to}`)
  }

  /** Returns the time at which this direction was cut, or null if it is up. */
  cutAt(from: Name, to: Name): SimMicros | null {
    return this.cutSince.size === 0 ? null : (this.cutSince.get(`${from}>${to}`) ?? null)
  }

  /** Returns when the connection in this direction was established: 0 if it never broke, null if it has timed out. */
  connectedSince(from: Name, to: Name, now: SimMicros): SimMicros | null {
    const cutAt = this.cutAt(from, to)
    if (cutAt !== null && now - cutAt >= UNREACHABLE_AFTER_MICROS) return null
    return this.restored.get(`${from}>${to}`)?.at ?? 0
  }

  /**
   * Like `connectedSince`, for releases without a read timeout, between two processes that have both run since
   * `started`.
   */
  connectedSinceWithoutTimeout(from: Name, to: Name, started: SimMicros): SimMicros | null {
    const cutAt = this.cutAt(from, to)
    if (cutAt !== null && started >= cutAt) return null
    const restored = this.restored.get(`${from}>${to}`)
    return restored !== undefined && restored.cutAt <= started ? Math.max(started, restored.at) : started
  }

  /** Recomputes the cut directions from `groups` and `cuts`, and returns the newly cut ones. */
  updateCuts(names: readonly Name[], now: SimMicros): { readonly from: Name; readonly to: Name }[] {
    const fresh: { from: Name; to: Name }[] = []
    const groupOf = new Map(
      (this.groups ?? []).flatMap((group, index) => group.map((name) => [name, index] as const)),
    )
    for (const from of names) {
      for (const to of names) {
        if (from === to) continue
        const [here, there] = [groupOf.get(from), groupOf.get(to)]
        // A member that is in no group can reach all others.
        const blocked =
          (here !== undefined && there !== undefined && here !== there) ||
          this.cuts.some((cut) => cut.from === from && cut.to === to)
        const key = `${from}>${to}`
        if (!blocked) {
          const cutAt = this.cutSince.get(key)
          if (cutAt !== undefined && now - cutAt >= UNREACHABLE_AFTER_MICROS)
            this.restored.set(key, { cutAt, at: now })
          this.cutSince.delete(key)
        } else if (!this.cutSince.has(key)) {
          this.cutSince.set(key, now)
          fresh.push({ from, to })
        }
      }
    }
    return fresh
  }

  /** Returns and records the arrival time of a message sent now. Each direction is a FIFO stream. */
  reserveArrival(from: Name, to: Name, now: SimMicros, jitter: SimMicros): SimMicros {
    let last = this.lastArrival.get(from)
    if (last === undefined) this.lastArrival.set(from, (last = new Map<Name, SimMicros>()))
    const at = Math.max(now + this.latencyMicros(from, to) + jitter, last.get(to) ?? 0)
    last.set(to, at)
    return at
  }

  /** Removes and returns the first filter in the list that matches a message, or returns null. */
  consumeFilter(
    list: 'dropNext' | 'duplicateNext' | 'delayNext',
    type: string,
    from: Name,
    to: Name,
  ): MessageFaultFilter | null {
    const filters = this[list]
    if (filters.length === 0) return null
    const index = filters.findIndex(
      (filter) => filter.type === type && filter.from === from && filter.to === to,
    )
    if (index < 0) return null
    this[list] = filters.filter((_, i) => i !== index)
    return filters[index] ?? null
  }

  clone(): SimNetworkLinks {
    const copy = new SimNetworkLinks(this.baseMicros, this.jitterMicros, this.lossPermille)
    copy.groups = this.groups
    copy.cuts = this.cuts
    copy.dropNext = this.dropNext
    copy.duplicateNext = this.duplicateNext
    copy.delayNext = this.delayNext
    for (const [key, value] of this.slow) copy.slow.set(key, value)
    for (const [key, value] of this.cutSince) copy.cutSince.set(key, value)
    for (const [key, value] of this.restored) copy.restored.set(key, value)
    for (const [from, last] of this.lastArrival) copy.lastArrival.set(from, new Map(last))
    for (const [key, value] of this.appendStreams) copy.appendStreams.set(key, value)
    return copy
  }
}
