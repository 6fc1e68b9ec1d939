import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'

/** The log entry of a request, and the leader that appended it. */
interface RequestEntry extends TermAndIndex {
  readonly leader: Name
}

/**
 * Follows one client request through the trace, and collects the events that are part of its life. The console's
 * lifecycle and a picked request are both views of these events.
 *
 * - Until the client is done: the request and its replies, their delivery or loss, a forwarded proposal, ReadIndex, and
 *   stream responses.
 * - Once a leader has appended its entry: that append, every MsgApp that covers its index, and for each member the first
 *   fsync, acknowledgment, commit, apply and backend commit that do. These go by index, so after a change of leader they
 *   may be about another entry: see `isReplacedBy`.
 * - The leader's first crash and its truncations of the entry.
 */
export class RequestLife {
  readonly request: number
  /** The events so far, in trace order. */
  readonly events: TraceEvent[] = []
  /** Null for a read, and until a leader appends the request. */
  entry: RequestEntry | null = null

  /** IDs of the events that the request's messages caused, directly or not. */
  private readonly caused = new Set<number>()
  /** The milestones that are recorded only once, such as `synced n2`. */
  private readonly reached = new Set<string>()
  private isDone = false

  constructor(request: number) {
    this.request = request
  }

  /** Call this with every event in trace order, starting no later than the request's `client-sent`. */
  observe(event: TraceEvent): void {
    const isOfExchange = !this.isDone && this.followExchange(event)
    const isOfEntry = this.entry === null ? this.findEntry(event) : this.followEntry(event, this.entry)
    if (isOfExchange || isOfEntry) this.events.push(event)
  }

  /** Returns the first of the life's events that has the given kind and matches. */
  find<K extends TraceEventKind>(
    kind: K,
    matches: (event: TraceEventOf<K>) => boolean = () => true,
  ): TraceEventOf<K> | undefined {
    return this.events.find(
      (event): event is TraceEventOf<K> => event.kind === kind && matches(event as TraceEventOf<K>),
    )
  }

  /** Returns whether a commit that covers the entry's index has committed an entry of another term there. */
  isReplacedBy({ runs }: TraceEventOf<'committed'>): boolean {
    const { entry } = this
    return entry !== null && runs.findLast(({ index }) => index <= entry.index)?.term !== entry.term
  }

  /** Returns whether an event belongs to the exchange between the client and the cluster. */
  private followExchange(event: TraceEvent): boolean {
    const isOwn = 'request' in event && event.request === this.request
    const isCaused =
      (isOwn && event.kind === 'sent' && event.type === 'ClientRequest') || this.caused.has(event.cause)
    if (isCaused) this.caused.add(event.id)
    switch (event.kind) {
      case 'client-sent':
      case 'read-index':
      case 'stream-response':
        return isOwn
      case 'sent':
        return isOwn || (isCaused && event.type === 'MsgProp')
      case 'received':
        return isCaused && event.type === 'ClientRequest'
      case 'dropped':
        return isCaused && ['ClientRequest', 'ClientReply', 'MsgProp'].includes(event.type)
      case 'client-done':
        this.isDone = isOwn
        return isOwn
      default:
        return false
    }
  }

  /** Returns whether a leader appends the request in this event, and if so sets `entry`. */
  private findEntry(event: TraceEvent): boolean {
    if (event.kind !== 'appended' || !event.own) return false
    const found = event.entries.find(({ asked }) => asked?.request === this.request)
    if (found !== undefined) this.entry = { index: found.index, term: found.term, leader: event.member }
    return found !== undefined
  }

  /** Returns whether an event moves the entry on. */
  private followEntry(event: TraceEvent, { index, leader }: RequestEntry): boolean {
    switch (event.kind) {
      case 'sent':
        if (event.type === 'MsgApp') return event.index < index && index <= event.index + event.entries
        return (
          event.type === 'MsgAppResp' &&
          !event.reject &&
          event.index >= index &&
          this.isFirst(event, event.from)
        )
      case 'synced':
        return event.durable >= index && this.isFirst(event, event.member)
      case 'committed':
        // A member that has learned of the commit as a follower may still be the first to commit as leader.
        return event.to >= index && this.isFirst(event, `${event.member} ${event.leads}`)
      case 'applied':
        return event.index === index && this.isFirst(event, event.member)
      case 'db-committed':
      case 'snapshot-saved':
        return event.index >= index && this.isFirst(event, event.member)
      case 'crashed':
        return event.member === leader && this.isFirst(event, leader)
      case 'truncated':
        return event.member === leader && event.from <= index
      default:
        return false
    }
  }

  /** Records that `subject` has reached the milestone of an event's kind. Returns false if it had before. */
  private isFirst({ kind }: TraceEvent, subject: string): boolean {
    const milestone = `${kind} ${subject}`
    if (this.reached.has(milestone)) return false
    this.reached.add(milestone)
    return true
  }
}
