import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { SimFrame, SimFrameBatch, ClientPatch, WorldPatch } from '../../model/protocol/messages.ts'
import { isServerLogLine, type ServerLogLine } from '../../model/frames/server-log.ts'
import type { EntryView, Flight, World, ClientView } from '../../model/frames/world.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'
import type { Name } from '../../model/name.ts'
import { isNotableEvent, isUserAction } from '../../model/events/event-display.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { violationsToTraceEvents } from '../run/run-analyzer.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { buildEndedFlightView, buildActiveFlightView } from './flight.ts'
import { abridgeEvent } from '../../model/events/abridge.ts'
import { buildWorldFromSim } from './world.ts'
import { reuseIfEqual } from './reuse-if-equal.ts'
import type { StorageStep } from '../../model/frames/storage.ts'
import type { StorageRecorder } from './storage-steps.ts'

/** The number of events that a frame of many steps carries. The page shows no more than the last ones anyway. */
const MAX_BATCHED_EVENTS = 500

/**
 * Converts a run's steps into frames for the page: state patches plus events. Starts from a reset and never emits a
 * step twice, so the run may seek back and forth underneath it.
 */
export class SimFrameBuilder {
  private readonly storage: StorageRecorder | null
  private writtenPos: Pos
  private world: World
  private traced: number
  private markers: number
  private entries: number
  /** The position up to which the page has the run's activities. */
  private recognizedTo: Pos
  private frames: SimFrame[] = []
  private replayedEntries: EntryView[] = []
  private serverLogLines: ServerLogLine[] = []
  private storageSteps: StorageStep[] = []
  private readonly flights = new Map<number, Flight>()
  /** Messages in flight, as last sent to the page. */
  private readonly live = new Map<number, Flight>()
  /** Each member's next tick time, as of the last frame. */
  private readonly ticks: SimMicros[] = []
  private readonly epoch: number
  private readonly run: SeekableRun

  constructor(epoch: number, run: SeekableRun, world: World, storage: StorageRecorder | null = null) {
    this.storage = storage
    this.epoch = epoch
    this.run = run
    this.world = world
    this.writtenPos = run.sim.pos
    this.traced = run.sim.trace.length
    this.markers = run.history.markerCount
    this.entries = run.history.entries.count
    this.recognizedTo = run.reach
    for (const flight of run.sim.flights.values()) this.live.set(flight.id, buildActiveFlightView(flight))
  }

  /**
   * Called after a step. Writes a frame, or merges the step into the next frame if that falls in the same `grain` µs
   * interval.
   */
  writeChanges(sim: Simulation, grain: SimMicros): void {
    if (comparePos(sim.pos, this.writtenPos) <= 0) return
    const next = grain > 0 ? sim.nextAt() : null
    if (next !== null && Math.floor(next / grain) === Math.floor(sim.pos.at / grain)) return
    const happened = sim.trace.since(this.traced)
    this.writtenPos = sim.pos
    this.traced = sim.trace.length
    const { run } = this
    const events =
      grain > 0
        ? happened.filter(isNotableEvent).slice(-MAX_BATCHED_EVENTS)
        : happened.filter(
            (event) => event.kind !== 'log-line' && (event.kind !== 'input' || isUserAction(event)),
          )
    this.trackFlights(sim, happened, grain > 0 ? (events[0]?.id ?? 0) : null)
    for (const event of happened) {
      if (isServerLogLine(event)) this.serverLogLines.push(event)
      else if (event.kind === 'appended') this.replayedEntries.push(...run.history.entries.evictedFrom(event))
    }
    const touched = this.touchedBy(sim, happened)
    const world = buildWorldFromSim(sim, run.analysisAt(sim.pos), this.world, (name) => touched.has(name))
    const patch = diffWorlds(this.world, world)
    const violations = this.newViolationEvents(sim, happened)
    const step = this.storage?.observe(sim, happened) ?? null
    if (step !== null) this.storageSteps.push(step)
    if (step === null && events.length === 0 && violations.length === 0 && world === this.world) return
    this.world = world
    this.frames.push({
      pos: sim.pos,
      hash: sim.hash(),
      eventCount: sim.trace.length,
      patch,
      events: [...events.map(abridgeEvent), ...violations],
    })
  }

  /** Returns everything not yet sent to the page, and clears the buffers. */
  flush(simulatedTo: SimMicros): SimFrameBatch {
    const { history } = this.run
    const report: SimFrameBatch = {
      kind: 'frames',
      epoch: this.epoch,
      frames: this.frames,
      flights: [...this.flights.values()],
      entries: [...this.replayedEntries, ...history.entries.since(this.entries)],
      markers: history.markersSince(this.markers),
      serverLogLines: this.serverLogLines,
      activities: this.run.listActivities(this.recognizedTo),
      storage: this.storageSteps,
      simulatedTo,
      earliestAt: this.run.earliestAt,
      memoryFullAt: this.run.memoryFullAt,
    }
    this.storageSteps = []
    this.frames = []
    this.replayedEntries = []
    this.serverLogLines = []
    this.flights.clear()
    this.markers = Math.max(this.markers, history.markerCount)
    this.entries = Math.max(this.entries, history.entries.count)
    this.recognizedTo = this.run.reach
    return report
  }

  /** Returns the members whose view may have changed: those named in an event, or that ticked. */
  private touchedBy(sim: Simulation, happened: readonly TraceEvent[]): ReadonlySet<Name> {
    const touched = new Set<Name>()
    for (const event of happened) {
      if (isUserAction(event)) return new Set(sim.members.map(({ name }) => name))
      if ('member' in event) touched.add(event.member)
      if (event.kind === 'configured') touched.add(event.subject)
      if (event.kind === 'sent' || event.kind === 'received' || event.kind === 'dropped') {
        touched.add(event.from)
        touched.add(event.to)
      }
    }
    for (const [i, { name, nextTickAt }] of sim.members.entries()) {
      if (this.ticks[i] !== nextTickAt) touched.add(name)
      this.ticks[i] = nextTickAt
    }
    return touched
  }

  /**
   * Records messages that were sent, ended or rescheduled by an action. Fast playback omits heartbeats, and new messages
   * before the trace ID `coarseFrom`.
   */
  private trackFlights(sim: Simulation, happened: readonly TraceEvent[], coarseFrom: number | null): void {
    for (const event of happened) {
      if (coarseFrom !== null && !isNotableEvent(event)) continue
      if (event.kind === 'sent') {
        const flight = sim.flights.get(event.msg)
        if (flight !== undefined) this.recordFlight(buildActiveFlightView(flight))
      } else if (event.kind === 'received' || event.kind === 'dropped') {
        if (event.id < (coarseFrom ?? 0) && !this.live.has(event.msg)) continue
        this.recordFlight(buildEndedFlightView(sim, event, this.live.get(event.msg)?.delayed ?? false))
        this.live.delete(event.msg)
      } else if (isUserAction(event)) {
        for (const flight of sim.flights.values()) this.recordFlight(buildActiveFlightView(flight))
      }
    }
  }

  private recordFlight(flight: Flight): void {
    const before = this.live.get(flight.id)
    if (before !== undefined && reuseIfEqual(before, flight) === before) return
    this.live.set(flight.id, flight)
    this.flights.set(flight.id, flight)
  }

  private newViolationEvents(sim: Simulation, happened: readonly TraceEvent[]): readonly TraceEvent[] {
    const before = this.traced - happened.length
    return violationsToTraceEvents(
      this.run.violations.filter(
        ({ traced, pos }) => traced > before && traced <= this.traced && comparePos(pos, sim.pos) <= 0,
      ),
    )
  }
}

/** Returns the patch that turns one world into the next. Unchanged parts of `after` must be those of `before`. */
function diffWorlds(before: World, after: World): WorldPatch {
  if (before === after) return {}
  const members = after.members.flatMap((member, i) => {
    const old = before.members[i]
    if (member === old) return []
    return old?.name === member.name ? { ...changedFields(old, member), name: member.name } : member
  })
  const clients = after.clients.flatMap((client, i) =>
    client === before.clients[i] ? [] : diffClients(before.clients[i], client),
  )
  return {
    ...(members.length > 0 && { members }),
    ...(after.links !== before.links && { links: after.links }),
    ...(clients.length > 0 && { clients }),
    ...(after.cluster !== before.cluster && { cluster: changedFields(before.cluster, after.cluster) }),
    ...(after.violations !== before.violations && { violations: after.violations }),
  }
}

/** Returns the fields that differ. One that `after` lacks is undefined. */
function changedFields<T extends object>(before: T, after: T): Partial<T> {
  const changed: Partial<T> = {}
  for (const key in after)
    if (reuseIfEqual(before[key], after[key]) !== before[key]) changed[key] = after[key]
  for (const key in before) if (!(key in after)) changed[key] = after[key]
  return changed
}

function diffClients(before: ClientView | undefined, after: ClientView): ClientPatch {
  const known = new Map(before?.name === after.name ? before.requests.map((one) => [one.request, one]) : [])
  const requests = after.requests.map((one) => {
    const old = known.get(one.request)
    return old === undefined ? one : { ...changedFields(old, one), request: one.request }
  })
  return { ...after, requests }
}
