import { defined } from '../../base/assert.ts'
import type { Message } from '../../etcd/pb/raftpb.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { MessageDropReason } from '../../model/events/network.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import type { LazyDbFileContent } from '../../etcd/disk/content-file.ts'
import type { ServerResponse } from '../../etcd/server/server-host.ts'
import { extractRequestId } from '../../etcd/server/payload.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimFlight } from './flight.ts'
import type { SimMember } from './member.ts'
import { UNREACHABLE_AFTER_MICROS } from './append-stream.ts'
import { haveLostEachOthersAddress, listensOnAdvertisedUrl, hasPeerReadTimeout } from './reachability.ts'
import { findMachineInOtherCluster } from './cluster-identity.ts'

/** Sends a Raft message. Its arrival time, and whether it is lost, are decided at send time. */
export function sendRaftMessage(
  cluster: SimClusterState,
  from: SimMember,
  m: Message,
  db: LazyDbFileContent | null = null,
): void {
  const to = cluster.memberById(m.to) ?? findMachineInOtherCluster(cluster, from, m.to)
  if (to === undefined || to === from) return
  const { links, at } = cluster
  const jitter = drawJitter(cluster.rngs.network, links.jitterMicros)
  const arrivesAt = links.reserveArrival(from.name, to.name, at, jitter)
  const isRandomLoss = links.lossPermille > 0 && cluster.rngs.network.chance(links.lossPermille, 1000)
  const isStreamLoss =
    m.type === 'MsgApp' && !links.writeAppend(from.name, to.name, at) && hasPeerReadTimeout(cluster)
  const lost = isRandomLoss || isStreamLoss
  const cutAt = links.cutAt(from.name, to.name)
  const why = findDropReason(cluster, from, to, m, { isCut: cutAt !== null, lost, hasDb: db !== null })
  const isSilent = cutAt !== null && at - cutAt >= UNREACHABLE_AFTER_MICROS
  const isUnreachable = why === 'down' || why === 'address' || (isSilent && hasPeerReadTimeout(cluster))
  if (isUnreachable) cluster.unreachable.push({ from, peer: m.to })
  const diesAt = why === null ? -1 : why === 'down' ? arrivesAt : midpoint(at, arrivesAt)
  const { entries } = m
  const sent: TraceEventOf<'sent'> = {
    id: cluster.nextId,
    at,
    seq: cluster.seq,
    cause: cluster.cause,
    kind: 'sent',
    msg: ++cluster.messages,
    type: m.type,
    from: from.name,
    to: to.name,
    term: m.term,
    index: m.index,
    logTerm: m.logTerm,
    commit: m.commit,
    entries: entries.length,
    entriesTerm: entries.length === 0 ? 0 : (entries[entries.length - 1]?.term ?? 0),
    reject: m.reject,
    reads: confirmsRead(m),
    arrivesAt,
    diesAt,
    why,
    request: clientRequestNumber(cluster, m),
  }
  startFlight(cluster, sent, to.incarnation, { message: m, db, reply: null })
  if (why !== null) return
  if (links.consumeFilter('duplicateNext', m.type, from.name, to.name) !== null)
    duplicateFlight(cluster, sent.msg)
  const delay = links.consumeFilter('delayNext', m.type, from.name, to.name)?.micros
  if (delay !== undefined) delayFlight(cluster, sent.msg, delay)
}

/**
 * Returns why a message is dropped, or null if it is not. Consumes a matching `dropNext` filter. The caller draws
 * `lost`, so that the random sequence does not depend on which reason applies.
 */
function findDropReason(
  { links }: SimClusterState,
  from: SimMember,
  to: SimMember,
  m: Message,
  { isCut, lost, hasDb }: { readonly isCut: boolean; readonly lost: boolean; readonly hasDb: boolean },
): MessageDropReason | null {
  if (links.consumeFilter('dropNext', m.type, from.name, to.name) !== null) return 'user'
  // DIFF(etcd): if its dials time out, etcd queues up to 64 messages per peer, which can arrive after the cut ends.
  if (isCut) return 'cut'
  if (lost) return 'loss'
  if (to.status === 'down' || (hasDb && !listensOnAdvertisedUrl(from, to))) return 'down'
  if (haveLostEachOthersAddress(from, to)) return 'address'
  return null
}

/** Postpones an in-flight message's arrival. Later messages on its link are not held up. */
export function delayFlight(cluster: SimClusterState, id: number, micros: SimMicros): void {
  const flight = defined(cluster.flights.get(id), 'a delayed message is in flight')
  const arrivesAt = flight.arrivesAt + micros
  unscheduleFlight(cluster, id)
  cluster.flights.set(id, { ...flight, arrivesAt, delayed: true })
  cluster.schedule(arrivesAt, flight.sentId, { kind: 'arrive', flight: id, to: flight.to })
}

/** Delay between a message and its duplicate. */
const DUPLICATE_DELAY: SimMicros = 10_000

/** Delivers an in-flight message a second time. Raft must tolerate the duplicate. */
export function duplicateFlight(cluster: SimClusterState, id: number): void {
  const flight = defined(cluster.flights.get(id), 'a duplicated message is in flight')
  const { at, seq, cause, nextId } = cluster
  // The original may have been waiting at a paused member since long ago.
  const arrivesAt = Math.max(at, flight.arrivesAt) + DUPLICATE_DELAY
  const copy = {
    ...flight.sent,
    id: nextId,
    at,
    seq,
    cause,
    msg: ++cluster.messages,
    arrivesAt,
    diesAt: -1,
    why: null,
  }
  startFlight(cluster, copy, flight.incarnation, flight)
}

/** Sends a client request or a member's reply. Client traffic is not affected by partitions or message loss. */
export function sendClientMessage(
  cluster: SimClusterState,
  from: Name,
  to: Name,
  request: number,
  reply: ServerResponse | null,
): void {
  const { links, at } = cluster
  const receiver = cluster.find(to)
  const jitter = drawJitter(cluster.rngs.clients, links.jitterMicros)
  const arrivesAt = links.reserveArrival(from, to, at, jitter)
  const down = receiver?.status === 'down'
  const sent: TraceEventOf<'sent'> = {
    id: cluster.nextId,
    at,
    seq: cluster.seq,
    cause: cluster.cause,
    kind: 'sent',
    msg: ++cluster.messages,
    type: reply === null ? 'ClientRequest' : 'ClientReply',
    from,
    to,
    term: 0,
    index: 0,
    logTerm: 0,
    commit: 0,
    entries: 0,
    entriesTerm: 0,
    reject: reply?.status === 'error',
    reads: false,
    arrivesAt,
    diesAt: down ? arrivesAt : -1,
    why: down ? 'down' : null,
    request,
  }
  startFlight(cluster, sent, receiver?.incarnation ?? 0, { message: null, db: null, reply })
}

/** Drops an in-flight message now and emits a `dropped` event. */
export function dropFlight(cluster: SimClusterState, id: number, why: MessageDropReason): void {
  const flight = defined(cluster.flights.get(id), 'a dropped message was in flight')
  const { sentId, type, from, to, sentAt, request } = flight
  cluster.flights.delete(id)
  cluster.emit({ kind: 'dropped', msg: id, sent: sentId, type, from, to, why })
  // A member that is down has no timer for it to restart.
  if (type === 'MsgHeartbeat' && why !== 'down')
    cluster.member(to).missedHeartbeat = { from, at: cluster.at, why }
  if (type === 'ClientRequest') return notifyForwardedRequestLost(cluster, cluster.find(from), request)
  if (type !== 'MsgSnap') return
  // A refused connection is noticed immediately, a silent one only when it times out.
  reportSnapshot(cluster, flight, why === 'down' ? cluster.at : sentAt + UNREACHABLE_AFTER_MICROS, false)
}

/** Notifies a member immediately that a request it forwarded was lost. Clients are handled in `reconnect.ts`. */
export function notifyForwardedRequestLost(
  cluster: SimClusterState,
  member: SimMember | undefined,
  request: number,
): void {
  if (member === undefined || member.status === 'down') return
  cluster.schedule(cluster.at, cluster.cause, { kind: 'relay-lost', request, member: member.name })
}

/** Reports a delivered snapshot's status to its sender, at the time the response would arrive. */
export function acknowledgeSnapshot(cluster: SimClusterState, flight: SimFlight, kept: boolean): void {
  const { links, at } = cluster
  const { from, to } = flight
  const isCut = links.isCut(to, from)
  const answeredAt = at + (isCut ? UNREACHABLE_AFTER_MICROS : links.latencyMicros(to, from))
  reportSnapshot(cluster, flight, answeredAt, kept && !isCut)
}

function reportSnapshot(
  cluster: SimClusterState,
  { from, to }: SimFlight,
  at: SimMicros,
  arrived: boolean,
): void {
  if (cluster.member(from).status === 'down') return
  const peer = cluster.member(to).id
  cluster.schedule(Math.max(at, cluster.at), cluster.cause, {
    kind: 'snap-report',
    member: from,
    peer,
    arrived,
  })
}

/** Drops the messages on a newly cut link that have not passed its midpoint. `cause` is the trace ID of the cut. */
export function dropFlightsOnLink(cluster: SimClusterState, from: Name, to: Name, cause: number): void {
  for (const flight of [...cluster.flights.values()]) {
    if (flight.from !== from || flight.to !== to || flight.diesAt >= 0) continue
    const middle = midpoint(flight.sentAt, flight.arrivesAt)
    if (middle < cluster.at) continue
    cluster.flights.set(flight.id, { ...flight, diesAt: middle, why: 'cut' })
    unscheduleFlight(cluster, flight.id)
    cluster.schedule(middle, cause, { kind: 'die', flight: flight.id, to })
  }
}

/** Removes a message's pending arrival or drop from the task queue and from paused members' deferred tasks. */
export function unscheduleFlight(cluster: SimClusterState, flight: number): void {
  cluster.queue.retain((task) => !('flight' in task) || task.flight !== flight)
  for (const member of cluster.members) {
    if (member.deferredTasks.length === 0) continue
    member.deferredTasks = member.deferredTasks.filter(
      (task) => !('flight' in task) || task.flight !== flight,
    )
  }
}

function startFlight(
  cluster: SimClusterState,
  sent: TraceEventOf<'sent'>,
  incarnation: number,
  payload: Pick<SimFlight, 'message' | 'db' | 'reply'>,
): void {
  const { id: sentId, msg: id, type, from, to, at, arrivesAt, diesAt, why, request } = sent
  cluster.emitStamped(sent)
  cluster.flights.set(id, {
    id,
    sent,
    sentId,
    type,
    from,
    to,
    sentAt: at,
    arrivesAt,
    diesAt,
    why,
    delayed: false,
    message: payload.message,
    db: payload.db,
    reply: payload.reply,
    request,
    incarnation,
  })
  if (diesAt < 0) cluster.scheduleFlight(arrivesAt, 'arrive', id, to, sentId)
  else cluster.scheduleFlight(diesAt, 'die', id, to, sentId)
}

function confirmsRead({ type, context }: Message): boolean {
  return (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') && context !== null && context.length > 0
}

/** Returns the number of the client request behind a forwarded proposal or read, or 0. */
function clientRequestNumber(cluster: SimClusterState, m: Message): number {
  if (m.type !== 'MsgProp' && m.type !== 'MsgReadIndex') return 0
  // A message that is forwarded a second time keeps the ID of the member that has the request.
  const server = cluster.memberById(m.from)?.server
  if (server == null) return 0
  if (m.type === 'MsgReadIndex') return server.reads.current?.reads[0]?.request ?? 0
  const [entry] = m.entries
  const pending = server.pending.get(extractRequestId(entry?.data ?? null, entry?.type))
  return pending?.kind === 'client' ? pending.request : 0
}

function drawJitter(rng: { below(bound: number): number }, jitterMicros: SimMicros): SimMicros {
  return jitterMicros === 0 ? 0 : rng.below(jitterMicros + 1)
}

function midpoint(sentAt: SimMicros, arrivesAt: SimMicros): SimMicros {
  return sentAt + Math.floor((arrivesAt - sentAt) / 2)
}
