import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import type { SimInputKind } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import { comparePos, type Pos } from '../../model/position.ts'

/** The inputs that can cost a write, or change the leader. */
const DISRUPTIONS: ReadonlySet<SimInputKind> = new Set<SimInputKind>([
  'crash',
  'stop',
  'pause',
  'cut',
  'partition',
  'campaign',
  'transfer',
])
const RETURNS: ReadonlySet<SimInputKind> = new Set<SimInputKind>(['restart', 'start', 'resume'])

/**
 * Finds each event's **owner**: the position of the input that it follows from. An event that only a timer has caused, such as
 * an election, has none. Clones are independent.
 */
export class OwnerTracker {
  /** By the trace ID of an input or a request, which begins a causal chain. */
  private chains = new Map<number, Pos>()
  /** By the number of a foreground request. */
  private requests = new Map<number, Pos>()
  /** The log index of each of those that is open and has an entry. */
  private entries = new Map<number, number>()
  /** The input that last brought each member back, after which it may have to catch up. */
  private returns = new Map<Name, Pos>()
  /** The members that a cut or a partition may have left behind. */
  private separated: readonly Name[] = []
  private disruption: Pos | undefined
  /** The last disruption before the latest election, whose winner repairs the other logs. */
  private election: Pos | undefined

  /** Consumes the next event, whose causal chain begins at the event `root`, and returns its owner. */
  observe(event: TraceEvent, root: number): Pos | undefined {
    this.track(event)
    const owner = this.ownerOf(event, root)
    if (event.kind === 'client-done') this.entries.delete(event.request)
    return owner
  }

  clone(): OwnerTracker {
    const copy = new OwnerTracker()
    copy.chains = new Map(this.chains)
    copy.requests = new Map(this.requests)
    copy.entries = new Map(this.entries)
    copy.returns = new Map(this.returns)
    copy.separated = this.separated
    copy.disruption = this.disruption
    copy.election = this.election
    return copy
  }

  private track(event: TraceEvent): void {
    if (event.kind === 'input') this.trackInput(event)
    if (event.kind === 'election' && event.result === 'won' && !event.pre) this.election = this.disruption
    if (event.kind === 'client-sent' && event.isForeground) {
      this.chains.set(event.id, posBefore(event))
      this.requests.set(event.request, posBefore(event))
    }
    if (event.kind !== 'appended' || !event.own) return
    for (const { index, asked } of event.entries)
      if (asked !== undefined && this.requests.has(asked.request)) this.entries.set(asked.request, index)
  }

  private trackInput(event: TraceEventOf<'input'>): void {
    const [{ id, input }, pos] = [event, posBefore(event)]
    this.chains.set(id, pos)
    if (DISRUPTIONS.has(input.kind)) this.disruption = pos
    if (RETURNS.has(input.kind) && 'member' in input) this.returns.set(input.member, pos)
    if (['heal', 'restore-link', 'partition'].includes(input.kind))
      for (const member of this.separated) this.returns.set(member, pos)
    if (input.kind === 'heal') this.separated = []
    if (input.kind === 'cut') this.separated = [...new Set([...this.separated, input.from, input.to])]
    if (input.kind === 'partition')
      this.separated = [...new Set([...this.separated, ...listMinority(input.groups)])]
  }

  private ownerOf(event: TraceEvent, root: number): Pos | undefined {
    const lagging = findLaggingMember(event)
    // A write may be what reveals that a member is behind, but it is not the reason.
    if (lagging !== null) return latest(this.returns.get(lagging), this.election)
    switch (event.kind) {
      case 'client-done':
      case 'proposal-dropped':
      case 'member-change-rejected':
      case 'write-committed':
        return this.requests.get(event.request)
      case 'write-lost':
        return latest(this.requests.get(event.request), this.disruption)
      case 'outage-ended':
        return [...this.returns.values()].reduce(latest, undefined)
      // These may serve several requests, but have only one causal chain.
      case 'committed':
        return latest(this.chains.get(root), this.ownerOfEntries(event.to))
      case 'written':
        return latest(this.chains.get(root), this.ownerOfEntries(event.last))
      case 'synced':
        return latest(this.chains.get(root), this.ownerOfEntries(event.durable))
      case 'applied':
      case 'configured':
        return this.ownerOfEntries(event.index) ?? this.chains.get(root)
      default:
        return this.chains.get(root)
    }
  }

  /** Returns the owner of the latest open request whose entry has an index up to `last`. */
  private ownerOfEntries(last: number): Pos | undefined {
    let found: Pos | undefined
    for (const [request, index] of this.entries)
      if (index <= last) found = latest(found, this.requests.get(request))
    return found
  }
}

/** Returns the members of the sides that have at most half of all. */
function listMinority(sides: readonly (readonly Name[])[]): readonly Name[] {
  return sides.filter(({ length }) => 2 * length <= sides.flat().length).flat()
}

/** Returns the member whose catch-up an event belongs to, or null. */
function findLaggingMember(event: TraceEvent): Name | null {
  switch (event.kind) {
    case 'started':
    case 'replayed':
    case 'append-rejected':
    case 'truncated':
    case 'snapshot-restored':
      return event.member
    case 'progress':
      return event.peer
    case 'snapshot-sent':
      return event.to
    case 'sent':
      if (event.type === 'MsgAppResp' && event.reject) return event.from
      return isCatchUpMessage(event) ? event.to : null
    default:
      return null
  }
}

/** Returns whether a message is a snapshot, or a batch of entries that were committed without its receiver. */
export function isCatchUpMessage({ type, index, entries, commit }: TraceEventOf<'sent'>): boolean {
  return type === 'MsgSnap' || (type === 'MsgApp' && entries > 1 && (index === 0 || index + 1 < commit))
}

/** Returns the position at which the input of an event's step is recorded. */
export function posBefore({ at, seq }: TraceEvent): Pos {
  return { at, seq: seq - 1 }
}

function latest(a: Pos | undefined, b: Pos | undefined): Pos | undefined {
  return a === undefined || b === undefined ? (a ?? b) : comparePos(a, b) < 0 ? b : a
}
