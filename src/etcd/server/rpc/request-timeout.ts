import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import { quorumSize } from '../../../base/quorum.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { SimMicros } from '../../../model/position.ts'
import { serverRequestTimeout } from '../../../model/recording/request-timeout.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import type { ServerHost, ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { RPC_ERRORS } from './errors.ts'

/** Requests that stream, or that a member answers without the others. */
const VERBS_WITHOUT_TIMEOUT: readonly ClientRequest['verb'][] = [
  'watch',
  'watch-progress',
  'lease-list',
  'snapshot',
  'status',
  'hash-kv',
  'defragment',
]

/** Returns whether a member fails this request once it has been open for `serverRequestTimeout`. */
export function hasServerTimeout({ verb }: ClientRequest): boolean {
  return !VERBS_WITHOUT_TIMEOUT.includes(verb)
}

/** Returns the error of a write that timed out before there was a leader to propose it to, so it cannot be applied. */
export function unproposedTimeoutError({ retriesUnproposed }: ReleaseBehavior): string {
  return `rpc error: code = ${retriesUnproposed ? 'DeadlineExceeded' : 'Unknown'} desc = context deadline exceeded`
}

/** Returns the error of a request whose timeout expires now. For a proposal, it names the likely cause (`parseProposeCtxErr`). */
export function requestTimeoutError(
  server: ServerState,
  { request, what }: Pick<ServerRequest, 'request' | 'what'>,
  host: ServerHost,
): string {
  const { lead, leaderElectedAt, options } = server
  const [id] = [...server.pending].find(([, one]) => 'request' in one && one.request === request) ?? []
  if (id === undefined)
    return what.verb.startsWith('lease-') && lead === ID_NONE ? RPC_ERRORS.noLeader : RPC_ERRORS.timeout
  if (server.queuedProposals.some((proposal) => proposal.id === id))
    return unproposedTimeoutError(options.etcd)
  const start = host.now - serverRequestTimeout(options.config)
  const leaderLostAt = leaderElectedAt - 2 * options.config.electionMs * 1000
  if (start > leaderLostAt && start < leaderElectedAt) return RPC_ERRORS.timeoutLeaderFailed
  return lead === ID_NONE || hasStayedConnected(server, start, host)
    ? RPC_ERRORS.timeout
    : RPC_ERRORS.timeoutConnectionLost
}

/** Returns whether a follower has been connected to its leader since `start`, or a leader to a quorum. */
function hasStayedConnected(server: ServerState, start: SimMicros, host: ServerHost): boolean {
  const isConnected = (id: Id64): boolean =>
    id === server.options.id || (host.connectedSince(id) ?? Infinity) <= start
  if (!server.isLeader) return isConnected(server.lead)
  const { members } = server.membership
  return members.filter(({ id }) => isConnected(id)).length >= quorumSize(members.length)
}
