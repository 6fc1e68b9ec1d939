import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { RaftStatus } from '../../etcd/raft/status.ts'
import type { TraceEvent, TraceEventOf, TraceEventKind } from '../../model/events/trace.ts'
import { formatRequestForDisplay } from '../../model/input/command-text.ts'
import {
  MAX_LISTED_ENTRIES,
  type MessageDetails,
  type MessageFate,
  type ReceiverState,
  type MessageReaction,
} from '../../model/panels/message.ts'
import type { SimFlight } from '../../sim/cluster/flight.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { findLastEvent } from '../explain/explain-context.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { maskObjectFields } from '../../model/events/abridge.ts'
import type { Message } from '../../etcd/pb/raftpb.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'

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
    const isQueued = diesAt < 0 && arrivesAt <= sim.pos.at && sim.findMember(to)?.status === 'paused'
    return describeFlight(
      sim,
      flight,
      isQueued ? { kind: 'queued' } : { kind: 'in-flight', arrivesAt, isDoomed: diesAt >= 0 },
    )
  }
  const isAhead = id > sim.messageCount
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
  const server = before.findMember(flight.to)?.server ?? null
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
          .map((entry) => maskObjectFields(sim.summarizeEntry(entry)))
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

/** The step in which a member received a message: its Raft state on both sides, and the events in between. */
interface DeliveryStep {
  readonly flight: SimFlight
  readonly before: RaftStatus
  readonly after: RaftStatus
  readonly events: readonly TraceEvent[]
  /** The receiver's own settings. */
  readonly config: Pick<ClusterConfig, 'checkQuorum' | 'preVote' | 'rulesOff'>
}

/** Names the branch that the receiver took. The checks are in the order of `etcd/raft/step.ts`. */
function classifyReaction(step: DeliveryStep): MessageReaction {
  const { flight, before, after, events, config } = step
  const m = flight.message
  if (m === null) return classifyClientRequest(step)
  const vote = findEvent(events, 'vote')
  if (vote !== undefined) {
    if (vote.reason !== null) return `vote-${vote.reason}`
    return vote.pre ? 'pre-vote-granted' : vote.votedFor === null ? 'vote-granted' : 'vote-repeated'
  }
  const isResponse = m.type.endsWith('Resp')
  if (isResponse && !before.progress.some(({ id }) => id === m.from)) return 'sender-unknown'
  if (m.term !== 0 && m.term < before.term) {
    const isFromLeader = m.type === 'MsgApp' || m.type === 'MsgHeartbeat'
    const checksQuorum = config.checkQuorum && !config.rulesOff.includes('check-quorum')
    const hasPreVote = config.preVote && !config.rulesOff.includes('pre-vote')
    return isFromLeader && (checksQuorum || hasPreVote) ? 'stale-leader' : 'stale-term'
  }
  const tally = findEvent(events, 'tally')
  if (isResponse && tally === undefined && after.term > before.term) return 'newer-term'
  const isLeader = after.role === 'leader'
  switch (m.type) {
    case 'MsgVoteResp':
    case 'MsgPreVoteResp': {
      if (tally === undefined) return 'vote-late'
      const election = findEvent(events, 'election')
      if (election?.result === 'lost') return 'election-lost'
      if (election !== undefined) return election.pre ? 'pre-vote-won' : 'election-won'
      return before.votes.some(([id]) => id === m.from) ? 'vote-duplicate' : 'vote-counted'
    }
    case 'MsgApp':
      return isLeader ? 'wrong-role' : classifyAppend(m, step)
    case 'MsgHeartbeat':
      return isLeader ? 'wrong-role' : 'heartbeat'
    case 'MsgSnap': {
      if (isLeader) return 'wrong-role'
      if (after.committed === before.committed) return 'snapshot-ignored'
      const isRestored = events.some(
        (event) => event.kind === 'log-line' && event.text.includes('restored snapshot'),
      )
      return isRestored ? 'snapshot-installed' : 'snapshot-known'
    }
    case 'MsgAppResp':
    case 'MsgHeartbeatResp':
      return before.role === 'leader' ? classifyAck(m, step) : 'wrong-role'
    case 'MsgProp':
      if (isLeader) return after.lastIndex > before.lastIndex ? 'proposal-appended' : 'proposal-dropped'
      return after.lead === ID_NONE ? 'no-leader' : 'forwarded'
    case 'MsgReadIndex':
      return isLeader ? 'read-requested' : after.lead === ID_NONE ? 'no-leader' : 'forwarded'
    case 'MsgReadIndexResp':
      return before.role === 'follower' ? 'read-index' : 'wrong-role'
    case 'MsgTimeoutNow':
      return findEvent(events, 'campaign') === undefined ? 'cannot-campaign' : 'campaigns'
    case 'MsgTransferLeader':
      return after.leadTransferee === m.from && before.leadTransferee !== m.from
        ? 'transfer-started'
        : 'transfer-ignored'
    default:
      return 'wrong-role'
  }
}

function classifyAppend(m: Message, { before, events }: DeliveryStep): MessageReaction {
  const rejection = findEvent(events, 'append-rejected')
  if (rejection !== undefined) return rejection.ownTerm === 0 ? 'append-gap' : 'append-conflict'
  if (findEvent(events, 'truncated') !== undefined) return 'truncated'
  if (findEvent(events, 'appended') !== undefined) return 'appended'
  // etcd skips such a message without looking at its entries, so those above the commit index may be missing.
  if (m.index < before.committed && (m.entries.length === 0 || m.index + m.entries.length > before.committed))
    return 'append-below-commit'
  return m.entries.length === 0 ? 'append-empty' : 'append-known'
}

function classifyAck(m: Message, { before, after }: DeliveryStep): MessageReaction {
  const [was, now] = [before, after].map(({ progress }) => progress.find(({ id }) => id === m.from))
  if (m.type === 'MsgHeartbeatResp')
    return (was?.match ?? 0) < before.lastIndex ? 'heartbeat-ack-behind' : 'heartbeat-ack'
  if (m.reject) {
    // The conditions of `Progress.maybeDecrTo`.
    const isCurrent = was?.state === 'StateReplicate' ? m.index > was.match : m.index + 1 === was?.next
    return isCurrent ? 'rejection-backs-up' : 'rejection-stale'
  }
  if (after.committed > before.committed) return 'ack-commits'
  return now?.match === was?.match ? 'ack-duplicate' : 'ack-advances'
}

function classifyClientRequest({ flight: { request }, events }: DeliveryStep): MessageReaction {
  if (findEvent(events, 'appended')?.entries.some(({ asked }) => asked?.request === request) === true)
    return 'proposal-appended'
  const sent = events.find((event) => event.kind === 'sent' && event.request === request)
  if (sent?.kind !== 'sent') return 'request-received'
  return sent.type === 'ClientReply' ? 'request-answered' : 'forwarded'
}

function findEvent<K extends TraceEventKind>(
  events: readonly TraceEvent[],
  kind: K,
): TraceEventOf<K> | undefined {
  return events.find((event): event is TraceEventOf<K> => event.kind === kind)
}
