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

/** How often a waiting request is looked at between inputs. A healthy one is done sooner. */
const SAMPLE_MICROS: SimMicros = 250_000

/** What was in a request's way from a trace event on. */
interface Sample extends Pick<TraceEvent, 'id' | 'at'> {
  readonly obstacle: RequestObstacle | null
}

/** Remembers what was in the way of the user's requests while they waited, because the last obstacle may be no cause. */
export class RequestObstacleIndex {
  /** By request, each list in order. */
  private readonly samples = new Map<number, Sample[]>()

  constructor(private readonly outcomes: WriteOutcomeIndex) {}

  observe(event: TraceEvent, sim: Simulation): void {
    const { id, at } = event
    const isTick = id > sim.trace.firstRetainedId && sim.trace.at(id - 1).at < at - (at % SAMPLE_MICROS)
    const isFault = event.kind === 'input' && event.input.kind !== 'client'
    const sent = event.kind === 'client-sent' ? event.request : null
    if (!isTick && !isFault && sent === null) return
    const waiting = sim.clients
      .flatMap(({ name, requests }) => (isRemoteClientName(name) ? [] : requests))
      .filter((one) => one.state === 'waiting' && one.isForeground && !isStreamingRequest(one.what))
      .filter(({ request }) => isTick || isFault || request === sent)
    if (waiting.length === 0) return
    const world = this.buildWorld(sim)
    for (const { request } of waiting) {
      const [samples, obstacle] = [this.samples.get(request) ?? [], this.findNow(request, sim, world)]
      if (obstacle === null && samples.length === 0) continue
      samples.push({ id, at, obstacle })
      this.samples.set(request, samples)
    }
  }

  /** Returns why a request has just ended without a reply. For a timeout, that is what has lost it, or else what was in its way for the longest. */
  findCause(request: number, hasTimedOut: boolean, sim: Simulation): RequestObstacle | null {
    const last = this.findNow(request, sim, this.buildWorld(sim))
    if (!hasTimedOut || last?.kind === 'proposal-lost' || last?.kind === 'overwritten') return last
    const samples = this.samples.get(request) ?? []
    const totals = new Map<string, { readonly obstacle: RequestObstacle; readonly micros: SimMicros }>()
    for (const [i, { at, obstacle }] of samples.entries()) {
      if (obstacle === null) continue
      const key = `${obstacle.kind} ${obstacle.member}`
      const micros = (totals.get(key)?.micros ?? 0) + (samples[i + 1]?.at ?? sim.pos.at) - at
      totals.set(key, { obstacle, micros })
    }
    return [...totals.values()].toSorted((a, b) => b.micros - a.micros)[0]?.obstacle ?? last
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
    const obstacle = findRequestObstacle({ ...found, state: 'waiting', status }, world)
    // A member forwards to its leader without knowing that it is paused.
    const lead = world.members.find(({ name }) => name === found.to)?.lead
    const paused = world.members.find((one) => one.name === lead && one.status === 'paused')
    return obstacle?.kind === 'no-leader' && paused ? { kind: 'paused', member: paused.name } : obstacle
  }
}
