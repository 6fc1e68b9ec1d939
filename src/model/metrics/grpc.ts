import type { ClientRequest } from '../input/client-request.ts'

/** The service and streaming type of an etcd RPC, as they appear in gRPC metric labels. */
export interface GrpcMethodInfo {
  readonly service: string
  readonly type: 'unary' | 'server_stream' | 'bidi_stream'
}

const unary = (service: string): GrpcMethodInfo => ({ service: `etcdserverpb.${service}`, type: 'unary' })

export const GRPC_METHODS = {
  Put: unary('KV'),
  Range: unary('KV'),
  RangeStream: { service: 'etcdserverpb.KV', type: 'server_stream' },
  DeleteRange: unary('KV'),
  Txn: unary('KV'),
  Compact: unary('KV'),
  Watch: { service: 'etcdserverpb.Watch', type: 'bidi_stream' },
  LeaseGrant: unary('Lease'),
  LeaseRevoke: unary('Lease'),
  LeaseKeepAlive: { service: 'etcdserverpb.Lease', type: 'bidi_stream' },
  LeaseTimeToLive: unary('Lease'),
  LeaseLeases: unary('Lease'),
  MemberAdd: unary('Cluster'),
  MemberRemove: unary('Cluster'),
  MemberUpdate: unary('Cluster'),
  MemberPromote: unary('Cluster'),
  MemberList: unary('Cluster'),
  Alarm: unary('Maintenance'),
  Status: unary('Maintenance'),
  Defragment: unary('Maintenance'),
  HashKV: unary('Maintenance'),
  Snapshot: { service: 'etcdserverpb.Maintenance', type: 'server_stream' },
  MoveLeader: unary('Maintenance'),
  Downgrade: unary('Maintenance'),
  AuthStatus: unary('Auth'),
  AuthEnable: unary('Auth'),
  AuthDisable: unary('Auth'),
  Authenticate: unary('Auth'),
  UserList: unary('Auth'),
  UserAdd: unary('Auth'),
  UserGet: unary('Auth'),
  UserDelete: unary('Auth'),
  UserChangePassword: unary('Auth'),
  UserGrantRole: unary('Auth'),
  UserRevokeRole: unary('Auth'),
  RoleList: unary('Auth'),
  RoleAdd: unary('Auth'),
  RoleGet: unary('Auth'),
  RoleDelete: unary('Auth'),
  RoleGrantPermission: unary('Auth'),
  RoleRevokePermission: unary('Auth'),
} as const satisfies Readonly<Record<string, GrpcMethodInfo>>

export type GrpcMethod = keyof typeof GRPC_METHODS

const METHOD_BY_VERB: Readonly<Record<ClientRequest['verb'], GrpcMethod>> = {
  put: 'Put',
  get: 'Range',
  del: 'DeleteRange',
  txn: 'Txn',
  compaction: 'Compact',
  watch: 'Watch',
  'watch-progress': 'Watch',
  'lease-grant': 'LeaseGrant',
  'lease-revoke': 'LeaseRevoke',
  'lease-keep-alive': 'LeaseKeepAlive',
  'lease-timetolive': 'LeaseTimeToLive',
  'lease-list': 'LeaseLeases',
  'member-add': 'MemberAdd',
  'member-remove': 'MemberRemove',
  'member-update': 'MemberUpdate',
  'member-promote': 'MemberPromote',
  'member-list': 'MemberList',
  'alarm-list': 'Alarm',
  'alarm-disarm': 'Alarm',
  status: 'Status',
  defragment: 'Defragment',
  'hash-kv': 'HashKV',
  snapshot: 'Snapshot',
  'move-leader': 'MoveLeader',
  downgrade: 'Downgrade',
  'auth-status': 'AuthStatus',
  'auth-enable': 'AuthEnable',
  'auth-disable': 'AuthDisable',
  authenticate: 'Authenticate',
  'user-list': 'UserList',
  'user-add': 'UserAdd',
  'user-get': 'UserGet',
  'user-delete': 'UserDelete',
  'user-passwd': 'UserChangePassword',
  'user-grant-role': 'UserGrantRole',
  'user-revoke-role': 'UserRevokeRole',
  'role-list': 'RoleList',
  'role-add': 'RoleAdd',
  'role-get': 'RoleGet',
  'role-delete': 'RoleDelete',
  'role-grant-permission': 'RoleGrantPermission',
  'role-revoke-permission': 'RoleRevokePermission',
}

export function requestToGrpcMethod(request: ClientRequest): GrpcMethod {
  return request.verb === 'get' && request.streamed === true ? 'RangeStream' : METHOD_BY_VERB[request.verb]
}

/** The numbers of gRPC's status codes, by their names in Go. */
export const GRPC_CODE_NUMBERS = {
  OK: 0,
  Canceled: 1,
  Unknown: 2,
  InvalidArgument: 3,
  DeadlineExceeded: 4,
  NotFound: 5,
  PermissionDenied: 7,
  ResourceExhausted: 8,
  FailedPrecondition: 9,
  OutOfRange: 11,
  Unimplemented: 12,
  Internal: 13,
  Unavailable: 14,
  DataLoss: 15,
  Unauthenticated: 16,
} as const

export type GrpcCode = keyof typeof GRPC_CODE_NUMBERS

/** Patterns that map etcd error messages to their gRPC codes (rpctypes). The first match wins. */
const CODES: readonly (readonly [GrpcCode, RegExp])[] = [
  ['Canceled', /^interrupted$|downgrade canceled/],
  ['ResourceExhausted', /database space exceeded|too many requests/],
  ['OutOfRange', /required revision|too large lease TTL/],
  ['NotFound', /lease not found|member not found/],
  ['DataLoss', /corrupt cluster/],
  ['PermissionDenied', /permission denied/],
  ['Unauthenticated', /invalid auth token/],
  ['Unavailable', /no leader|leader changed|timed out|unhealthy cluster|server stopped/],
  [
    'FailedPrecondition',
    /already exist|not leader|bad leader transferee|not enough started|learner|cluster version not found|downgrade job|root user|(user|role) name not found|not granted|not enabled/,
  ],
  [
    'InvalidArgument',
    /not provided|is provided|key not found|too many operations|duplicate key|sort option|not given|too large|URLs are invalid|downgrade target|name is empty|authentication failed|auth management|auth store is old/,
  ],
]

/** Returns the gRPC code for an etcd error message, given without etcdctl's prefix. */
export function errorToGrpcCode(text: string): GrpcCode {
  const explicitCode = /^rpc error: code = (\w+) /.exec(text)?.[1]
  if (explicitCode !== undefined) return explicitCode as GrpcCode
  return CODES.find(([, pattern]) => pattern.test(text))?.[0] ?? 'Unknown'
}
