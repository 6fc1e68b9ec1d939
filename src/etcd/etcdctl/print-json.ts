import { assertNever } from '../../base/assert.ts'
import { idToHex, ID_NONE } from '../../base/id64.ts'
import { type Permission, PERMISSION_TYPES } from '../../model/pb/authpb.ts'
import { ALARM_TYPES } from '../../model/pb/etcdserverpb.ts'
import type { Member } from '../../model/pb/membership.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type {
  ApiResponse,
  DowngradeInfo,
  MembersResponse,
  OpResponse,
  ResponseHeader,
  StatusResponse,
  WatchResponse,
} from '../../model/pb/rpcpb.ts'
import { valueForRelease, type ByRelease } from '../../model/releases/releases.ts'
import {
  JSON_NULL,
  jsonBytes,
  jsonUint64,
  jsonInt64,
  jsonArray,
  jsonNumber,
  jsonObject,
  jsonString,
  jsonBool,
  omitFalse,
  omitEmptyBytes,
  omitEmptyArray,
  omitEmptyString,
  omitZero,
  type GoJson,
} from './go-json.ts'
import type { PrintContext } from './print-context.ts'

/** The JSON field names of the per-operation responses inside a txn response, by release. */
const OP_NAMES: ByRelease<Readonly<Record<OpResponse['kind'], string>>> = {
  '3.4': {
    put: 'ResponsePut',
    range: 'ResponseRange',
    'delete-range': 'ResponseDeleteRange',
    txn: 'ResponseTxn',
  },
  '3.5': {
    put: 'response_put',
    range: 'response_range',
    'delete-range': 'response_delete_range',
    txn: 'response_txn',
  },
}

/**
 * Formats a response as one line of JSON, like etcdctl's JSON printer. The endpoint commands have their own formatters.
 */
export function formatResponseJson(response: ApiResponse, context: PrintContext): GoJson {
  switch (response.kind) {
    case 'put':
    case 'range':
    case 'delete-range':
    case 'txn':
      return opJson(response, context)
    case 'watch':
      return watchJson(response, context)
    case 'status':
      return statusJson(response)
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
    case 'member-list':
      return membersJson(response, context)
    case 'compaction':
    case 'lease-revoke':
    case 'defragment':
    case 'move-leader':
    case 'auth-changed':
      return jsonObject([['header', headerJson(response.header)]])
    case 'lease-grant':
      return jsonObject([
        ...headerFields(response.header),
        ['ID', jsonInt64(response.id)],
        ['TTL', jsonNumber(response.ttl)],
        ['Error', jsonString('')],
      ])
    case 'lease-keep-alive':
      return jsonObject([
        ...headerFields(response.header),
        ['ID', jsonInt64(response.id)],
        ['TTL', jsonNumber(response.ttl)],
      ])
    case 'lease-timetolive':
      return jsonObject([
        ...headerFields(response.header),
        ['id', jsonInt64(response.id)],
        ['ttl', jsonNumber(response.ttl)],
        ['granted-ttl', jsonNumber(response.grantedTtl)],
        ['keys', response.keys.length === 0 ? JSON_NULL : jsonArray(response.keys.map(jsonBytes))],
      ])
    case 'lease-list':
      return jsonObject([
        ...headerFields(response.header),
        ['leases', jsonArray(response.leases.map((id) => jsonObject([['id', jsonInt64(id)]])))],
      ])
    case 'hash-kv':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['hash', omitZero(response.hash)],
        ['compact_revision', omitZero(response.compactRevision)],
        ['hash_revision', omitZero(response.hashRevision)],
      ])
    case 'alarm':
      return jsonObject([
        ['header', response.header.clusterId === ID_NONE ? null : headerJson(response.header)],
        [
          'alarms',
          omitEmptyArray(
            response.alarms.map(({ memberId, alarm }) =>
              jsonObject([
                ['memberID', memberId === ID_NONE ? null : jsonUint64(memberId)],
                ['alarm', omitZero(ALARM_TYPES.indexOf(alarm))],
              ]),
            ),
          ),
        ],
      ])
    case 'authenticate':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['token', jsonString(response.token)],
      ])
    case 'user-list':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['users', omitEmptyArray(response.users.map(jsonString))],
      ])
    case 'role-list':
    case 'user-get':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['roles', omitEmptyArray(response.roles.map(jsonString))],
      ])
    case 'role-get':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['perm', omitEmptyArray(response.permissions.map(permissionJson))],
      ])
    case 'auth-status':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['enabled', omitFalse(response.enabled)],
        ['authRevision', omitZero(response.authRevision)],
      ])
    case 'downgrade':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['version', omitEmptyString(response.version)],
      ])
    case 'snapshot':
      return jsonObject([])
    default:
      return assertNever(response)
  }
}

function permissionJson({ permType, key, rangeEnd }: Permission): GoJson {
  return jsonObject([
    ['permType', omitZero(PERMISSION_TYPES.indexOf(permType))],
    ['key', omitEmptyBytes(key)],
    ['range_end', omitEmptyBytes(rangeEnd)],
  ])
}

function headerFields({
  clusterId,
  memberId,
  revision,
  raftTerm,
}: ResponseHeader): [string, GoJson | null][] {
  return [
    ['cluster_id', clusterId === ID_NONE ? null : jsonUint64(clusterId)],
    ['member_id', memberId === ID_NONE ? null : jsonUint64(memberId)],
    ['revision', omitZero(revision)],
    ['raft_term', omitZero(raftTerm)],
  ]
}

function headerJson(header: ResponseHeader): GoJson {
  return jsonObject(headerFields(header))
}

function opJson(response: OpResponse, context: PrintContext): GoJson {
  const header = headerJson(response.header)
  switch (response.kind) {
    case 'put':
      return jsonObject([
        ['header', header],
        ['prev_kv', response.prevKv === null ? null : kvJson(response.prevKv)],
      ])
    case 'range':
      return jsonObject([
        ['header', header],
        ['kvs', omitEmptyArray(response.kvs.map(kvJson))],
        ['more', omitFalse(response.more)],
        ['count', omitZero(response.count)],
      ])
    case 'delete-range':
      return jsonObject([
        ['header', header],
        ['deleted', omitZero(response.deleted)],
        ['prev_kvs', omitEmptyArray(response.prevKvs.map(kvJson))],
      ])
    case 'txn':
      return jsonObject([
        ['header', header],
        ['succeeded', omitFalse(response.succeeded)],
        ['responses', omitEmptyArray(response.responses.map((op) => opResponseJson(op, context)))],
      ])
    default:
      return assertNever(response)
  }
}

function opResponseJson(response: OpResponse, context: PrintContext): GoJson {
  const name = valueForRelease(OP_NAMES, context.release)[response.kind]
  return jsonObject([['Response', jsonObject([[name, opJson(response, context)]])]])
}

function kvJson({ key, value, createRevision, modRevision, version, lease }: KeyValue): GoJson {
  return jsonObject([
    ['key', omitEmptyBytes(key)],
    ['create_revision', omitZero(createRevision)],
    ['mod_revision', omitZero(modRevision)],
    ['version', omitZero(version)],
    ['value', omitEmptyBytes(value)],
    ['lease', lease === ID_NONE ? null : jsonInt64(lease)],
  ])
}

function memberJson({ id, name, peerURLs, clientURLs, isLearner }: Member): GoJson {
  return jsonObject([
    ['ID', jsonUint64(id)],
    ['name', omitEmptyString(name)],
    ['peerURLs', omitEmptyArray(peerURLs.map(jsonString))],
    ['clientURLs', omitEmptyArray(clientURLs.map(jsonString))],
    ['isLearner', omitFalse(isLearner)],
  ])
}

type HexForm = 'none' | 'list-URLS' | 'list' | 'all'

/**
 * Which member responses print IDs in hex with `--hex`, by release. 3.5 misspells `clientURLs` as `clientURLS` there.
 */
const HEX_MEMBERS: ByRelease<HexForm> = { '3.4': 'none', '3.5': 'list-URLS', '3.6': 'list', '3.7': 'all' }

function membersJson(
  { kind, header, member, members }: MembersResponse,
  { release, hex }: PrintContext,
): GoJson {
  const form = hex ? valueForRelease(HEX_MEMBERS, release) : 'none'
  if (form === 'none' || (form !== 'all' && kind !== 'member-list')) {
    return jsonObject([
      ['header', headerJson(header)],
      ['member', member === null ? null : memberJson(member)],
      ['members', omitEmptyArray(members.map(memberJson))],
    ])
  }
  return jsonObject([
    [
      'header',
      jsonObject([
        ['cluster_id', jsonString(idToHex(header.clusterId))],
        ['member_id', jsonString(idToHex(header.memberId))],
        ['revision', form === 'all' ? omitZero(header.revision) : null],
        ['raft_term', form === 'all' ? omitZero(header.raftTerm) : jsonNumber(header.raftTerm)],
      ]),
    ],
    ['member', kind === 'member-add' && member !== null ? hexMemberJson(member, form) : null],
    ['members', jsonArray(members.map((one) => hexMemberJson(one, form)))],
  ])
}

function hexMemberJson({ id, name, peerURLs, clientURLs, isLearner }: Member, form: HexForm): GoJson {
  const omitsEmpty = form === 'all'
  const urls = (list: readonly string[]): GoJson | null =>
    list.length === 0 ? (omitsEmpty ? null : JSON_NULL) : jsonArray(list.map(jsonString))
  return jsonObject([
    ['ID', jsonString(idToHex(id))],
    ['name', omitsEmpty ? omitEmptyString(name) : jsonString(name)],
    ['peerURLs', urls(peerURLs)],
    [form === 'list-URLS' ? 'clientURLS' : 'clientURLs', urls(clientURLs)],
    ['isLearner', omitsEmpty ? omitFalse(isLearner) : null],
  ])
}

function statusJson(status: StatusResponse): GoJson {
  return jsonObject([
    ['header', headerJson(status.header)],
    ['version', omitEmptyString(status.version)],
    ['dbSize', omitZero(status.dbSize)],
    ['leader', status.leader === ID_NONE ? null : jsonUint64(status.leader)],
    ['raftIndex', omitZero(status.raftIndex)],
    ['raftTerm', omitZero(status.raftTerm)],
    ['raftAppliedIndex', omitZero(status.raftAppliedIndex)],
    ['errors', omitEmptyArray(status.errors.map(jsonString))],
    ['dbSizeInUse', omitZero(status.dbSizeInUse)],
    ['isLearner', omitFalse(status.isLearner)],
    ['storageVersion', omitEmptyString(status.storageVersion)],
    ['dbSizeQuota', omitZero(status.dbSizeQuota)],
    ['downgradeInfo', status.downgrade === null ? null : downgradeJson(status.downgrade)],
  ])
}

function downgradeJson({ enabled, targetVersion }: DowngradeInfo): GoJson {
  return jsonObject([
    ['enabled', omitFalse(enabled)],
    ['targetVersion', omitEmptyString(targetVersion)],
  ])
}

/** Whether a watch response includes `CancelReason` and prints empty `Events` as null, as it does since 3.7. */
const HAS_CANCEL_REASON: ByRelease<boolean> = { '3.4': false, '3.7': true }

function watchJson(response: WatchResponse, { release }: PrintContext): GoJson {
  const hasCancelReason = valueForRelease(HAS_CANCEL_REASON, release)
  const eventsAreNull =
    response.events.length === 0 && (hasCancelReason || response.header.clusterId === ID_NONE)
  const events = response.events.map(({ type, kv, prevKv }) =>
    jsonObject([
      ['type', omitZero(type === 'PUT' ? 0 : 1)],
      ['kv', kvJson(kv)],
      ['prev_kv', prevKv === null ? null : kvJson(prevKv)],
    ]),
  )
  return jsonObject([
    ['Header', headerJson(response.header)],
    ['Events', eventsAreNull ? JSON_NULL : jsonArray(events)],
    ['CompactRevision', jsonNumber(response.compactRevision)],
    ['Canceled', jsonBool(response.canceled)],
    ['Created', jsonBool(response.created)],
    ['CancelReason', hasCancelReason ? jsonString(response.cancelReason) : null],
  ])
}
