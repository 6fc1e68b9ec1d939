import type { TraceEvent } from '../../model/events/trace.ts'
import { findRequestObstacle } from '../../model/frames/request-obstacle.ts'
import type { RequestObstacle, World } from '../../model/frames/world.ts'
import { isRemoteClientName } from '../../model/input/client-name.ts'
import { isStreamingRequest } from '../../model/input/client-request.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { WriteOutcomeIndex } from '../explain/write-outcomes.ts'
import { findProgress } from './request-status.ts'
import { buildWorldFromSim } from './world.ts'

/** How often a waiting request is looked at. A healthy one is done sooner. */
const SAMPLE_MICROS: SimMicros = 250_000

/** Remembers what was in the way of the user's requests while they waited, because the last obstacle may be no cause. */
export class RequestObstacleIndex {
  /** By request, each list in the order of its trace IDs. */
  private readonly samples = new Map<number, { readonly id: number; readonly obstacle: RequestObstacle }[]>()

  constructor(private readonly outcomes: WriteOutcomeIndex) {}

  observe({ id, at }: TraceEvent, sim: Simulation): void {
    const tick = at - (at % SAMPLE_MICROS)
    if (id <= sim.trace.firstRetainedId || sim.trace.at(id - 1).at >= tick) return
    const waiting = sim.clients
      .flatMap(({ name, requests }) => (isRemoteClientName(name) ? [] : requests))
      .filter((one) => one.state === 'waiting' && one.isForeground && !isStreamingRequest(one.what))
      .filter(({ sentAt }) => sentAt <= at - SAMPLE_MICROS)
    if (waiting.length === 0) return
    const world = this.buildWorld(sim)
    for (const { request } of waiting) {
      const obstacle = this.findNow(request, sim, world)
      if (obstacle !== null)
        this.samples.set(request, [...(this.samples.get(request) ?? []), { id, obstacle }])
    }
  }

  /** Returns why a request has just ended without a reply. For a timeout, that is what was in its way for the longest. */
  findCause(request: number, hasTimedOut: boolean, sim: Simulation): RequestObstacle | null {
    const last = this.findNow(request, sim, this.buildWorld(sim))
    if (!hasTimedOut) return last
    const all = [
      ...(this.samples.get(request) ?? []).map(({ obstacle }) => obstacle),
      ...(last ? [last] : []),
    ]
    const counts = new Map<string, { readonly obstacle: RequestObstacle; readonly count: number }>()
    for (const obstacle of all) {
      const key = `${obstacle.kind} ${obstacle.member}`
      counts.set(key, { obstacle, count: (counts.get(key)?.count ?? 0) + 1 })
    }
    return [...counts.values()].toSorted((a, b) => b.count - a.count)[0]?.obstacle ?? null
  }

  /** Discards event `id` and all later events. */
  truncateFrom(id: number): void {
    for (const samples of this.samples.values()) while ((samples.at(-1)?.id ?? -1) >= id) samples.pop()
  }

  /** Discards the requests that were last looked at before event `id`. */
  forgetBefore(id: number): void {
    for (const [request, samples] of this.samples)
      if ((samples.at(-1)?.id ?? -1) < id) this.samples.delete(request)
  }

  private buildWorld(sim: Simulation): World {
    return buildWorldFromSim(sim, { violations: [], checkers: 0, outcomes: this.outcomes })
  }

  /** Returns what is in the way of a request, or would be if its client were still waiting. */
  private findNow(request: number, sim: Simulation, world: World): RequestObstacle | null {
    const found = world.clients.flatMap(({ requests }) => requests).find((one) => one.request === request)
    if (found === undefined) return null
    const progress = findProgress(request, sim, this.outcomes)
    // A write that reached no log is lost only because its client has given up.
    const status = progress?.kind === 'appended' && found.status?.kind === 'lost' ? found.status : progress
    return findRequestObstacle({ ...found, state: 'waiting', status }, world)
  }
}
