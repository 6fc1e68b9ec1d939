import type { ClientRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { TraceOf } from '../events/trace.ts'
import { codeOf, methodOf, type Code } from './grpc.ts'
import { observed, REQUEST } from './histogram.ts'
import type { MetricsChange, ProcessMetrics } from './process-metrics.ts'

export type OfRequests = TraceOf<
  'client-sent' | 'sent' | 'received' | 'proposed' | 'client-again' | 'client-done'
>

/** What a member counts of a request. */
interface Counted {
  readonly member: Name
  readonly change: MetricsChange
}

interface OpenRequest {
  readonly what: ClientRequest
  /** Who has it; null while it is on its way there. */
  readonly member: Name | null
  readonly arrivedAt: SimMicros
  /** When the last answer left. */
  readonly answeredAt: SimMicros | null
  /** `held`: no leader was known to propose it to. */
  readonly proposal: 'none' | 'held' | 'made'
}

/** Clients' requests between their arrival at a member and their end. DIFF(etcd): an answer counts when it has reached the client. */
export class OpenRequests {
  constructor(
    private readonly open = new Map<number, OpenRequest>(),
    /** The request that a message on its way to a member carries, by the message's number. */
    private readonly carried = new Map<number, number>(),
  ) {}

  clone(): OpenRequests {
    return new OpenRequests(new Map(this.open), new Map(this.carried))
  }

  observe(event: OfRequests): readonly Counted[] {
    switch (event.kind) {
      case 'client-sent':
        this.open.set(event.request, {
          what: event.what,
          member: null,
          arrivedAt: 0,
          answeredAt: null,
          proposal: 'none',
        })
        return []
      case 'sent':
        if (event.type === 'ClientRequest') this.carried.set(event.msg, event.request)
        if (event.type === 'ClientReply') this.update(event.request, { answeredAt: event.at })
        return []
      case 'received':
        return event.type === 'ClientRequest' ? this.arrived(event) : []
      case 'proposed':
        return this.proposed(event)
      case 'client-again':
        return this.again(event)
      case 'client-done':
        return this.done(event)
    }
  }

  /** Its process ended, and its counters with it. */
  gone(member: Name): void {
    for (const [request, open] of this.open)
      if (open.member === member) this.open.set(request, { ...open, member: null })
  }

  /** A member may hand a request on: it stays that of the first. */
  private arrived({ msg, to, at }: TraceOf<'received'>): readonly Counted[] {
    const request = this.carried.get(msg) ?? 0
    this.carried.delete(msg)
    const open = this.open.get(request)
    if (open === undefined || open.member !== null) return []
    this.update(request, { member: to, arrivedAt: at, answeredAt: null, proposal: 'none' })
    if (open.what.verb !== 'watch') return []
    return [{ member: to, change: ({ watchers }) => ({ watchers: watchers + 1 }) }]
  }

  private proposed({ request, member, outcome }: TraceOf<'proposed'>): readonly Counted[] {
    const open = this.open.get(request)
    if (open?.member !== member || open.proposal === 'made') return []
    this.update(request, { proposal: outcome === 'waiting' ? 'held' : 'made' })
    return outcome === 'waiting' ? [] : [{ member, change: ({ pending }) => ({ pending: pending + 1 }) }]
  }

  /** Its time ran out at a member that knew no leader, and it is asked again; or the connection broke. */
  private again({ request, unled, at }: TraceOf<'client-again'>): readonly Counted[] {
    const open = this.open.get(request)
    if (open === undefined) return []
    this.update(request, { member: null })
    return unled ? ended(open, null, at) : []
  }

  private done({ request, status, text, at }: TraceOf<'client-done'>): readonly Counted[] {
    const open = this.open.get(request)
    this.open.delete(request)
    if (open === undefined) return []
    if (status === 'ok') return ended(open, 'OK', at)
    return ended(
      open,
      status === 'error' ? codeOf(text.replace(/^Error: /, '')) : null,
      at,
      text.endsWith('raft proposal dropped'),
    )
  }

  private update(request: number, facts: Partial<OpenRequest>): void {
    const open = this.open.get(request)
    if (open !== undefined) this.open.set(request, { ...open, ...facts })
  }
}

/** etcd's `--warning-apply-duration`. */
const SLOW_MICROS = 100_000

/** `code` null: its time ran out. */
function ended(
  { member, what, arrivedAt, answeredAt, proposal }: OpenRequest,
  code: Code | null,
  at: SimMicros,
  isDropped = false,
): readonly Counted[] {
  if (member === null) return []
  const method = methodOf(what)
  const change = ({
    etcd,
    calls,
    pending,
    failed,
    slowApplies,
    watchers,
  }: ProcessMetrics): Partial<ProcessMetrics> => {
    const late = proposal === 'made' ? 'Unavailable' : etcd.countsDeadlines ? 'DeadlineExceeded' : 'Unknown'
    const before = calls.get(method) ?? { codes: new Map<Code, number>(), took: REQUEST }
    const own = code ?? late
    const codes = new Map(before.codes).set(own, (before.codes.get(own) ?? 0) + 1)
    const micros = (code === null ? at : (answeredAt ?? at)) - arrivedAt
    const took = observed(before.took, micros)
    return {
      calls: new Map(calls).set(method, { codes, took }),
      pending: proposal === 'made' ? pending - 1 : pending,
      failed: isDropped || (code === null && proposal !== 'none') ? failed + 1 : failed,
      slowApplies: what.verb === 'get' && micros > SLOW_MICROS ? slowApplies + 1 : slowApplies,
      watchers: what.verb === 'watch' ? watchers - 1 : watchers,
    }
  }
  return [{ member, change }]
}
