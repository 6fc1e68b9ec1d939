import { defined } from '../../base/assert.ts'
import type { SimFlight } from '../../sim/cluster/flight.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { Flight } from '../../model/frames/world.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import type { MessageDropReason } from '../../model/events/network.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'

/** How long a finished flight is still included in a reset, while its trail fades. */
const LINGER = 1_000_000

type Drop = { readonly at: SimMicros; readonly why: MessageDropReason } | null

/** Builds the view of an in-flight message, with its currently scheduled arrival or drop. */
export function buildActiveFlightView(flight: SimFlight): Flight {
  const died: Drop =
    flight.diesAt < 0 ? null : { at: flight.diesAt, why: defined(flight.why, 'a dying message has a reason') }
  return flightOf(flight.sent, flight.arrivesAt, died, flight.delayed)
}

/** Builds the view of the flight that a `received` or `dropped` event ended. */
export function buildEndedFlightView(
  sim: Simulation,
  end: TraceEventOf<'received'> | TraceEventOf<'dropped'>,
  delayed: boolean,
): Flight {
  const died: Drop = end.kind === 'dropped' ? { at: end.at, why: end.why } : null
  const sent = sentEvent(sim, end.sent)
  // A dropped message keeps the time at which it would have arrived, which says how far it got.
  return flightOf(sent, died === null ? end.at : Math.max(end.at, sent.arrivesAt), died, delayed)
}

/** Returns the messages in flight and those that ended within the last simulated second, sorted by ID. */
export function buildRecentFlightViews(sim: Simulation): readonly Flight[] {
  const out: Flight[] = []
  const { trace } = sim
  for (let id = trace.length - 1; id >= trace.firstRetainedId; id--) {
    const event = trace.at(id)
    if (event.at < sim.pos.at - LINGER) break
    if (event.kind === 'received' || event.kind === 'dropped')
      out.push(buildEndedFlightView(sim, event, false))
  }
  for (const flight of sim.flights.values()) out.push(buildActiveFlightView(flight))
  return out.sort((a, b) => a.id - b.id)
}

function flightOf(sent: TraceEventOf<'sent'>, arrivesAt: SimMicros, dropped: Drop, delayed: boolean): Flight {
  const pos: Pos = { at: sent.at, seq: sent.seq }
  return {
    id: sent.msg,
    type: sent.type,
    from: sent.from,
    to: sent.to,
    term: sent.term,
    index: sent.index,
    logTerm: sent.logTerm,
    commit: sent.commit,
    entries: sent.entries,
    entriesTerm: sent.entriesTerm,
    reject: sent.reject,
    reads: sent.reads,
    request: sent.request,
    sent: pos,
    arrivesAt,
    dropped,
    delayed,
  }
}

function sentEvent(sim: Simulation, id: number): TraceEventOf<'sent'> {
  const event: TraceEvent = sim.trace.at(id)
  if (event.kind !== 'sent') throw new TypeError(`trace event ${id} is not a sent event`)
  return event
}
