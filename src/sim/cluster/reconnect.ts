import type { ApiResponse } from '../../model/pb/rpcpb.ts'
import { isStream, type ClientRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimRequest } from './client.ts'
import type { Cluster } from './cluster.ts'
import type { MemberStatus, SimMember } from './member.ts'
import { sendOutside } from './network.ts'
import { endRequest, findRequest, keepRequest, unscheduleClient } from './requests.ts'

/** A client that reaches nobody tries again so often (gRPC's first pause). */
const RECONNECT_MICROS = 1_000_000
const CLOSING_TEXT = 'rpc error: code = Unavailable desc = transport is closing'
/** What etcd's client never asks twice by itself: it might be done twice. */
const ASKED_ONCE: readonly ClientRequest['verb'][] = [
  'put',
  'del',
  'txn',
  'compaction',
  'defragment',
  'member-add',
  'member-remove',
  'member-update',
  'member-promote',
]

/** The first that answers a new connection; only where none does, one whose process hangs: its kernel takes the connection. */
export function runningOf(cluster: Cluster, names: readonly Name[]): Name | undefined {
  const first = (status: MemberStatus): Name | undefined =>
    names.find((name) => cluster.member(name).status === status && !cluster.member(name).closes)
  return first('running') ?? first('paused')
}

/** A process has ended, and with it the connections of its clients, who notice it a moment later. */
export function breakConnections(cluster: Cluster, member: SimMember): void {
  for (const { name: client, requests } of cluster.clients.values()) {
    const at = cluster.at + cluster.links.latencyMicros(member.name, client)
    for (const { request, to, state, accepted } of requests) {
      if (state !== 'waiting' || to !== member.name || !accepted) continue
      cluster.schedule(at, cluster.cause, { kind: 'client-reconnect', request })
    }
  }
}

/**
 * The member that a request was sent to is gone. A write ends there, and nobody knows whether it was done; everything else is
 * asked again of another member, or of the same one when it is back. Streams go on where they were.
 */
export function reconnect(cluster: Cluster, request: number): void {
  const open = findRequest(cluster, request)
  if (open?.opened.state !== 'waiting') return
  const { client, opened } = open
  if (opened.accepted && ASKED_ONCE.includes(opened.what.verb)) {
    unscheduleClient(cluster, request)
    const ending = { status: 'lost', response: null, error: CLOSING_TEXT, revision: 0 } as const
    return endRequest(cluster, client, opened, ending)
  }
  // A renewal of the old stream would come beside the new one.
  if (isStream(opened.what)) unscheduleClient(cluster, request)
  const to = runningOf(cluster, opened.endpoints)
  const { what, to: from } = opened
  // Of one that reaches nobody only the first try is told.
  if (opened.accepted || to !== undefined)
    cluster.emit({ kind: 'client-again', client, request, what, from, to: to ?? null, unled: false })
  keepRequest(cluster, client, { ...opened, to: to ?? opened.to, accepted: to !== undefined })
  if (to !== undefined) return sendOutside(cluster, client, to, request, null)
  reconnectLater(cluster, request)
}

export function reconnectLater(cluster: Cluster, request: number): void {
  cluster.schedule(cluster.at + RECONNECT_MICROS, cluster.cause, { kind: 'client-reconnect', request })
}

/** What a member is asked: a watch that is opened again begins where it broke off. */
export function askedNow({ what, resumesAt }: SimRequest): ClientRequest {
  return what.verb === 'watch' ? { ...what, revision: resumesAt } : what
}

/**
 * Where a watch goes on after this answer, as etcd's client counts: behind the last event, but *at* the revision of any other
 * answer, so that an event of that very revision is told a second time.
 */
export function resumedAfter({ resumesAt }: SimRequest, response: ApiResponse): number {
  if (response.kind !== 'watch') return resumesAt
  const last = response.events.at(-1)
  if (last !== undefined) return last.kv.modRevision + 1
  return response.created && resumesAt !== 0 ? resumesAt : response.header.revision
}
