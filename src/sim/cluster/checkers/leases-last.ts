import { hexOf, parseId64 } from '../../../base/id64.ts'
import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import type { Name } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import { findRequest } from '../requests.ts'
import type { Simulation } from '../simulation.ts'
import { violation, type Checker, type CheckerKind, type Violation } from './checker.ts'
import { heardAnswer } from './heard-answer.ts'

const NAME = 'leases-last'
const HEARS = [
  'input',
  'client-sent',
  'client-heard',
  'client-done',
  'client-again',
  'lease-expired',
  'applied',
] as const
type Heard = (typeof HEARS)[number]

/**
 * A client may count on a lease for the time that it was told, from when it asked. Whoever is cut off renews until it notices that it
 * does not lead any more, within two election time-outs (etcd's issue 18439): so much less counts, and more where its clock is slow. Only for a member whose own
 * clock is fast does time run out sooner.
 */
export const leasesLast: CheckerKind = {
  name: NAME,
  claim: 'a lease that is renewed in time is not revoked',
  hears: HEARS,
  create: () => checker(new Map(), new Map(), new Set(), []),
}

/** A stretch in which a machine's clock was fast or slow; it may last still. */
interface Untrue {
  readonly member: Name
  readonly percent: number
  readonly until: SimMicros
}

/** `told`: until when each lease lasts; `early`: those whose revocation was proposed before. */
function checker(
  told: Map<string, SimMicros>,
  asked: Map<number, { readonly at: SimMicros; readonly heard: number }>,
  early: Set<string>,
  untrue: readonly Untrue[],
): Checker<Heard> {
  return {
    observe(events, sim) {
      const found: Violation[] = []
      for (const event of events) {
        if (event.kind === 'input' && event.input.kind === 'clock') {
          const { member, percent } = event.input
          untrue = untrue.map((one) =>
            one.member === member ? { ...one, until: Math.min(one.until, event.at) } : one,
          )
          if (percent !== 100) untrue = [...untrue, { member, percent, until: Infinity }]
        }
        if (event.kind === 'client-sent') {
          const { what, request, at } = event
          if (what.verb === 'lease-grant' || what.verb === 'lease-keep-alive')
            asked.set(request, { at, heard: 0 })
          // Whoever takes it away himself counts on nothing.
          if (what.verb === 'lease-revoke') told.set(leaseText(what.id), 0)
        } else if (event.kind === 'client-heard' || event.kind === 'client-done') {
          const before = asked.get(event.request)
          if (before === undefined) continue
          const heard = before.heard + 1
          const isEnd = event.kind === 'client-done'
          const answer = isEnd ? lastAnswer(sim, event.request) : heardAnswer(sim, event.request, heard)
          const ttl = learn(told, answer, before.at)
          if (isEnd) asked.delete(event.request)
          // A third of the time later it asks again.
          else asked.set(event.request, { at: event.at + ttl / 3, heard })
        } else if (event.kind === 'client-again') {
          const before = asked.get(event.request)
          if (before !== undefined) asked.set(event.request, { ...before, at: Math.min(before.at, event.at) })
        } else if (event.kind === 'lease-expired') {
          const grace = 2000 * sim.config.electionMs
          const lasts = told.get(event.lease) ?? 0
          const clocks = untrue.filter(({ until }) => until > lasts - event.ttl * 1_000_000 - grace)
          const isFast = clocks.some(({ member, percent }) => member === event.member && percent > 100)
          const slowest = Math.min(100, ...clocks.map(({ percent }) => percent))
          if (!isFast && event.at < lasts - (grace * 100) / slowest) early.add(event.lease)
        } else if (event.kind === 'applied' && event.entry === 'lease-revoke' && early.size > 0) {
          const { server } = sim.member(event.member)
          for (const lease of early) {
            if (server === null || server.api.lessor.all.some(({ id }) => hexOf(id) === lease)) continue
            early.delete(lease)
            const detail = `lease ${lease} was revoked, though its client had been told that it lasts`
            found.push(
              violation(NAME, event, {
                members: [event.member],
                index: event.index,
                term: event.term,
                detail,
              }),
            )
          }
        }
      }
      return found
    },
    clone: () => checker(new Map(told), new Map(asked), new Set(early), untrue),
  }
}

/** The time that the client was given. */
function learn(
  told: Map<string, SimMicros>,
  answer: ApiResponse | null | undefined,
  since: SimMicros,
): SimMicros {
  if (answer?.kind !== 'lease-grant' && answer?.kind !== 'lease-keep-alive') return 0
  const lease = hexOf(answer.id)
  const micros = Math.max(0, answer.ttl) * 1_000_000
  if (told.get(lease) !== 0) told.set(lease, micros === 0 ? 0 : since + micros)
  return micros
}

/** As the trace names it, however somebody typed it. */
function leaseText(typed: string): string {
  const id = parseId64(typed)
  return id === undefined ? typed : hexOf(id)
}

function lastAnswer(sim: Simulation, request: number): ApiResponse | null {
  return findRequest(sim.cluster, request)?.opened.response ?? null
}
