import { idToHex, parseId64 } from '../../../base/id64.ts'
import type { ApiResponse } from '../../../etcd/pb/rpcpb.ts'
import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { Simulation } from '../simulation.ts'
import {
  CHECKED_HISTORY,
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
  findStreamResponse,
} from './checker.ts'

const NAME = 'lease-ttl'
const EVENT_KINDS = [
  'input',
  'client-sent',
  'stream-response',
  'client-done',
  'client-retry',
  'lease-expired',
  'applied',
] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Lease invariant: a lease lasts for the TTL returned to the client, counted from when the request was sent. An
 * isolated leader keeps renewing leases for up to two election timeouts before it steps down (etcd issue 18439), so
 * that much is tolerated, and more if a clock is slow. Earlier expiry is allowed only on a member whose clock is fast.
 */
export const leaseTtlChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map(), new Map(), new Set(), []),
}

/** A period, possibly still ongoing, during which a member's clock ran fast or slow. */
interface ClockSkew {
  readonly member: Name
  readonly percent: number
  readonly until: SimMicros
}

/**
 * Creates the checker. `expiries` maps each lease to the expiry its client expects; `early` holds leases whose
 * revocation was proposed before that.
 */
function checker(
  expiries: Map<string, SimMicros>,
  pending: Map<number, { readonly at: SimMicros; readonly received: number }>,
  early: Set<string>,
  skews: readonly ClockSkew[],
): InvariantChecker<ObservedKind> {
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'input' && event.input.kind === 'clock') {
          const { member, percent } = event.input
          skews = skews.map((one) =>
            one.member === member ? { ...one, until: Math.min(one.until, event.at) } : one,
          )
          if (percent !== 100) skews = [...skews, { member, percent, until: Infinity }]
        }
        if (event.kind === 'client-sent') {
          const { what, request, at } = event
          if (what.verb === 'lease-grant' || what.verb === 'lease-keep-alive')
            pending.set(request, { at, received: 0 })
          // A client that revokes its lease no longer relies on it.
          if (what.verb === 'lease-revoke') expiries.set(normalizeLeaseId(what.id), 0)
        } else if (event.kind === 'stream-response' || event.kind === 'client-done') {
          const before = pending.get(event.request)
          if (before === undefined) continue
          const received = before.received + 1
          const isEnd = event.kind === 'client-done'
          const response = isEnd
            ? finalResponse(sim, event.request)
            : findStreamResponse(sim, event.request, received)
          const ttl = recordExpiry(expiries, response, before.at)
          if (isEnd) pending.delete(event.request)
          // The client sends the next keep-alive after a third of the TTL.
          else pending.set(event.request, { at: event.at + ttl / 3, received })
        } else if (event.kind === 'client-retry') {
          const before = pending.get(event.request)
          if (before !== undefined)
            pending.set(event.request, { ...before, at: Math.min(before.at, event.at) })
        } else if (event.kind === 'lease-expired') {
          const grace = 2000 * sim.config.electionMs
          const expiry = expiries.get(event.lease) ?? 0
          const clocks = skews.filter(({ until }) => until > expiry - event.ttl * 1_000_000 - grace)
          const isFast = clocks.some(({ member, percent }) => member === event.member && percent > 100)
          const slowest = Math.min(100, ...clocks.map(({ percent }) => percent))
          if (!isFast && event.at < expiry - (grace * 100) / slowest) early.add(event.lease)
        } else if (event.kind === 'applied' && event.entry === 'lease-revoke' && early.size > 0) {
          const { server } = sim.member(event.member)
          for (const lease of early) {
            if (server === null || server.api.lessor.all.some(({ id }) => idToHex(id) === lease)) continue
            early.delete(lease)
            const damage = { kind: 'lease-revoked', lease } as const
            found.push(
              createViolation(NAME, event, {
                members: [event.member],
                index: event.index,
                term: event.term,
                damage,
              }),
            )
          }
        }
      }
      return found
    },
    clone: () => checker(new Map(expiries), new Map(pending), new Set(early), skews),
  }
}

/** Records the expiry implied by a grant or keep-alive response, and returns its TTL. */
function recordExpiry(
  expiries: Map<string, SimMicros>,
  response: ApiResponse | null | undefined,
  since: SimMicros,
): SimMicros {
  if (response?.kind !== 'lease-grant' && response?.kind !== 'lease-keep-alive') return 0
  const lease = idToHex(response.id)
  const micros = Math.max(0, response.ttl) * 1_000_000
  if (expiries.get(lease) !== 0) expiries.set(lease, micros === 0 ? 0 : since + micros)
  // Only the newest leases are checked, so that a long session stays small.
  if (expiries.size > CHECKED_HISTORY) expiries.delete(expiries.keys().next().value ?? lease)
  return micros
}

/** Normalizes a user-typed lease ID to the form used in the trace. */
function normalizeLeaseId(typed: string): string {
  const id = parseId64(typed)
  return id === undefined ? typed : idToHex(id)
}

function finalResponse(sim: Simulation, request: number): ApiResponse | null {
  return sim.findRequest(request)?.opened.response ?? null
}
