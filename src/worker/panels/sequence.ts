import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import {
  MAX_SEQUENCE_FLIGHTS,
  type SequenceData,
  type SequenceEvent,
  type SequenceQuery,
} from '../../model/panels/sequence.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { abridgeEvent } from '../../model/events/abridge.ts'
import { buildActiveFlightView, buildEndedFlightView } from '../frames/flight.ts'

type SentEvent = TraceEventOf<'sent'>

/** How many trace events to search for an earlier message. Without one, a message is not folded. */
const LOOK_BACK = 1000

/** Collects the sequence view's messages and events by reading the trace backward from `to`, the simulation's time. */
export function buildSequenceData(
  sim: Simulation,
  { since, hasHeartbeats }: SequenceQuery,
  to = sim.pos.at,
): SequenceData {
  const { trace } = sim
  const isShown = (sent: SentEvent): boolean => hasHeartbeats || !isHeartbeat(sim, sent)
  const flights = [...sim.flights.values()]
    .filter(({ sent }) => isShown(sent))
    .map((one) => buildActiveFlightView(one))
  const events: SequenceEvent[] = []
  let from = trace.firstRetainedId === 0 ? since : Math.max(since, trace.get(trace.firstRetainedId)?.at ?? to)
  let effect: TraceEvent | null = null
  for (let id = trace.length - 1; id >= trace.firstRetainedId; id--) {
    const event = trace.at(id)
    if (event.at < from) break
    if (flights.length >= MAX_SEQUENCE_FLIGHTS) from = event.at
    if (isVisibleEffect(event)) effect = event
    if (isSequenceEvent(event)) events.push(abridgeEvent(event))
    if (event.kind !== 'received' && event.kind !== 'dropped') continue
    const hasEffect = effect?.at === event.at && effect.seq === event.seq
    if (hasEffect || isShown(trace.at(event.sent) as SentEvent))
      flights.push(buildEndedFlightView(sim, event, false))
  }
  return { from, to, flights: flights.sort((a, b) => a.id - b.id), events: events.reverse() }
}

/** Returns whether a message is a heartbeat in the paper's sense, or the response to one: it carries nothing new but the commit index. */
function isHeartbeat(sim: Simulation, sent: SentEvent): boolean {
  const { type, from, to, term, index } = sent
  if (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') return !sent.reads
  if ((type !== 'MsgApp' && type !== 'MsgAppResp') || sent.entries > 0 || sent.reject) return false
  const earlier = findSentBefore(sim, sent, (one) => one.type === type && one.from === from && one.to === to)
  if (earlier?.term !== term || earlier.reject || earlier.index + earlier.entries !== index) return false
  if (type === 'MsgApp') return true
  // The response to a duplicate or a retransmission repeats the index too.
  const isAppend = (one: SentEvent) =>
    one.type === 'MsgApp' && one.to === from && one.arrivesAt <= sent.at && one.index + one.entries === index
  return findSentBefore(sim, sent, isAppend)?.entries === 0
}

function findSentBefore(
  { trace }: Simulation,
  { id }: SentEvent,
  matches: (sent: SentEvent) => boolean,
): SentEvent | null {
  for (let i = id - 1; i >= Math.max(trace.firstRetainedId, id - LOOK_BACK); i--) {
    const event = trace.at(i)
    if (event.kind === 'sent' && matches(event)) return event
  }
  return null
}

/** Returns whether the diagram shows an event, and so needs the message that caused it. */
function isVisibleEffect(event: TraceEvent): boolean {
  if (event.kind === 'sent') return event.reject || event.type === 'ClientReply'
  return event.kind === 'term' || event.kind === 'role' || (event.kind === 'committed' && event.leads)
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
    case 'client-done':
      return true
    default:
      return false
  }
}
