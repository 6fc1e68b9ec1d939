import type { LeaseError } from '../../lease/lessor.ts'
import { MVCC_ERRORS, type MvccError } from '../../mvcc/key-space.ts'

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
