import { compareBytes, encodeUtf8 } from '../../base/bytes.ts'
import { partitionPoint } from '../../base/partition-point.ts'
import type { ApiResponse } from '../../etcd/pb/rpcpb.ts'
import { abridge } from '../../model/events/abridge.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { RequestObstacle, RequestVerdict } from '../../model/frames/world.ts'
import { isRemoteClientName } from '../../model/input/client-name.ts'
import {
  rangeEndForKeyOption,
  type ClientPutRequest,
  type ClientRequest,
  type DelRequest,
} from '../../model/input/client-request.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

type Write = ClientPutRequest | DelRequest

/** `sentId` and `id` are the trace IDs of its request and of its acknowledgment. */
interface AcknowledgedWrite {
  readonly id: number
  readonly sentId: number
  readonly revision: number
  readonly write: Write
}

/**
 * Judges the user's requests as they finish, from a run's events in order. Invariant: each list is sorted by trace ID, so a
 * fork only truncates it.
 */
export class RequestVerdictIndex {
  private writes: AcknowledgedWrite[] = []
  private readonly verdicts = new Map<number, { readonly id: number; readonly verdict: RequestVerdict }>()

  observe(
    event: TraceEvent,
    sim: Simulation,
    findCause: (request: number, hasTimedOut: boolean) => RequestObstacle | null,
  ): void {
    if (event.kind !== 'client-done') return
    const { id, client, request, status, what, revision } = event
    const done = sim.clients
      .find(({ name }) => name === client)
      ?.requests.find((one) => one.request === request)
    if (status === 'ok')
      for (const write of listWrites(what, done?.response))
        this.writes.push({ id, sentId: done?.id ?? 0, revision, write })
    if (done?.isForeground !== true || isRemoteClientName(client) || status === 'error') return
    const obstacle = status === 'ok' ? null : findCause(request, status === 'timeout')
    const verdict =
      status === 'ok' ? this.judgeRead(done, sim) : obstacle && { kind: 'blocked' as const, obstacle }
    if (verdict !== null) this.verdicts.set(request, { id, verdict })
  }

  /** Returns the verdict on a finished request, if it has one. */
  get(request: number): RequestVerdict | undefined {
    return this.verdicts.get(request)?.verdict
  }

  /** Discards event `id` and all later events. */
  truncateFrom(id: number): void {
    this.writes.length = this.countWritesBefore(id)
    for (const [request, one] of this.verdicts) if (one.id >= id) this.verdicts.delete(request)
  }

  /** Discards the writes before event `id`, which then no longer make a read stale. */
  forgetBefore(id: number): void {
    this.writes = this.writes.slice(this.countWritesBefore(id))
  }

  private judgeRead(read: SimRequest, { config }: Simulation): RequestVerdict | null {
    const { what, value, revision } = read
    if (what.verb !== 'get' || (what.revision ?? 0) > 0) return null
    const newest = what.span === undefined ? this.findNewestWrite(what.key, read) : undefined
    if (newest !== undefined && newest.revision > revision) {
      const { write } = newest
      const hasNewValue = write.verb === 'put' && write.value !== value && write.value !== ''
      return { kind: 'stale', missed: write.verb, value: hasNewValue ? abridge(write).value : null }
    }
    if (what.serializable) return { kind: 'own-copy' }
    const isUnsafe = config.rulesOff.some(
      (rule) => rule === 'read-index-confirmation' || rule === 'majority-quorum',
    )
    return isUnsafe ? null : { kind: 'confirmed' }
  }

  /**
   * Returns the newest write of a key that was acknowledged before a read began. Revisions order only concurrent writes,
   * because they start over when a backup is restored.
   */
  private findNewestWrite(key: string, read: SimRequest): AcknowledgedWrite | undefined {
    let newest: AcknowledgedWrite | undefined
    for (let i = this.countWritesBefore(read.id) - 1; i >= 0; i--) {
      const one = this.writes[i] as AcknowledgedWrite
      if (one.id < (newest?.sentId ?? 0)) break
      // The deletion of a range says nothing about a key that may never have existed.
      const isOfKey =
        'span' in one.write ? read.value !== null && isInRange(key, one.write) : one.write.key === key
      if (isOfKey && one.revision > (newest?.revision ?? 0)) newest = one
    }
    return newest
  }

  private countWritesBefore(id: number): number {
    return partitionPoint(this.writes, (one) => one.id < id)
  }
}

/** Returns the operations of a successful request that changed a key. */
function listWrites(what: ClientRequest, response: ApiResponse | null | undefined): readonly Write[] {
  if (what.verb === 'put') return [what]
  if (what.verb === 'del') return response?.kind === 'delete-range' && response.deleted > 0 ? [what] : []
  if (what.verb !== 'txn' || response?.kind !== 'txn') return []
  return (response.succeeded ? what.success : what.failure).flatMap((op, i) =>
    listWrites(op, response.responses[i]),
  )
}

function isInRange(key: string, { key: start, span }: DelRequest): boolean {
  const [bytes, end] = [encodeUtf8(key), rangeEndForKeyOption(start, span)]
  const isOpenEnded = end.length === 1 && end[0] === 0
  return compareBytes(bytes, encodeUtf8(start)) >= 0 && (isOpenEnded || compareBytes(bytes, end) < 0)
}
