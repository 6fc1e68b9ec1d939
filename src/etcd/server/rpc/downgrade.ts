import { encodeInternalRaftRequest } from '../../../model/pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest, type DowngradeInfoSetRequest } from '../../../model/pb/etcdserverpb.ts'
import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { MIN_CLUSTER_VERSION } from '../membership/cluster-info.ts'
import { submitProposal } from '../propose.ts'
import { errorResponse, okResponse, type ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { RPC_ERRORS } from './errors.ts'
import { responseHeaderFactory } from './header.ts'

type DowngradeRequest = Extract<ClientRequest, { readonly verb: 'downgrade' }>

/**
 * Serves a Downgrade RPC after its linearizable read. Enabling or canceling goes through the log and is answered once
 * applied. Canceling when no downgrade is in progress is not an error.
 */
export function serveDowngrade(
  server: ServerState,
  request: number,
  { action, version }: DowngradeRequest,
  host: ServerHost,
): void {
  const target = normalizeMinorVersion(version)
  if (action !== 'cancel') {
    const error = validateDowngradeTarget(server, target)
    if (error !== null) return host.respond(request, errorResponse(error))
  }
  const needsNoProposal = action === 'validate' || (action === 'cancel' && server.downgrade?.enabled !== true)
  if (needsNoProposal) return host.respond(request, okResponse(server, buildDowngradeResponse(server)))
  const set = { enabled: action === 'enable', ver: action === 'enable' ? (target ?? '') : '' }
  const [id, data] = buildDowngradeProposal(server, set)
  submitProposal(server, { id, data }, { kind: 'client', request, member: null, via: null }, host)
}

export function buildDowngradeResponse(server: ServerState): ApiResponse {
  const version = (server.clusterVersion ?? MIN_CLUSTER_VERSION).split('.').slice(0, 2).join('.')
  return { kind: 'downgrade', header: responseHeaderFactory(server)(server.kv.rev), version }
}

export function buildDowngradeProposal(
  server: ServerState,
  downgradeInfoSet: DowngradeInfoSetRequest,
): readonly [id: ReturnType<ServerState['nextId']>, data: Uint8Array] {
  const id = server.nextId()
  return [id, encodeInternalRaftRequest(createInternalRaftRequest(id, { downgradeInfoSet }))]
}

/**
 * Returns an error unless the target is one minor version below the cluster version and no downgrade is in progress.
 */
function validateDowngradeTarget(
  { clusterVersion, downgrade }: ServerState,
  target: string | null,
): string | null {
  if (target === null) return RPC_ERRORS.badDowngradeFormat
  const [major = '0', minor = '0'] = (clusterVersion ?? MIN_CLUSTER_VERSION).split('.')
  if (target !== `${major}.${Number(minor) - 1}.0`) return RPC_ERRORS.badDowngradeTarget
  return downgrade?.enabled === true ? RPC_ERRORS.downgradeUnderWay : null
}

/** Normalizes a version such as `3.6` or `3.6.2` to `3.6.0`. Returns null if it is malformed. */
function normalizeMinorVersion(text: string): string | null {
  const [, major, minor] = /^(\d+)\.(\d+)(?:\.\d+)?$/.exec(text) ?? []
  return major === undefined || minor === undefined ? null : `${major}.${minor}.0`
}
