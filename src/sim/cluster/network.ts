import { defined } from '../../base/assert.ts'
import type { Message } from '../../model/pb/raftpb.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import type { DropReason } from '../../model/events/sent-facts.ts'
import type { TraceOf } from '../../model/events/trace.ts'
import type { FileContent } from '../../etcd/disk/disk.ts'
import type { ServerAnswer } from '../../etcd/server/server-host.ts'
import { requestIdOf } from '../../etcd/server/payload.ts'
import type { Cluster } from './cluster.ts'
import type { SimFlight } from './flight.ts'
import type { SimMember } from './member.ts'
import { UNREACHABLE_AFTER_MICROS } from './links.ts'
import { listensWhereTold, noticesSilence } from './members.ts'
import { strangerAt } from './whose-cluster.ts'

/** A raft message leaves `from`. Its whole fate, as far as it is settled now, is drawn here. */
export function sendMessage(
  cluster: Cluster,
  from: SimMember,
  m: Message,
  db: FileContent | null = null,
): void {
  const to = cluster.memberOf(m.to) ?? strangerAt(cluster, from, m.to)
  if (to === undefined || to === from) return
  const { links, at } = cluster
  const jitter = drawJitter(cluster.chances.network, links.jitterMicros)
  const arrivesAt = links.arrival(from.name, to.name, at, jitter)
  const lost = links.lossPermille > 0 && cluster.chances.network.chance(links.lossPermille, 1000)
  const cutAt = links.cutAt(from.name, to.name)
  const why: DropReason | null = links.takeNext('dropNext', m.type, from.name, to.name)
    ? 'reader'
    : cutAt !== null
      ? 'cut'
      : lost
        ? 'loss'
        : to.status === 'down' || (db !== null && !listensWhereTold(from, to))
          ? 'down'
          : null
  const isSilent = cutAt !== null && at - cutAt >= UNREACHABLE_AFTER_MICROS
  const unheard = why === 'down' || (isSilent && noticesSilence(cluster, from))
  if (unheard) cluster.unreachable.push({ from, peer: m.to })
  const diesAt = why === null ? -1 : why === 'down' ? arrivesAt : half(at, arrivesAt)
  const { entries } = m
  const sent: TraceOf<'sent'> = {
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
    request: requestOf(from, m),
  }
  launch(cluster, sent, to.incarnation, { message: m, db, answer: null })
  if (why === null && links.takeNext('duplicateNext', m.type, from.name, to.name))
    duplicateFlight(cluster, sent.msg)
}

/** A copy of a message so much behind it. */
const DUPLICATE_AFTER: SimMicros = 10_000

/** The network delivers a message a second time: raft must make nothing of it. */
export function duplicateFlight(cluster: Cluster, id: number): void {
  const flight = defined(cluster.flights.get(id), 'a message that is copied is under way')
  const { at, seq, cause, nextId } = cluster
  const arrivesAt = flight.arrivesAt + DUPLICATE_AFTER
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
  launch(cluster, copy, flight.incarnation, flight)
}

/** A client's request to a member, or a member's answer. Outside all walls, and never lost. */
export function sendOutside(
  cluster: Cluster,
  from: Name,
  to: Name,
  request: number,
  answer: ServerAnswer | null,
): void {
  const { links, at } = cluster
  const receiver = cluster.find(to)
  const jitter = drawJitter(cluster.chances.clients, links.jitterMicros)
  const arrivesAt = links.arrival(from, to, at, jitter)
  const down = receiver?.status === 'down'
  const sent: TraceOf<'sent'> = {
    id: cluster.nextId,
    at,
    seq: cluster.seq,
    cause: cluster.cause,
    kind: 'sent',
    msg: ++cluster.messages,
    type: answer === null ? 'ClientRequest' : 'ClientReply',
    from,
    to,
    term: 0,
    index: 0,
    logTerm: 0,
    commit: 0,
    entries: 0,
    entriesTerm: 0,
    reject: answer?.status === 'error',
    reads: false,
    arrivesAt,
    diesAt: down ? arrivesAt : -1,
    why: down ? 'down' : null,
    request,
  }
  launch(cluster, sent, receiver?.incarnation ?? 0, { message: null, db: null, answer })
}

/** A message dies now: tells it, and forgets it. */
export function dropFlight(cluster: Cluster, id: number, why: DropReason): void {
  const flight = defined(cluster.flights.get(id), 'a message that dies was in flight')
  const { sentId, type, from, to, sentAt, request } = flight
  cluster.flights.delete(id)
  cluster.emit({ kind: 'dropped', msg: id, sent: sentId, type, from, to, why })
  if (type === 'ClientRequest') return relayLost(cluster, cluster.find(from), request)
  if (type !== 'MsgSnap') return
  // A connection that is refused is noticed at once, one that goes silent when it times out.
  reportSnapshot(cluster, flight, why === 'down' ? cluster.at : sentAt + UNREACHABLE_AFTER_MICROS, false)
}

/** A member notices at once that nobody has a request any more which it handed on; a client has its own way (`reconnect.ts`). */
export function relayLost(cluster: Cluster, member: SimMember | undefined, request: number): void {
  if (member === undefined || member.status === 'down') return
  cluster.schedule(cluster.at, cluster.cause, { kind: 'relay-lost', request, member: member.name })
}

/** A snapshot has arrived: its sender hears so, when the answer reaches it. */
export function answerSnapshot(cluster: Cluster, flight: SimFlight, kept: boolean): void {
  const { links, at } = cluster
  const { from, to } = flight
  const isCut = links.isCut(to, from)
  const answeredAt = at + (isCut ? UNREACHABLE_AFTER_MICROS : links.latencyMicros(to, from))
  reportSnapshot(cluster, flight, answeredAt, kept && !isCut)
}

function reportSnapshot(cluster: Cluster, { from, to }: SimFlight, at: SimMicros, arrived: boolean): void {
  if (cluster.member(from).status === 'down') return
  const peer = cluster.member(to).id
  cluster.schedule(Math.max(at, cluster.at), cluster.cause, {
    kind: 'snap-report',
    member: from,
    peer,
    arrived,
  })
}

/** A direction was just cut: what has not passed half way dies there. `cause` is the cut's event. */
export function killInFlight(cluster: Cluster, from: Name, to: Name, cause: number): void {
  for (const flight of [...cluster.flights.values()]) {
    if (flight.from !== from || flight.to !== to || flight.diesAt >= 0) continue
    const middle = half(flight.sentAt, flight.arrivesAt)
    if (middle < cluster.at) continue
    cluster.flights.set(flight.id, { ...flight, diesAt: middle, why: 'cut' })
    unschedule(cluster, flight.id)
    cluster.schedule(middle, cause, { kind: 'die', flight: flight.id, to })
  }
}

/** Takes a message's arrival or death out of the queue, and out of what waits for a paused process. */
export function unschedule(cluster: Cluster, flight: number): void {
  cluster.queue.retain((task) => !('flight' in task) || task.flight !== flight)
  for (const member of cluster.members) {
    if (member.parked.length === 0) continue
    member.parked = member.parked.filter((task) => !('flight' in task) || task.flight !== flight)
  }
}

function launch(
  cluster: Cluster,
  sent: TraceOf<'sent'>,
  incarnation: number,
  load: Pick<SimFlight, 'message' | 'db' | 'answer'>,
): void {
  const { id: sentId, msg: id, type, from, to, at, arrivesAt, diesAt, why, request } = sent
  cluster.tell(sent)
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
    message: load.message,
    db: load.db,
    answer: load.answer,
    request,
    incarnation,
  })
  if (diesAt < 0) cluster.scheduleFlight(arrivesAt, 'arrive', id, to, sentId)
  else cluster.scheduleFlight(diesAt, 'die', id, to, sentId)
}

function confirmsRead({ type, context }: Message): boolean {
  return (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') && context !== null && context.length > 0
}

/** The client request behind a forwarded proposal or read. */
function requestOf(from: SimMember, m: Message): number {
  if (from.server === null) return 0
  if (m.type === 'MsgReadIndex') return from.server.reads.current?.reads[0]?.request ?? 0
  if (m.type !== 'MsgProp') return 0
  const [entry] = m.entries
  const pending = from.server.pending.get(requestIdOf(entry?.data ?? null, entry?.type))
  return pending?.kind === 'client' ? pending.request : 0
}

function drawJitter(rng: { below(bound: number): number }, jitterMicros: SimMicros): SimMicros {
  return jitterMicros === 0 ? 0 : rng.below(jitterMicros + 1)
}

function half(sentAt: SimMicros, arrivesAt: SimMicros): SimMicros {
  return sentAt + Math.floor((arrivesAt - sentAt) / 2)
}
