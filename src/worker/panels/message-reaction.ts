import { ID_NONE } from '../../base/id64.ts'
import type { RaftStatus } from '../../etcd/raft/status.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import type { Message } from '../../etcd/pb/raftpb.ts'
import type { MessageReaction } from '../../model/panels/message.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { SimFlight } from '../../sim/cluster/flight.ts'

/** The step in which a member received a message: its Raft state on both sides, and the events in between. */
export interface DeliveryStep {
  readonly flight: SimFlight
  readonly before: RaftStatus
  readonly after: RaftStatus
  readonly events: readonly TraceEvent[]
  /** The receiver's own settings. */
  readonly config: Pick<ClusterConfig, 'checkQuorum' | 'preVote' | 'rulesOff'>
}

/** Names the branch that the receiver took. The checks are in the order of `etcd/raft/step.ts`. */
export function classifyReaction(step: DeliveryStep): MessageReaction {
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

export function findEvent<K extends TraceEventKind>(
  events: readonly TraceEvent[],
  kind: K,
): TraceEventOf<K> | undefined {
  return events.find((event): event is TraceEventOf<K> => event.kind === kind)
}
