import type { TraceEvent } from '../../model/events/trace.ts'
import {
  MAX_SEQUENCE_FLIGHTS,
  type SequenceData,
  type SequenceEvent,
  type SequenceQuery,
} from '../../model/protocol/view/sequence.ts'
import type { Flight } from '../../model/protocol/view/world.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { buildActiveFlightView, buildEndedFlightView } from '../views/flight.ts'

/** Collects the sequence view's messages and events by reading the trace backward from `to`, the simulation's time. */
export function buildSequenceData(
  sim: Simulation,
  { since, hasHeartbeats }: SequenceQuery,
  to = sim.pos.at,
): SequenceData {
  const { trace } = sim
  const isShown = ({ type, reads }: Flight): boolean =>
    hasHeartbeats || reads || (type !== 'MsgHeartbeat' && type !== 'MsgHeartbeatResp')
  const flights = [...sim.flights.values()].map((one) => buildActiveFlightView(sim, one)).filter(isShown)
  const events: SequenceEvent[] = []
  let from = since
  let change: TraceEvent | null = null
  for (let id = trace.length - 1; id >= trace.firstRetainedId; id--) {
    const event = trace.at(id)
    if (event.at < from) break
    if (flights.length >= MAX_SEQUENCE_FLIGHTS) from = event.at
    if (event.kind === 'term' || event.kind === 'role') change = event
    if (isSequenceEvent(event)) events.push(event)
    if (event.kind !== 'received' && event.kind !== 'dropped') continue
    const flight = buildEndedFlightView(sim, event, false)
    if (isShown(flight) || (change?.at === event.at && change.seq === event.seq)) flights.push(flight)
  }
  return { from, to, flights: flights.sort((a, b) => a.id - b.id), events: events.reverse() }
}

function isSequenceEvent(event: TraceEvent): event is SequenceEvent {
  switch (event.kind) {
    case 'role':
      return event.from === 'leader'
    case 'election':
      return event.result === 'won' && !event.pre
    case 'committed':
      return event.leads
    case 'started':
      return event.at > 0
    case 'campaign':
    case 'crashed':
    case 'stopped':
    case 'paused':
    case 'resumed':
    case 'client-sent':
      return true
    default:
      return false
  }
}
