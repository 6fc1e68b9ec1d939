import type { LeaseError } from '../../lease/lessor.ts'
import { MVCC_ERRORS, type MvccError } from '../../mvcc/key-space.ts'
import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import { quorumSize } from '../../../base/quorum.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { SimMicros } from '../../../model/position.ts'
import { serverRequestTimeout } from '../../../model/recording/config.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import type { ServerHost, ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/** The error messages of etcd's client API (`rpctypes`). */
export const RPC_ERRORS = {
  streamsUnsorted: 'rpc error: code = Unimplemented desc = RangeStream does not support custom sort orders',
  streamsUnfiltered: 'rpc error: code = Unimplemented desc = RangeStream does not support revision filters',
  emptyKey: 'etcdserver: key is not provided',
  keyNotFound: 'etcdserver: key not found',
  valueProvided: 'etcdserver: value is provided',
  leaseProvided: 'etcdserver: lease is provided',
  tooManyOps: 'etcdserver: too many operations in txn request',
  duplicateKey: 'etcdserver: duplicate key given in txn request',
  invalidSortOption: 'etcdserver: invalid sort option',
  compacted: `etcdserver: ${MVCC_ERRORS.ErrCompacted}`,
  futureRevision: `etcdserver: ${MVCC_ERRORS.ErrFutureRev}`,
  diskFull: 'rpc error: code = Unknown desc = write {path}: no space left on device',
  proposalDropped: 'rpc error: code = Unknown desc = raft proposal dropped',
  noSpace: 'etcdserver: mvcc: database space exceeded',
  leaseNotFound: 'etcdserver: requested lease not found',
  leaseExists: 'etcdserver: lease already exists',
  leaseTtlTooLarge: 'etcdserver: too large lease TTL',
  invalidMemberUrls: 'etcdserver: given member URLs are invalid',
  requestTooLarge: 'etcdserver: request is too large',
  tooManyRequests: 'etcdserver: too many requests',
  notLeader: 'etcdserver: not leader',
  badTransferee: 'etcdserver: bad leader transferee',
  corrupt: 'etcdserver: corrupt cluster',
  noLeader: 'etcdserver: no leader',
  leaderChanged: 'etcdserver: leader changed',
  notPrimary: 'rpc error: code = Unknown desc = not a primary lessor',
  stopped: 'etcdserver: server stopped',
  timeout: 'etcdserver: request timed out',
  timeoutLeaderFailed: 'etcdserver: request timed out, possibly due to previous leader failure',
  timeoutConnectionLost: 'etcdserver: request timed out, possibly due to connection lost',
  learner: 'etcdserver: rpc not supported for learner',
  noRootUser: 'etcdserver: root user does not exist',
  noRootRole: 'etcdserver: root user does not have root role',
  userExists: 'etcdserver: user name already exists',
  userEmpty: 'etcdserver: user name is empty',
  userNotFound: 'etcdserver: user name not found',
  roleExists: 'etcdserver: role name already exists',
  roleEmpty: 'etcdserver: role name is empty',
  roleNotFound: 'etcdserver: role name not found',
  roleNotGranted: 'etcdserver: role is not granted to the user',
  permissionNotGranted: 'etcdserver: permission is not granted to the role',
  permissionNotGiven: 'etcdserver: permission not given',
  permissionDenied: 'etcdserver: permission denied',
  badManagement: 'etcdserver: invalid auth management',
  authNotEnabled: 'etcdserver: authentication is not enabled',
  authFailed: 'etcdserver: authentication failed, invalid user ID or password',
  noPasswordUser:
    'rpc error: code = Unknown desc = auth: authentication failed, password was given for no password user',
  passwordTooLong: 'rpc error: code = Unknown desc = bcrypt: password length exceeds 72 bytes',
  badToken: 'etcdserver: invalid auth token',
  oldAuthRevision: 'etcdserver: revision of auth store is old',
} as const

export function mvccErrorMessage(error: MvccError): string {
  return `etcdserver: ${MVCC_ERRORS[error]}`
}

export function leaseErrorMessage(error: LeaseError): string {
  switch (error) {
    case 'ErrLeaseNotFound':
      return RPC_ERRORS.leaseNotFound
    case 'ErrLeaseExists':
      return RPC_ERRORS.leaseExists
    case 'ErrLeaseTTLTooLarge':
      return RPC_ERRORS.leaseTtlTooLarge
  }
}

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
  if (what.verb === 'lease-keep-alive' && server.reads.has(request)) return RPC_ERRORS.notPrimary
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
