import { defined } from '../../base/assert.ts'
import { ID_NONE } from '../../base/id64.ts'
import { isStreamingRequest, type ClientRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/input/input.ts'
import { serverRequestTimeout } from '../../model/recording/request-timeout.ts'
import { getReleaseBehavior, type EtcdRelease } from '../../model/releases/releases.ts'
import type { SimMicros } from '../../model/position.ts'
import { cancelRequest } from '../../etcd/server/server.ts'
import { createSimClient, NO_STREAM_RESPONSES, type SimRequest } from './client.ts'
import type { SimClusterState } from './cluster.ts'
import type { SimFlight } from './flight.ts'
import { withMemberServer } from './member-host.ts'
import { sendClientMessage } from './network.ts'
import { scheduleReconnect, nextWatchResumeRevision, pickEndpoint } from './reconnect.ts'
import {
  endClientRequest,
  findClientRequest,
  receiveStreamResponse,
  upsertClientRequest,
  cancelRequestTasks,
} from './requests.ts'

/** etcdctl's --command-timeout. */
const COMMAND_TIMEOUT_MICROS = 5_000_000
const DEADLINE_TEXT = 'context deadline exceeded'
const SERVER_TIMEOUT_TEXT = 'etcdserver: request timed out'
/** Returns the error text for a request that timed out on the server before there was a leader to propose it to. */
const noLeaderTimeoutText = (release: EtcdRelease): string =>
  `rpc error: code = ${getReleaseBehavior(release).countsDeadlines ? 'DeadlineExceeded' : 'Unknown'} desc = context deadline exceeded`
/** Maximum number of attempts by the client library before it returns the last error. */
const MAX_ATTEMPTS = 100
/** Deadline for requests that never time out. */
const NEVER: SimMicros = Number.MAX_SAFE_INTEGER
const INTERRUPTED_TEXT = 'interrupted'

/** Sends a client request to the first running member in `to`, or to the first one listed if none is running. */
export function beginClientRequest(
  cluster: SimClusterState,
  client: Name,
  what: ClientRequest,
  to: readonly Name[],
  byUser: boolean,
  timeoutMicros = COMMAND_TIMEOUT_MICROS,
  token: string | null = null,
): void {
  const running = pickEndpoint(cluster, to)
  const target = running ?? defined(to[0], 'a request goes to at least one member')
  const request = ++cluster.requests
  const sentAt = cluster.at
  const timeout = hasServerTimeout(what)
    ? Math.min(timeoutMicros, serverTimeout(cluster, target))
    : timeoutMicros
  const deadline = isStreamingRequest(what) ? NEVER : sentAt + timeout
  const clientDeadline = sentAt + Math.min(timeoutMicros, MAX_ATTEMPTS * serverRequestTimeout(cluster.config))
  const id = cluster.emit({ kind: 'client-sent', client, request, to: target, what, byUser, deadline })
  const opened: SimRequest = {
    request,
    what,
    token,
    to: target,
    endpoints: to,
    byUser,
    sentAt,
    deadline,
    clientDeadline,
    state: 'waiting',
    doneAt: null,
    text: '',
    revision: 0,
    value: null,
    response: null,
    error: null,
    received: NO_STREAM_RESPONSES,
    resumesAt: what.verb === 'watch' ? what.revision : 0,
    id,
    accepted: running !== undefined,
  }
  upsertClientRequest(cluster, client, opened)
  if (deadline < NEVER) cluster.schedule(deadline, id, { kind: 'client-timeout', request })
  if (running === undefined) scheduleReconnect(cluster, request)
  sendClientMessage(cluster, client, target, request, null)
}

/**
 * Returns the server-side request timeout on the given member's clock. DIFF(etcd): it starts when the client sends, and
 * expires at the client.
 */
function serverTimeout(cluster: SimClusterState, target: Name): SimMicros {
  return cluster.member(target).clock.toSimDuration(serverRequestTimeout(cluster.config))
}

/**
 * Returns true if the server's timeout applies, as it does to requests that go through the Raft log. The client library
 * retries reads.
 */
function hasServerTimeout({ verb }: ClientRequest): boolean {
  return ![
    'get',
    'lease-keep-alive',
    'lease-list',
    'lease-timetolive',
    'snapshot',
    'status',
    'hash-kv',
  ].includes(verb)
}

/** Handles a reply that has reached its client. */
export function receiveClientReply(cluster: SimClusterState, flight: SimFlight): void {
  const open = findClientRequest(cluster, flight.request)
  if (open?.opened.state !== 'waiting') return
  const { client, opened } = open
  const answer = defined(flight.reply, 'a reply carries a response')
  if (answer.status === 'ok' && !answer.last) {
    const resumesAt = nextWatchResumeRevision(opened, answer.response)
    receiveStreamResponse(cluster, client, { ...opened, resumesAt }, answer.response, answer.revision)
    if (answer.response.kind === 'lease-keep-alive') scheduleRenewal(cluster, opened, answer.response.ttl)
    return
  }
  cancelRequestTasks(cluster, flight.request)
  if (answer.status === 'error') {
    endClientRequest(cluster, client, opened, { ...answer, response: null, revision: 0 })
    return
  }
  const { response, revision } = answer
  endClientRequest(cluster, client, opened, { status: 'ok', response, error: null, revision })
  if (response.kind === 'lease-grant') cluster.lastLease = response.id
  if (response.kind === 'snapshot' && opened.what.verb === 'snapshot') {
    saveClientFile(cluster, client, opened.what.path, response.blob)
  }
}

/** Stores a file in a client's working directory. */
export function saveClientFile(cluster: SimClusterState, name: Name, path: string, bytes: Uint8Array): void {
  const client = cluster.clients.get(name) ?? createSimClient(name)
  const files = new Map(client.files).set(path, bytes)
  cluster.clients = new Map(cluster.clients).set(name, { ...client, files })
}

/** Handles a request's timeout and cancels it on the server. If it was already proposed, it may still be committed. */
export function timeOutRequest(cluster: SimClusterState, request: number): void {
  const open = findClientRequest(cluster, request)
  if (open?.opened.state !== 'waiting') return
  const { accepted, to, what, sentAt, deadline, clientDeadline } = open.opened
  const hasLeader = cluster.member(to).server?.nodeLead !== ID_NONE
  const byServer = accepted && hasServerTimeout(what) && deadline < clientDeadline
  const { release } = cluster.config
  if (byServer && cluster.at < clientDeadline && !canServerTimeOut(cluster, to, request)) {
    upsertClientRequest(cluster, open.client, { ...open.opened, deadline: clientDeadline })
    return cluster.schedule(clientDeadline, cluster.cause, { kind: 'client-timeout', request })
  }
  // A client that was stalled may have no time left to retry.
  if (byServer && !hasLeader && cluster.at < clientDeadline && getReleaseBehavior(release).retriesUnproposed)
    return retryRequest(cluster, open.client, open.opened)
  const attemptsExhausted = deadline - sentAt === MAX_ATTEMPTS * serverRequestTimeout(cluster.config)
  endClientRequest(cluster, open.client, open.opened, {
    status: accepted ? 'timeout' : 'unavailable',
    response: null,
    error:
      attemptsExhausted || (byServer && !hasLeader)
        ? noLeaderTimeoutText(release)
        : byServer
          ? SERVER_TIMEOUT_TEXT
          : DEADLINE_TEXT,
    revision: 0,
  })
  withMemberServer(cluster, cluster.member(to), (server) => cancelRequest(server, request))
}

/**
 * Returns true if the server can time the request out: it has received it and is not paused. DIFF(etcd): a server that
 * only gets to it later never times it out, so the client waits for its own deadline.
 */
function canServerTimeOut(cluster: SimClusterState, member: Name, request: number): boolean {
  const isInFlight = [...cluster.flights.values()].some(
    (one) => one.type === 'ClientRequest' && one.request === request,
  )
  return !isInFlight && cluster.member(member).status !== 'paused'
}

/**
 * Retries a request that was never proposed and so cannot be applied twice, as etcd's client does until its deadline.
 */
function retryRequest(cluster: SimClusterState, client: Name, opened: SimRequest): void {
  const { request, what, to, clientDeadline } = opened
  withMemberServer(cluster, cluster.member(to), (server) => cancelRequest(server, request))
  const deadline = Math.min(cluster.at + serverTimeout(cluster, to), clientDeadline)
  cluster.emit({ kind: 'client-retry', client, request, what, from: to, to, noLeader: true })
  upsertClientRequest(cluster, client, { ...opened, deadline })
  cluster.schedule(deadline, cluster.cause, { kind: 'client-timeout', request })
  sendClientMessage(cluster, client, to, request, null)
}

/** Cancels a pending request, as Ctrl-C does. */
export function interruptRequest(cluster: SimClusterState, request: number): void {
  const open = findClientRequest(cluster, request)
  if (open?.opened.state !== 'waiting') return
  cancelRequestTasks(cluster, request)
  const ending = { status: 'error', response: null, error: INTERRUPTED_TEXT, revision: 0 } as const
  endClientRequest(cluster, open.client, open.opened, ending)
  withMemberServer(cluster, cluster.member(open.opened.to), (server) => cancelRequest(server, request))
}

/** Sends the next keep-alive on a lease keep-alive stream. */
export function sendKeepAlive(cluster: SimClusterState, request: number): void {
  const open = findClientRequest(cluster, request)
  if (open?.opened.state === 'waiting') sendClientMessage(cluster, open.client, open.opened.to, request, null)
}

/** Schedules the next keep-alive after a third of the TTL, as etcd's client does, replacing any already scheduled. */
function scheduleRenewal(cluster: SimClusterState, { request }: SimRequest, ttl: number): void {
  cluster.queue.retain((task) => task.kind !== 'client-renewal' || task.request !== request)
  const at = cluster.at + Math.floor((ttl * 1_000_000) / 3)
  cluster.schedule(at, cluster.cause, { kind: 'client-renewal', request })
}
