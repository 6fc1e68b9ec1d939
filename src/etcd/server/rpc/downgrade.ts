import { encodeInternalRaftRequest } from '../../../model/pb/etcdserverpb-codec.ts'
import { internalRaftRequest, type DowngradeInfoSetRequest } from '../../../model/pb/etcdserverpb.ts'
import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { MIN_CLUSTER_VERSION } from '../membership/known-cluster.ts'
import { submit } from '../propose.ts'
import { failure, success, type ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { ERRORS } from './errors.ts'
import { headerOf } from './header.ts'

type DowngradeRequest = Extract<ClientRequest, { readonly verb: 'downgrade' }>

/**
 * A question about going back to the release before, once this member knows what a quorum knows. What begins or ends a downgrade
 * goes through the log; it is answered when that is applied. That there was nothing to cancel is only logged.
 */
export function serveDowngrade(
  server: ServerState,
  request: number,
  { action, version }: DowngradeRequest,
  host: ServerHost,
): void {
  const target = minorVersionOf(version)
  if (action !== 'cancel') {
    const refusal = refuses(server, target)
    if (refusal !== null) return host.answer(request, failure(refusal))
  }
  const isAsked = action === 'validate' || (action === 'cancel' && server.downgrade?.enabled !== true)
  if (isAsked) return host.answer(request, success(server, downgradeAnswer(server)))
  const set = { enabled: action === 'enable', ver: action === 'enable' ? (target ?? '') : '' }
  const [id, data] = downgradeEntry(server, set)
  submit(server, { id, data }, { kind: 'client', request, member: null, via: null }, host)
}

export function downgradeAnswer(server: ServerState): ApiResponse {
  const version = (server.clusterVersion ?? MIN_CLUSTER_VERSION).split('.').slice(0, 2).join('.')
  return { kind: 'downgrade', header: headerOf(server)(server.kv.rev), version }
}

export function downgradeEntry(
  server: ServerState,
  downgradeInfoSet: DowngradeInfoSetRequest,
): readonly [id: ReturnType<ServerState['nextId']>, data: Uint8Array] {
  const id = server.nextId()
  return [id, encodeInternalRaftRequest(internalRaftRequest(id, { downgradeInfoSet }))]
}

/** Only to the release before the cluster's, and one at a time. */
function refuses({ clusterVersion, downgrade }: ServerState, target: string | null): string | null {
  if (target === null) return ERRORS.badDowngradeFormat
  const [major = '0', minor = '0'] = (clusterVersion ?? MIN_CLUSTER_VERSION).split('.')
  if (target !== `${major}.${Number(minor) - 1}.0`) return ERRORS.badDowngradeTarget
  return downgrade?.enabled === true ? ERRORS.downgradeUnderWay : null
}

/** `3.6`, `3.6.2` and `3.6.0` are one: `3.6.0`. null: no version at all. */
function minorVersionOf(text: string): string | null {
  const [, major, minor] = /^(\d+)\.(\d+)(?:\.\d+)?$/.exec(text) ?? []
  return major === undefined || minor === undefined ? null : `${major}.${minor}.0`
}
