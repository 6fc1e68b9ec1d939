import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { AuthRequest } from './authpb.ts'
import type { AlarmType } from '../../model/events/key-space.ts'

/**
 * The requests that etcd proposes to Raft, as plain data with etcd's field names. See `etcdserverpb-codec.ts` for the
 * encoding. Revisions and versions are safe integers; lease IDs are `Id64`, with `ID_NONE` for no lease.
 */

/** The authenticated user behind a request, and the auth store revision at which they authenticated. */
export interface AuthInfo {
  readonly username: string
  /** The auth store revision, or 0 for an unauthenticated request. */
  readonly authRevision: number
}

export const ANONYMOUS_AUTH_INFO: AuthInfo = { username: '', authRevision: 0 }

export interface RequestHeader extends AuthInfo {
  readonly id: Id64
}

export interface PutRequest {
  readonly key: Uint8Array
  readonly value: Uint8Array
  readonly lease: Id64
  readonly prevKv: boolean
  readonly ignoreValue: boolean
  readonly ignoreLease: boolean
}

export interface DeleteRangeRequest {
  readonly key: Uint8Array
  /** The end of the key range: empty for a single key, or `\0` for every key from `key` on. */
  readonly rangeEnd: Uint8Array
  readonly prevKv: boolean
}

/** Sort orders in protobuf enum order. */
export const SORT_ORDERS = ['NONE', 'ASCEND', 'DESCEND'] as const
export const SORT_TARGETS = ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'] as const

export interface RangeRequest {
  readonly key: Uint8Array
  readonly rangeEnd: Uint8Array
  /** The maximum number of keys to return, or 0 for no limit. */
  readonly limit: number
  /** The revision to read at; 0 or less means the current one. */
  readonly revision: number
  readonly sortOrder: (typeof SORT_ORDERS)[number]
  readonly sortTarget: (typeof SORT_TARGETS)[number]
  readonly serializable: boolean
  readonly keysOnly: boolean
  readonly countOnly: boolean
  readonly minModRevision: number
  readonly maxModRevision: number
  readonly minCreateRevision: number
  readonly maxCreateRevision: number
}

export const COMPARE_RESULTS = ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'] as const

/** One condition in a transaction's `if` clause. */
export interface Compare {
  readonly result: (typeof COMPARE_RESULTS)[number]
  readonly key: Uint8Array
  readonly rangeEnd: Uint8Array
  readonly target:
    | { readonly kind: 'VERSION' | 'CREATE' | 'MOD'; readonly value: number }
    | { readonly kind: 'VALUE'; readonly value: Uint8Array }
    | { readonly kind: 'LEASE'; readonly value: Id64 }
}

export type RequestOp =
  | { readonly kind: 'range'; readonly request: RangeRequest }
  | { readonly kind: 'put'; readonly request: PutRequest }
  | { readonly kind: 'deleteRange'; readonly request: DeleteRangeRequest }
  | { readonly kind: 'txn'; readonly request: TxnRequest }

export interface TxnRequest {
  readonly compare: readonly Compare[]
  readonly success: readonly RequestOp[]
  readonly failure: readonly RequestOp[]
}

export interface CompactionRequest {
  readonly revision: number
  readonly physical: boolean
}

export interface LeaseGrantRequest {
  /** The lease's time to live in seconds. */
  readonly ttl: number
  readonly id: Id64
}

export interface LeaseRevokeRequest {
  readonly id: Id64
}

export interface LeaseCheckpoint {
  readonly id: Id64
  readonly remainingTtl: number
}

export const ALARM_ACTIONS = ['GET', 'ACTIVATE', 'DEACTIVATE'] as const

export interface AlarmRequest {
  readonly action: (typeof ALARM_ACTIONS)[number]
  readonly memberId: Id64
  readonly alarm: AlarmType
}

/** Sets the agreed cluster version, such as `3.6.0`. Used from 3.6 on. */
export interface ClusterVersionSetRequest {
  readonly ver: string
}

/** Publishes a member's name and client URLs after it starts. Used from 3.6 on. */
export interface ClusterMemberAttrSetRequest {
  readonly memberId: Id64
  readonly name: string
  readonly clientURLs: readonly string[]
}

/** Starts a downgrade to version `ver`, or ends one. */
export interface DowngradeInfoSetRequest {
  readonly enabled: boolean
  readonly ver: string
}

/** The payload of a normal log entry proposed by etcd's v3 API. At most one request field is set. */
export interface InternalRaftRequest {
  /** The request header. It is omitted from the encoding if `id` is `ID_NONE` and the other fields are empty. */
  readonly header: RequestHeader
  /** The request ID as older servers stored it, or `ID_NONE` if absent. */
  readonly id: Id64
  readonly v2?: V2Request
  readonly range?: RangeRequest
  readonly put?: PutRequest
  readonly deleteRange?: DeleteRangeRequest
  readonly txn?: TxnRequest
  readonly compaction?: CompactionRequest
  readonly leaseGrant?: LeaseGrantRequest
  readonly leaseRevoke?: LeaseRevokeRequest
  readonly alarm?: AlarmRequest
  readonly leaseCheckpoint?: { readonly checkpoints: readonly LeaseCheckpoint[] }
  readonly clusterVersionSet?: ClusterVersionSetRequest
  readonly clusterMemberAttrSet?: ClusterMemberAttrSetRequest
  readonly downgradeInfoSet?: DowngradeInfoSetRequest
  readonly auth?: AuthRequest
  /** A request type that is not modeled here, kept as its field number and raw bytes. */
  readonly other?: { readonly field: number; readonly bytes: Uint8Array }
}

/**
 * A request to the v2 store (etcdserverpb.Request). etcd 3.4 still proposes these for member attributes and the cluster
 * version.
 */
export interface V2Request {
  readonly id: Id64
  readonly method: string
  readonly path: string
  readonly val: string
  readonly dir: boolean
  readonly prevValue: string
  readonly prevIndex: number
  readonly prevExist: boolean | null
  readonly expiration: number
  readonly wait: boolean
  readonly since: number
  readonly recursive: boolean
  readonly sorted: boolean
  readonly quorum: boolean
  readonly time: number
  readonly stream: boolean
  readonly refresh: boolean | null
}

export function createInternalRaftRequest(
  id: Id64,
  request: Partial<Omit<InternalRaftRequest, 'header'>>,
  { username, authRevision }: AuthInfo = ANONYMOUS_AUTH_INFO,
): InternalRaftRequest {
  return { id: ID_NONE, ...request, header: { id, username, authRevision } }
}

export function createPutRequest(
  key: Uint8Array,
  value: Uint8Array,
  fields: Partial<Omit<PutRequest, 'key' | 'value'>> = {},
): PutRequest {
  return { lease: ID_NONE, prevKv: false, ignoreValue: false, ignoreLease: false, ...fields, key, value }
}

export function createDeleteRangeRequest(
  key: Uint8Array,
  rangeEnd: Uint8Array = EMPTY_BYTES,
  prevKv = false,
): DeleteRangeRequest {
  return { key, rangeEnd, prevKv }
}

export function createRangeRequest(
  key: Uint8Array,
  fields: Partial<Omit<RangeRequest, 'key'>> = {},
): RangeRequest {
  return {
    rangeEnd: EMPTY_BYTES,
    limit: 0,
    revision: 0,
    sortOrder: 'NONE',
    sortTarget: 'KEY',
    serializable: false,
    keysOnly: false,
    countOnly: false,
    minModRevision: 0,
    maxModRevision: 0,
    minCreateRevision: 0,
    maxCreateRevision: 0,
    ...fields,
    key,
  }
}

/** Creates a v2 PUT request with all other fields at their zero values. */
export function createV2PutRequest(id: Id64, path: string, val: string): V2Request {
  return {
    id,
    method: 'PUT',
    path,
    val,
    dir: false,
    prevValue: '',
    prevIndex: 0,
    prevExist: null,
    expiration: 0,
    wait: false,
    since: 0,
    recursive: false,
    sorted: false,
    quorum: false,
    time: 0,
    stream: false,
    refresh: null,
  }
}
