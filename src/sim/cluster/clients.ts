import { defined } from '../../base/assert.ts'
import { ID_NONE } from '../../base/id64.ts'
import { isStream, type ClientRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/input/input.ts'
import { requestTimeoutOf } from '../../model/recording/request-timeout.ts'
import { factsOf, type Release } from '../../model/releases/releases.ts'
import type { SimMicros } from '../../model/position.ts'
import { cancelRequest } from '../../etcd/server/server.ts'
import { newClient, NOTHING_HEARD, type SimRequest } from './client.ts'
import type { Cluster } from './cluster.ts'
import type { SimFlight } from './flight.ts'
import { drive } from './member-host.ts'
import { sendOutside } from './network.ts'
import { reconnectLater, resumedAfter, runningOf } from './reconnect.ts'
import { endRequest, findRequest, hearStream, keepRequest, unscheduleClient } from './requests.ts'

/** etcdctl's --command-timeout. */
const COMMAND_TIMEOUT_MICROS = 5_000_000
const DEADLINE_TEXT = 'context deadline exceeded'
const SERVER_TIMEOUT_TEXT = 'etcdserver: request timed out'
/** The server's time ran out before a leader was there to propose it to. */
const unproposedText = (release: Release): string =>
  `rpc error: code = ${factsOf(release).countsDeadlines ? 'DeadlineExceeded' : 'Unknown'} desc = context deadline exceeded`
/** So often the client's library asks, and then tells the last error. */
const ASKED_MOST = 100
/** A deadline that never comes. */
const NEVER: SimMicros = Number.MAX_SAFE_INTEGER
const INTERRUPTED_TEXT = 'interrupted'

/** A client sends a request to the first of `to` that runs; to the first of all when none does. */
export function beginRequest(
  cluster: Cluster,
  client: Name,
  what: ClientRequest,
  to: readonly Name[],
  byReader: boolean,
  timeoutMicros = COMMAND_TIMEOUT_MICROS,
  token: string | null = null,
): void {
  const running = runningOf(cluster, to)
  const target = running ?? defined(to[0], 'a request goes to at least one member')
  const request = ++cluster.requests
  const sentAt = cluster.at
  const patience = endedByServer(what)
    ? Math.min(timeoutMicros, serverPatience(cluster, target))
    : timeoutMicros
  const deadline = isStream(what) ? NEVER : sentAt + patience
  const patientUntil = sentAt + Math.min(timeoutMicros, ASKED_MOST * requestTimeoutOf(cluster.config))
  const id = cluster.emit({ kind: 'client-sent', client, request, to: target, what, byReader, deadline })
  const opened: SimRequest = {
    request,
    what,
    token,
    to: target,
    endpoints: to,
    byReader,
    sentAt,
    deadline,
    patientUntil,
    state: 'waiting',
    doneAt: null,
    text: '',
    revision: 0,
    value: null,
    response: null,
    error: null,
    heard: NOTHING_HEARD,
    resumesAt: what.verb === 'watch' ? what.revision : 0,
    id,
    accepted: running !== undefined,
  }
  keepRequest(cluster, client, opened)
  if (deadline < NEVER) cluster.schedule(deadline, id, { kind: 'client-timeout', request })
  if (running === undefined) reconnectLater(cluster, request)
  sendOutside(cluster, client, target, request, null)
}

/** How long a request may take by the clock of the member that was asked. DIFF(etcd): counted from when the client asked, and noticed there. */
function serverPatience(cluster: Cluster, asked: Name): SimMicros {
  return cluster.member(asked).clock.lasts(requestTimeoutOf(cluster.config))
}

/** What goes through the log ends after the server's time, too; reads are asked again by the client's library. */
function endedByServer({ verb }: ClientRequest): boolean {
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

/** An answer has reached its client. */
export function receiveReply(cluster: Cluster, flight: SimFlight): void {
  const open = findRequest(cluster, flight.request)
  if (open?.opened.state !== 'waiting') return
  const { client, opened } = open
  const answer = defined(flight.answer, 'a reply carries an answer')
  if (answer.status === 'ok' && !answer.last) {
    const resumesAt = resumedAfter(opened, answer.response)
    hearStream(cluster, client, { ...opened, resumesAt }, answer.response, answer.revision)
    if (answer.response.kind === 'lease-keep-alive') scheduleRenewal(cluster, opened, answer.response.ttl)
    return
  }
  unscheduleClient(cluster, flight.request)
  if (answer.status === 'error') {
    endRequest(cluster, client, opened, { ...answer, response: null, revision: 0 })
    return
  }
  const { response, revision } = answer
  endRequest(cluster, client, opened, { status: 'ok', response, error: null, revision })
  if (response.kind === 'lease-grant') cluster.lastLease = response.id
  if (response.kind === 'snapshot' && opened.what.verb === 'snapshot') {
    saveFile(cluster, client, opened.what.path, response.blob)
  }
}

/** The client keeps a file. */
export function saveFile(cluster: Cluster, name: Name, path: string, bytes: Uint8Array): void {
  const client = cluster.clients.get(name) ?? newClient(name)
  const files = new Map(client.files).set(path, bytes)
  cluster.clients = new Map(cluster.clients).set(name, { ...client, files })
}

/** The client gives up; the server's context ends with it. What was proposed may still be committed. */
export function timeOut(cluster: Cluster, request: number): void {
  const open = findRequest(cluster, request)
  if (open?.opened.state !== 'waiting') return
  const { accepted, to, what, sentAt, deadline, patientUntil } = open.opened
  const hasLeader = cluster.member(to).server?.nodeLead !== ID_NONE
  const byServer = accepted && endedByServer(what) && deadline < patientUntil
  const { release } = cluster.config
  if (byServer && cluster.at < patientUntil && !canEnd(cluster, to, request)) {
    keepRequest(cluster, open.client, { ...open.opened, deadline: patientUntil })
    return cluster.schedule(patientUntil, cluster.cause, { kind: 'client-timeout', request })
  }
  // A client that stood still may have no time left to ask again.
  if (byServer && !hasLeader && cluster.at < patientUntil && factsOf(release).asksUnproposedAgain)
    return askAgain(cluster, open.client, open.opened)
  const isTired = deadline - sentAt === ASKED_MOST * requestTimeoutOf(cluster.config)
  endRequest(cluster, open.client, open.opened, {
    status: accepted ? 'timeout' : 'unavailable',
    response: null,
    error:
      isTired || (byServer && !hasLeader)
        ? unproposedText(release)
        : byServer
          ? SERVER_TIMEOUT_TEXT
          : DEADLINE_TEXT,
    revision: 0,
  })
  drive(cluster, cluster.member(to), (server) => cancelRequest(server, request))
}

/**
 * Only a process that runs, and has got a request, ends it when its time is over. DIFF(etcd): one that gets to it later does not end it
 * at all, and its client waits as long as it was going to.
 */
function canEnd(cluster: Cluster, member: Name, request: number): boolean {
  const isUnderWay = [...cluster.flights.values()].some(
    (one) => one.type === 'ClientRequest' && one.request === request,
  )
  return !isUnderWay && cluster.member(member).status !== 'paused'
}

/** It was never proposed, so nothing can happen twice: the client's library sends it once more, for as long as nobody ends it. */
function askAgain(cluster: Cluster, client: Name, opened: SimRequest): void {
  const { request, what, to, patientUntil } = opened
  drive(cluster, cluster.member(to), (server) => cancelRequest(server, request))
  const deadline = Math.min(cluster.at + serverPatience(cluster, to), patientUntil)
  cluster.emit({ kind: 'client-again', client, request, what, from: to, to, unled: true })
  keepRequest(cluster, client, { ...opened, deadline })
  cluster.schedule(deadline, cluster.cause, { kind: 'client-timeout', request })
  sendOutside(cluster, client, to, request, null)
}

/** Ctrl-C: nobody waits for the answer any more. */
export function interrupt(cluster: Cluster, request: number): void {
  const open = findRequest(cluster, request)
  if (open?.opened.state !== 'waiting') return
  unscheduleClient(cluster, request)
  const ending = { status: 'error', response: null, error: INTERRUPTED_TEXT, revision: 0 } as const
  endRequest(cluster, open.client, open.opened, ending)
  drive(cluster, cluster.member(open.opened.to), (server) => cancelRequest(server, request))
}

/** It is time to renew a lease that is kept alive. */
export function renew(cluster: Cluster, request: number): void {
  const open = findRequest(cluster, request)
  if (open?.opened.state === 'waiting') sendOutside(cluster, open.client, open.opened.to, request, null)
}

/** etcd's client renews at a third of the time that it was given, however many answers told it so. */
function scheduleRenewal(cluster: Cluster, { request }: SimRequest, ttl: number): void {
  cluster.queue.retain((task) => task.kind !== 'client-renewal' || task.request !== request)
  const at = cluster.at + Math.floor((ttl * 1_000_000) / 3)
  cluster.schedule(at, cluster.cause, { kind: 'client-renewal', request })
}
