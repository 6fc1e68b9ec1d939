import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { RaftStatus } from '../../etcd/raft/status.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import { formatRequestForDisplay } from '../../model/input/command-text.ts'
import {
  MAX_LISTED_ENTRIES,
  type MessageDetails,
  type MessageFate,
  type ReceiverState,
} from '../../model/panels/message.ts'
import type { SimFlight } from '../../sim/cluster/flight.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { summarizeEntry } from '../../sim/cluster/summarize-entry.ts'
import { findLastEvent } from '../explain/explain-context.ts'
import type { SeekableRun } from '../seekable-run.ts'
import { maskObjectFields } from '../../model/events/abridge.ts'
import { classifyReaction, findEvent } from './message-reaction.ts'

type EndEvent = TraceEventOf<'received'> | TraceEventOf<'dropped'>

/** Details by the event that ended the message. An open card is queried repeatedly during playback, and replays are slow. */
const endedMessages = new WeakMap<EndEvent, MessageDetails>()

/**
 * Describes message `id` as of `sim`'s position. A delivery is replayed, so that the result is what the receiver really
 * did. Returns null if the run has no such message as far as it has been simulated.
 */
export function buildMessageDetails(run: SeekableRun, sim: Simulation, id: number): MessageDetails | null {
  const flight = sim.flights.get(id)
  if (flight !== undefined) {
    const { arrivesAt, diesAt, to } = flight
    const isQueued = diesAt < 0 && arrivesAt <= sim.pos.at && sim.cluster.find(to)?.status === 'paused'
    return describeFlight(
      sim,
      flight,
      isQueued ? { kind: 'queued' } : { kind: 'in-flight', arrivesAt, isDoomed: diesAt >= 0 },
    )
  }
  const isAhead = id > sim.cluster.messages
  const { trace } = isAhead ? run.peek(run.reach) : sim
  const end = trace.findLast((event) => 'msg' in event && event.msg === id) as
    | EndEvent
    | TraceEventOf<'sent'>
    | null
  if (end === null) return null
  if (end.kind !== 'sent' && !isAhead) {
    const details = endedMessages.get(end) ?? describeEnded(run, sim, end)
    if (details !== null) endedMessages.set(end, details)
    return details
  }
  const then = run.peek(end.kind === 'sent' ? end : trace.at(end.sent))
  const sent = then.flights.get(id)
  return sent === undefined ? null : describeFlight(then, sent, { kind: 'not-sent' })
}

function describeEnded(run: SeekableRun, { trace }: Simulation, end: EndEvent): MessageDetails | null {
  const { at, seq } = end
  const before = run.peek({ at, seq: seq - 1 })
  const flight = before.flights.get(end.msg)
  if (flight === undefined) return null
  if (end.kind === 'dropped') return describeFlight(before, flight, { kind: 'dropped', at, why: end.why })
  const events: TraceEvent[] = []
  for (let id = end.id + 1; id < trace.length && trace.at(id).at === at && trace.at(id).seq === seq; id++)
    events.push(trace.at(id))
  const server = before.cluster.find(flight.to)?.server ?? null
  if (server === null) {
    const completesRequest = findEvent(events, 'client-done')?.request === flight.request
    return describeFlight(before, flight, { kind: 'reached-client', at, completesRequest })
  }
  const was = server.node.status()
  const now = run.peek(end).member(flight.to).server?.node.status() ?? null
  const { message } = flight
  const isSenderRemoved = message !== null && server.membership.isRemoved(message.from)
  const tally = findEvent(events, 'tally')
  return describeFlight(before, flight, {
    kind: 'delivered',
    at,
    reaction:
      now === null
        ? 'fatal'
        : isSenderRemoved
          ? 'sender-removed'
          : classifyReaction({ flight, before: was, after: now, events, config: server.options.config }),
    before: toReceiverState(before, was, message?.from),
    after: toReceiverState(before, now ?? was, message?.from),
    firstAppended: findEvent(events, 'appended')?.first ?? 0,
    ownTerm: findEvent(events, 'append-rejected')?.ownTerm ?? 0,
    grants: tally?.grants ?? 0,
    quorum: tally?.quorum ?? 0,
  })
}

function describeFlight(
  sim: Simulation,
  { sent, message, request }: SimFlight,
  fate: MessageFate,
): MessageDetails {
  const hasEntries = message?.type === 'MsgApp' || message?.type === 'MsgProp'
  const snapshot = message?.snapshot?.metadata
  const asked =
    message === null ? findLastEvent(sim.trace, 'client-sent', (event) => event.request === request) : null
  return {
    sent,
    entries: hasEntries
      ? message.entries
          .slice(0, MAX_LISTED_ENTRIES)
          .map((entry) => maskObjectFields(summarizeEntry(sim.cluster, entry)))
      : [],
    rejectHint: message?.rejectHint ?? 0,
    snapshot: snapshot === undefined ? null : { index: snapshot.index, term: snapshot.term },
    command: asked === null ? '' : formatRequestForDisplay(asked.what, 'full'),
    fate,
  }
}

function toReceiverState(sim: Simulation, status: RaftStatus, sender: Id64 | undefined): ReceiverState {
  const progress = status.role === 'leader' ? status.progress.find(({ id }) => id === sender) : undefined
  return {
    role: status.role,
    term: status.term,
    votedFor: status.vote === ID_NONE ? null : sim.nameOf(status.vote),
    leader: status.lead === ID_NONE ? null : sim.nameOf(status.lead),
    commit: status.committed,
    last: { index: status.lastIndex, term: status.lastTerm },
    match: progress?.match ?? null,
    next: progress?.next ?? null,
  }
}
