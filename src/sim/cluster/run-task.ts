import { assertNever, defined } from '../../base/assert.ts'
import { receiveClientReply, sendKeepAlive, timeOutRequest } from './clients/send-requests.ts'
import {
  receiveMessage,
  receiveSnapshot,
  reportSnapshotDelivery,
  handleFsyncDone,
  handleClientRequest,
  tickServer,
  handleServerTimer,
  cancelRequest,
} from '../../etcd/server/server.ts'
import { renewOrExpireToken } from '../../etcd/server/rpc/auth.ts'
import { RPC_ERRORS, hasServerTimeout, requestTimeoutError } from '../../etcd/server/rpc/errors.ts'
import { findHeldRequest } from '../../etcd/server/rpc/request-wait.ts'
import { errorResponse } from '../../etcd/server/server-host.ts'
import { getDataDirs } from '../../model/recording/data-dirs.ts'
import { serverRequestTimeout } from '../../model/recording/config.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimFlight } from './flight.ts'
import { dropOtherClusterMessage, isFromOtherCluster, rejectRemovedMember } from './peer-dial.ts'
import { withMemberServer } from './member-host.ts'
import type { SimMember } from './member.ts'
import { acknowledgeSnapshot, dropFlight } from './network.ts'
import { stopProcess } from './process-exit.ts'
import { startProcess } from './process-lifecycle.ts'
import {
  requestWithResumeRevision,
  retryRequestAfterDisconnect,
  deferIfClientStalled,
} from './clients/reconnect.ts'
import { findClientRequest, isLeaseRequest, upsertClientRequest } from './clients/request-outcomes.ts'
import { pollGracefulStop } from './graceful-stop.ts'
import type { SimTask } from './task.ts'
import { crashWithTornWrite } from './torn-write.ts'
import { sendNextWorkloadPut } from './clients/workload.ts'
import { isRemoteClientName } from '../../model/input/client-name.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'

/** Runs a scheduled task within a step that has already begun. */
export function runSimTask(cluster: SimClusterState, task: SimTask): void {
  if (deferIfClientStalled(cluster, task)) return
  switch (task.kind) {
    case 'tick':
      return tick(cluster, cluster.member(task.member))
    case 'arrive':
      return arrive(cluster, task, task.flight)
    case 'die':
      return dropFlight(cluster, task.flight, cluster.flights.get(task.flight)?.why ?? 'down')
    case 'disk-done':
      return diskDone(cluster, cluster.member(task.member), task)
    case 'start': {
      const member = cluster.member(task.member)
      // An input at time 0 may already have started the member.
      const alone = getDataDirs(cluster.config)?.forceNewClusterMember === member.name
      return member.status === 'down' ? startProcess(cluster, member, alone) : undefined
    }
    case 'client-timeout':
      return timeOutRequest(cluster, task.request)
    case 'server-timeout': {
      const member = cluster.member(task.member)
      return member.status === 'paused'
        ? defer(member, task)
        : expireServerTimeout(cluster, member, task.request)
    }
    case 'client-renewal':
      return sendKeepAlive(cluster, task.request)
    case 'client-reconnect':
      return retryRequestAfterDisconnect(cluster, task.request)
    case 'relay-lost':
      return retryRelay(cluster, cluster.member(task.member), task)
    case 'server-timer':
      return fireServerTimer(cluster, cluster.member(task.member), task)
    case 'snap-report':
      return snapReport(cluster, cluster.member(task.member), task)
    case 'stop':
      return continueStop(cluster, cluster.member(task.member), task)
    case 'tear':
      return crashWithTornWrite(cluster, cluster.member(task.member))
    case 'workload':
      return sendNextWorkloadPut(cluster)
    default:
      return assertNever(task)
  }
}

function tick(cluster: SimClusterState, member: SimMember): void {
  member.nextTickAt = cluster.at + member.tickMicros
  cluster.scheduleTick(member)
  withMemberServer(cluster, member, tickServer)
}

function arrive(cluster: SimClusterState, task: SimTask, id: number): void {
  const flight = defined(cluster.flights.get(id), 'an arriving message was in flight')
  const { sentId: sent, type, from, to, message, request } = flight
  const member = cluster.find(to)
  if (member !== undefined && (member.status === 'down' || member.incarnation !== flight.incarnation)) {
    return dropFlight(cluster, id, 'down')
  }
  if (member?.status === 'paused') {
    if (type === 'ClientRequest') scheduleLeaseForwardTimeout(cluster, flight)
    return defer(member, task)
  }
  if (
    member?.isDraining === true &&
    message === null &&
    findClientRequest(cluster, request)?.opened.accepted !== true
  )
    return dropFlight(cluster, id, 'down')
  if (message !== null && member !== undefined && isFromOtherCluster(cluster, from, member)) {
    return dropOtherClusterMessage(cluster, member, cluster.member(from), id)
  }
  cluster.flights.delete(id)
  const { at, seq, cause } = cluster
  cluster.emitStamped({ id: cluster.nextId, at, seq, cause, kind: 'received', msg: id, sent, type, from, to })
  if (member === undefined) return receiveClientReply(cluster, flight)
  if (message !== null && member.server?.membership.isRemoved(message.from) === true) {
    cluster.emit({
      kind: 'message-ignored',
      member: to,
      from: cluster.resolveId(message.from)?.name ?? from,
      type: message.type,
      why: 'removed-sender',
    })
    // A forwarded proposal keeps its originator's ID, so do not reject a member that only forwarded it.
    const sender = cluster.find(from)
    if (sender?.id === message.from) rejectRemovedMember(cluster, member, sender)
    return
  }
  const { db } = flight
  if (message !== null && db !== null) {
    let kept = true
    withMemberServer(cluster, member, (server, host) => {
      kept = receiveSnapshot(server, message, db, host)
    })
    if (!kept)
      cluster.emit({ kind: 'message-ignored', member: to, from, type: message.type, why: 'disk-full' })
    return acknowledgeSnapshot(cluster, flight, kept)
  }
  withMemberServer(cluster, member, (server, host) => {
    if (message !== null) return receiveMessage(server, message, host)
    const open = findClientRequest(cluster, request)
    // The client may have given up while its request was in flight.
    if (open?.opened.state !== 'waiting') return
    const via = cluster.find(from)?.id ?? null
    if (via === null) startServerTimeout(cluster, member, request)
    const { token } = open.opened
    // etcd's client library replaces an expired token by itself, so a simulated client's token never expires.
    if (token !== null && isRemoteClientName(open.client)) renewOrExpireToken(server, token, host.now)
    handleClientRequest(server, { request, what: requestWithResumeRevision(open.opened), via, token }, host)
  })
}

/**
 * Times out a lease request that a member has forwarded to a paused leader. etcd's client then repeats it, and it goes
 * to the new leader. Only a single keep-alive fails.
 */
function scheduleLeaseForwardTimeout(
  cluster: SimClusterState,
  { id, from, request, sentAt }: SimFlight,
): void {
  const forwarder = cluster.find(from)
  if (forwarder === undefined || !isLeaseRequest(cluster, request)) return
  const due = Math.max(
    cluster.at,
    sentAt + forwarder.clock.toSimDuration(serverRequestTimeout(cluster.config)),
  )
  cluster.schedule(due, cluster.cause, { kind: 'relay-lost', request, member: from, flight: id })
}

/** Forwards a lost request again, to the current leader. */
function retryRelay(
  cluster: SimClusterState,
  member: SimMember,
  task: Extract<SimTask, { kind: 'relay-lost' }>,
): void {
  if (task.flight !== undefined && !cluster.flights.has(task.flight)) return
  if (member.status === 'paused') return defer(member, task)
  const open = findClientRequest(cluster, task.request)
  if (open?.opened.state !== 'waiting') return
  const { what, token } = open.opened
  const incoming = { request: task.request, what, via: null, token }
  const fails = task.flight !== undefined && what.verb === 'lease-keep-alive' && what.once
  withMemberServer(cluster, member, (server, host) => {
    if (fails) host.respond(task.request, errorResponse(RPC_ERRORS.timeout))
    else handleClientRequest(server, incoming, host)
  })
}

function diskDone(cluster: SimClusterState, member: SimMember, task: SimTask): void {
  if (member.status === 'paused') return defer(member, task)
  member.sync = null
  withMemberServer(cluster, member, handleFsyncDone)
}

function fireServerTimer(
  cluster: SimClusterState,
  member: SimMember,
  task: Extract<SimTask, { kind: 'server-timer' }>,
): void {
  if (member.status === 'paused') return defer(member, task)
  withMemberServer(cluster, member, (server, host) => handleServerTimer(server, task.timer, host))
  if (task.timer === 'stop') stopProcess(cluster, member, 'removed')
}

function continueStop(
  cluster: SimClusterState,
  member: SimMember,
  task: Extract<SimTask, { kind: 'stop' }>,
): void {
  if (member.status === 'paused') return defer(member, task)
  pollGracefulStop(cluster, member, task)
}

function snapReport(
  cluster: SimClusterState,
  member: SimMember,
  task: Extract<SimTask, { kind: 'snap-report' }>,
): void {
  if (member.status === 'paused') return defer(member, task)
  withMemberServer(cluster, member, (server, host) =>
    reportSnapshotDelivery(server, task.peer, task.arrived, host),
  )
}

/** Defers a task until the paused process resumes. */
function defer(member: SimMember, task: SimTask): void {
  member.deferredTasks = [...member.deferredTasks, task]
}

/** Requests that etcd's client library repeats after a timeout. A simulated client just keeps waiting for them. */
const REPEATED_VERBS: readonly ClientRequest['verb'][] = ['get', 'lease-keep-alive', 'lease-timetolive']

/**
 * Starts a member's timeout for a request that it has just received from a client, unless the client gives up first.
 * DIFF(etcd): the timeout of a read that is queued behind another ReadIndex request starts only when its own is sent.
 */
function startServerTimeout(cluster: SimClusterState, member: SimMember, request: number): void {
  const open = findClientRequest(cluster, request)
  if (open === null || !hasServerTimeout(open.opened.what)) return
  if (!isRemoteClientName(open.client) && REPEATED_VERBS.includes(open.opened.what.verb)) return
  const due = cluster.at + member.clock.toSimDuration(serverRequestTimeout(cluster.config))
  if (due < open.opened.deadline)
    cluster.schedule(due, cluster.cause, { kind: 'server-timeout', member: member.name, request })
}

/** Fails a request whose timeout has expired on a running member. If it was already proposed, it may still be committed. */
function expireServerTimeout(cluster: SimClusterState, member: SimMember, request: number): void {
  const open = findClientRequest(cluster, request)
  if (open?.opened.state !== 'waiting') return
  const { client, opened } = open
  if ([...cluster.flights.values()].some((one) => one.type === 'ClientReply' && one.request === request))
    return
  withMemberServer(cluster, member, (server, host) => {
    // A member that does not serve clients yet has not read the request.
    if (server.api.earlyRequests !== null) return startServerTimeout(cluster, member, request)
    // etcd's read loop limits the wait for a read index, but not for its apply. A keep-alive has its own timeout.
    if (server.reads.isConfirmed(request) && opened.what.verb !== 'lease-keep-alive') return
    const error = requestTimeoutError(server, opened, host)
    upsertClientRequest(cluster, client, { ...opened, heldAtTimeout: findHeldRequest(server, request) })
    cancelRequest(server, request)
    host.respond(request, errorResponse(error))
  })
}
