import { type ClientRequest, samplePair } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { PlanObstacle } from '../../model/steps/plan.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import { contactFor } from './contact.ts'
import type { Rehearsal } from './rehearsal.ts'

/** The time between two writes of a burst. Pacing treats writes up to 100 ms apart as one burst. */
export const BURST_MICROS: SimMicros = 80_000
/** A burst gives up after this many writes. An entry takes at least 50 bytes of a segment, so they reach any `MAX_LIMITS`. */
export const MAX_WRITES = 200
const MAX_LIMITS = { walSegmentBytes: 8192, snapshotCount: 100, snapshotCatchUpEntries: 50 } as const

/** Returns an obstacle if one of `limits` is too large for a burst of writes to reach. */
export function requireSmallLimits(
  { sim: { config } }: Rehearsal,
  ...limits: readonly (keyof typeof MAX_LIMITS)[]
): PlanObstacle | null {
  const why = limits.find((limit) => config[limit] > MAX_LIMITS[limit])
  return why === undefined ? null : { why, limit: config[why] }
}

/** Returns the pause after write `i` of a burst. The first two go together, so that playback follows neither in detail. */
export function gapAfter(i: number): SimMicros {
  return i === 0 ? 0 : BURST_MICROS
}

export function sampleWrite({ sim }: Rehearsal): ClientRequest {
  return { verb: 'put', ...samplePair(sim.requestCount) }
}

/** Returns why a request has not succeeded. */
export function obstacleOf(request: SimRequest | undefined): PlanObstacle {
  return request?.state === 'error'
    ? { why: 'write-rejected', text: request.error ?? request.text }
    : { why: 'not-found' }
}

/** Sends a request for `member`'s storage, and waits for the reply. */
export function call(rehearsal: Rehearsal, member: Name, request: ClientRequest): SimRequest | undefined {
  return rehearsal.call(request, contactFor(rehearsal, member) ?? member, rehearsal.electionMicros)
}

/** Sends sample writes until `isDone` holds. Returns null then, or the obstacle if writes fail or do not reach `member`. */
export function writeUntil(rehearsal: Rehearsal, member: Name, isDone: () => boolean): PlanObstacle | null {
  const revision = (): number => rehearsal.sim.member(member).server?.kv.rev ?? 0
  let progress = { revision: revision(), at: rehearsal.now }
  for (let i = 0; i < MAX_WRITES && !isDone(); i++) {
    const sent = rehearsal.send(sampleWrite(rehearsal), contactFor(rehearsal, member) ?? member)
    rehearsal.waitUntil(isDone, gapAfter(i))
    if (revision() > progress.revision) progress = { revision: revision(), at: rehearsal.now }
    if (sent()?.state === 'error') return obstacleOf(sent())
    if (rehearsal.now - progress.at > rehearsal.electionMicros / 2)
      return obstacleOf(rehearsal.requests.findLast(({ state }) => state !== 'waiting'))
  }
  return isDone() ? null : { why: 'not-found' }
}
