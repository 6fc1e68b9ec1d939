import type { ClientRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { TraceEventOf } from '../events/trace.ts'
import { errorToGrpcCode, requestToGrpcMethod, type GrpcCode } from './grpc.ts'
import { addHistogramObservation, EMPTY_REQUEST_HISTOGRAM } from './histogram.ts'
import type { ProcessMetricsUpdater, ProcessMetrics } from './process-metrics.ts'

export type RequestTraceEvent = TraceEventOf<
  'client-sent' | 'sent' | 'received' | 'proposed' | 'client-retry' | 'client-done'
>

/** A change to one member's metrics, caused by a client request. */
interface MemberMetricsChange {
  readonly member: Name
  readonly change: ProcessMetricsUpdater
}

interface OpenRequest {
  readonly what: ClientRequest
  /** The member handling the request, or null while it is in flight. */
  readonly member: Name | null
  readonly arrivedAt: SimMicros
  /** When the last response was sent. */
  readonly answeredAt: SimMicros | null
  /** Whether the request was proposed. `held` means that no leader was known. */
  readonly proposal: 'none' | 'held' | 'made'
}

/**
 * Tracks client requests from arrival at a member to completion, for metrics. DIFF(etcd): a response is counted when it
 * reaches the client.
 */
export class OpenRequestTracker {
  constructor(
    private readonly open = new Map<number, OpenRequest>(),
    /** Maps the number of an in-flight client message to the request it carries. */
    private readonly carried = new Map<number, number>(),
  ) {}

  clone(): OpenRequestTracker {
    return new OpenRequestTracker(new Map(this.open), new Map(this.carried))
  }

  observe(event: RequestTraceEvent): readonly MemberMetricsChange[] {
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
      case 'client-retry':
        return this.retried(event)
      case 'client-done':
        return this.done(event)
    }
  }

  /** Detaches all requests from a member whose process exited, since its counters are gone. */
  processExited(member: Name): void {
    for (const [request, open] of this.open)
      if (open.member === member) this.open.set(request, { ...open, member: null })
  }

  /** Assigns a request to the first member that receives it, even if that member forwards it. */
  private arrived({ msg, to, at }: TraceEventOf<'received'>): readonly MemberMetricsChange[] {
    const request = this.carried.get(msg) ?? 0
    this.carried.delete(msg)
    const open = this.open.get(request)
    if (open === undefined || open.member !== null) return []
    this.update(request, { member: to, arrivedAt: at, answeredAt: null, proposal: 'none' })
    if (open.what.verb !== 'watch') return []
    return [{ member: to, change: ({ watchers }) => ({ watchers: watchers + 1 }) }]
  }

  private proposed({ request, member, outcome }: TraceEventOf<'proposed'>): readonly MemberMetricsChange[] {
    const open = this.open.get(request)
    if (open?.member !== member || open.proposal === 'made') return []
    this.update(request, { proposal: outcome === 'waiting' ? 'held' : 'made' })
    return outcome === 'waiting' ? [] : [{ member, change: ({ pending }) => ({ pending: pending + 1 }) }]
  }

  /** Handles a retry, after a timeout on a leaderless member or a broken connection. */
  private retried({ request, noLeader, at }: TraceEventOf<'client-retry'>): readonly MemberMetricsChange[] {
    const open = this.open.get(request)
    if (open === undefined) return []
    this.update(request, { member: null })
    return noLeader ? ended(open, null, at) : []
  }

  private done({ request, status, text, at }: TraceEventOf<'client-done'>): readonly MemberMetricsChange[] {
    const open = this.open.get(request)
    this.open.delete(request)
    if (open === undefined) return []
    if (status === 'ok') return ended(open, 'OK', at)
    return ended(
      open,
      status === 'error' ? errorToGrpcCode(text.replace(/^Error: /, '')) : null,
      at,
      text.endsWith('raft proposal dropped'),
    )
  }

  private update(request: number, facts: Partial<OpenRequest>): void {
    const open = this.open.get(request)
    if (open !== undefined) this.open.set(request, { ...open, ...facts })
  }
}

/** The default of etcd's `--warning-apply-duration`. */
const SLOW_MICROS = 100_000

/** Returns the metric updates for a finished request. A null `code` means that it timed out. */
function ended(
  { member, what, arrivedAt, answeredAt, proposal }: OpenRequest,
  code: GrpcCode | null,
  at: SimMicros,
  isDropped = false,
): readonly MemberMetricsChange[] {
  if (member === null) return []
  const method = requestToGrpcMethod(what)
  const change = ({
    etcd,
    calls,
    pending,
    failed,
    slowApplies,
    watchers,
  }: ProcessMetrics): Partial<ProcessMetrics> => {
    const timeoutCode =
      proposal === 'made' ? 'Unavailable' : etcd.countsDeadlines ? 'DeadlineExceeded' : 'Unknown'
    const before = calls.get(method) ?? { codes: new Map<GrpcCode, number>(), took: EMPTY_REQUEST_HISTOGRAM }
    const finalCode = code ?? timeoutCode
    const codes = new Map(before.codes).set(finalCode, (before.codes.get(finalCode) ?? 0) + 1)
    const micros = (code === null ? at : (answeredAt ?? at)) - arrivedAt
    const took = addHistogramObservation(before.took, micros)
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
