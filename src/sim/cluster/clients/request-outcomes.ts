import type { ApiResponse } from '../../../etcd/pb/rpcpb.ts'
import { isRemoteClientName } from '../../../model/input/client-name.ts'
import type { Name } from '../../../model/name.ts'
import type { ReplyStatus } from '../../../model/events/clients.ts'
import type { ReplyFacts } from '../../../model/events/reply.ts'
import {
  appendStreamResponse,
  createSimClient,
  findRequestIndex,
  clientWithRequest,
  type SimRequest,
} from './client-state.ts'
import type { SimClusterState } from '../cluster-state.ts'
import { decodeUtf8 } from '../../../base/bytes.ts'
import { idToHex } from '../../../base/id64.ts'
import type { KeyValue } from '../../../etcd/pb/mvccpb.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { formatAuthConfirmation } from '../../../etcd/etcdctl/auth-text.ts'
import {
  formatWatchCanceled,
  DEFAULT_PRINT_OPTIONS,
  formatResponseSimple,
} from '../../../etcd/etcdctl/print-simple.ts'

/** Returns the client that is waiting for this request, or null if the request has ended. */
export function findWaitingClient(cluster: SimClusterState, request: number): Name | null {
  const open = findClientRequest(cluster, request)
  return open?.opened.state === 'waiting' ? open.client : null
}

/** The outcome of a client request. */
export interface RequestOutcome extends ReplyFacts {
  readonly status: ReplyStatus
  readonly response: ApiResponse | null
  readonly error: string | null
  readonly revision: number
}

/** Completes a pending request: emits `client-done` and stores the outcome with the client. */
export function endClientRequest(
  cluster: SimClusterState,
  client: Name,
  opened: SimRequest,
  outcome: RequestOutcome,
): void {
  const { request, what } = opened
  const { status, response, error, revision, ...facts } = outcome
  const traced = response && tracedResponse(client, response)
  const text = traced === null ? `Error: ${error ?? ''}` : formatReplyAsEtcdctl(what, traced)
  const value = traced === null ? null : extractReplyValue(traced)
  cluster.emit({ kind: 'client-done', client, request, status, what, text, revision, value, ...facts })
  const ended = { state: status, doneAt: cluster.at, text, revision, value, response, error, ...facts }
  upsertClientRequest(cluster, client, { ...opened, ...ended })
  const { workload, members } = cluster
  // On failure the workload moves to the next member, once, no matter how many of its requests are pending on this one.
  if (
    client === cluster.config.workloadClient &&
    !opened.isForeground &&
    status !== 'ok' &&
    members[workload.to]?.name === opened.to
  )
    cluster.workload = { ...workload, to: (workload.to + 1) % members.length }
}

function tracedResponse(client: Name, response: ApiResponse): ApiResponse {
  return isRemoteClientName(client) ? abridgeResponse(response) : response
}

/** Records a response on a stream that stays open, and emits `stream-response`. */
export function receiveStreamResponse(
  cluster: SimClusterState,
  client: Name,
  opened: SimRequest,
  response: ApiResponse,
  revision: number,
): void {
  const { request, what, received } = opened
  cluster.emit({
    kind: 'stream-response',
    client,
    request,
    what,
    text: formatReplyAsEtcdctl(what, tracedResponse(client, response)),
    revision,
  })
  upsertClientRequest(cluster, client, {
    ...opened,
    revision,
    received: appendStreamResponse(received, response),
  })
}

/** Adds or updates a request in its client's list, creating the client if needed. */
export function upsertClientRequest(cluster: SimClusterState, name: Name, request: SimRequest): void {
  const client = cluster.clients.get(name) ?? createSimClient(name)
  cluster.clients = new Map(cluster.clients).set(name, clientWithRequest(client, request))
}

export function findClientRequest(
  cluster: SimClusterState,
  request: number,
): { client: Name; opened: SimRequest } | null {
  for (const { name, requests } of cluster.clients.values()) {
    const opened = requests[findRequestIndex(requests, request)]
    if (opened !== undefined) return { client: name, opened }
  }
  return null
}

export function isLeaseRequest(cluster: SimClusterState, request: number): boolean {
  return findClientRequest(cluster, request)?.opened.what.verb.startsWith('lease-') === true
}

/** Cancels a request's pending timeouts, and its keep-alive and reconnect tasks. */
export function cancelRequestTasks(cluster: SimClusterState, request: number): void {
  cluster.queue.retain(
    (task) => !('request' in task) || task.request !== request || task.kind === 'relay-lost',
  )
}

const MAX_TRACED_KEYS = 8
const MAX_TRACED_BYTES = 256

/**
 * Returns the start of a response, for the trace of a remote client: the first keys, and the first bytes of each key and
 * value. A real program can read megabytes many times per second.
 */
function abridgeResponse<R extends ApiResponse>(response: R): R
function abridgeResponse(response: ApiResponse): ApiResponse {
  const abridge = (kv: KeyValue): KeyValue => ({
    ...kv,
    key: kv.key.subarray(0, MAX_TRACED_BYTES),
    value: kv.value.subarray(0, MAX_TRACED_BYTES),
  })
  switch (response.kind) {
    case 'range':
      return { ...response, kvs: response.kvs.slice(0, MAX_TRACED_KEYS).map(abridge) }
    case 'put':
      return { ...response, prevKv: response.prevKv && abridge(response.prevKv) }
    case 'delete-range':
      return { ...response, prevKvs: response.prevKvs.slice(0, MAX_TRACED_KEYS).map(abridge) }
    case 'txn':
      return { ...response, responses: response.responses.slice(0, MAX_TRACED_KEYS).map(abridgeResponse) }
    case 'watch': {
      const events = response.events.slice(0, MAX_TRACED_KEYS)
      return { ...response, events: events.map(({ type, kv }) => ({ type, kv: abridge(kv), prevKv: null })) }
    }
    default:
      return response
  }
}

/** Formats a response as etcdctl prints it, without the trailing newline. */
export function formatReplyAsEtcdctl(what: ClientRequest, response: ApiResponse): string {
  const end = response.kind === 'watch' && response.canceled ? formatWatchCanceled(response) : ''
  return `${formatResponseSimple(response, { ...DEFAULT_PRINT_OPTIONS, subject: subjectOf(what) })}${end}`.replace(
    /\n$/,
    '',
  )
}

/** Returns the first value of a range response, the member list of a membership response as JSON, or else null. */
function extractReplyValue(response: ApiResponse): string | null {
  switch (response.kind) {
    case 'range':
      return response.kvs[0] === undefined ? null : decodeUtf8(response.kvs[0].value)
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
    case 'member-list':
      return JSON.stringify(response.members.map((member) => ({ ...member, id: idToHex(member.id) })))
    default:
      return null
  }
}

function subjectOf(what: ClientRequest): string {
  switch (what.verb) {
    case 'member-add':
      return what.name
    case 'compaction':
      return String(what.revision)
    default:
      if ('id' in what) return what.id
      return formatAuthConfirmation(what) || ('name' in what ? what.name : '')
  }
}
