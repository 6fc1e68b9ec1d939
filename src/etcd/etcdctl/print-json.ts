import { assertNever } from '../../base/assert.ts'
import { idToHex, ID_NONE } from '../../base/id64.ts'
import { PERMISSION_TYPES } from '../../model/input/client-request.ts'
import type { Permission } from '../pb/authpb.ts'
import { ALARM_TYPES } from '../../model/events/key-space.ts'
import type { Member } from '../pb/membership.ts'
import type { KeyValue } from '../pb/mvccpb.ts'
import type {
  ApiResponse,
  DowngradeInfo,
  MembersResponse,
  OpResponse,
  ResponseHeader,
  StatusResponse,
  WatchResponse,
} from '../pb/rpcpb.ts'
import { valueForRelease, type ByRelease } from '../../model/releases/releases.ts'
import {
  JSON_NULL,
  bytesToJsonBase64,
  idToJsonUint64,
  idToJsonInt64,
  encodeJsonArray,
  encodeJsonNumber,
  encodeJsonObject,
  encodeJsonString,
  encodeJsonBool,
  jsonBoolOmitEmpty,
  jsonBytesOmitEmpty,
  jsonArrayOmitEmpty,
  jsonStringOmitEmpty,
  jsonNumberOmitEmpty,
  type GoJsonText,
} from './go-values.ts'
import type { EtcdctlPrintSettings } from './print-simple.ts'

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
export function formatResponseJson(response: ApiResponse, context: EtcdctlPrintSettings): GoJsonText {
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
      return encodeJsonObject([['header', headerJson(response.header)]])
    case 'lease-grant':
      return encodeJsonObject([
        ...headerFields(response.header),
        ['ID', idToJsonInt64(response.id)],
        ['TTL', encodeJsonNumber(response.ttl)],
        ['Error', encodeJsonString('')],
      ])
    case 'lease-keep-alive':
      return encodeJsonObject([
        ...headerFields(response.header),
        ['ID', idToJsonInt64(response.id)],
        ['TTL', encodeJsonNumber(response.ttl)],
      ])
    case 'lease-timetolive':
      return encodeJsonObject([
        ...headerFields(response.header),
        ['id', idToJsonInt64(response.id)],
        ['ttl', encodeJsonNumber(response.ttl)],
        ['granted-ttl', encodeJsonNumber(response.grantedTtl)],
        [
          'keys',
          response.keys.length === 0 ? JSON_NULL : encodeJsonArray(response.keys.map(bytesToJsonBase64)),
        ],
      ])
    case 'lease-list':
      return encodeJsonObject([
        ...headerFields(response.header),
        [
          'leases',
          encodeJsonArray(response.leases.map((id) => encodeJsonObject([['id', idToJsonInt64(id)]]))),
        ],
      ])
    case 'hash-kv':
      return encodeJsonObject([
        ['header', headerJson(response.header)],
        ['hash', jsonNumberOmitEmpty(response.hash)],
        ['compact_revision', jsonNumberOmitEmpty(response.compactRevision)],
        ['hash_revision', jsonNumberOmitEmpty(response.hashRevision)],
      ])
    case 'alarm':
      return encodeJsonObject([
        ['header', response.header.clusterId === ID_NONE ? null : headerJson(response.header)],
        [
          'alarms',
          jsonArrayOmitEmpty(
            response.alarms.map(({ memberId, alarm }) =>
              encodeJsonObject([
                ['memberID', memberId === ID_NONE ? null : idToJsonUint64(memberId)],
                ['alarm', jsonNumberOmitEmpty(ALARM_TYPES.indexOf(alarm))],
              ]),
            ),
          ),
        ],
      ])
    case 'authenticate':
      return encodeJsonObject([
        ['header', headerJson(response.header)],
        ['token', encodeJsonString(response.token)],
      ])
    case 'user-list':
      return encodeJsonObject([
        ['header', headerJson(response.header)],
        ['users', jsonArrayOmitEmpty(response.users.map(encodeJsonString))],
      ])
    case 'role-list':
    case 'user-get':
      return encodeJsonObject([
        ['header', headerJson(response.header)],
        ['roles', jsonArrayOmitEmpty(response.roles.map(encodeJsonString))],
      ])
    case 'role-get':
      return encodeJsonObject([
        ['header', headerJson(response.header)],
        ['perm', jsonArrayOmitEmpty(response.permissions.map(permissionJson))],
      ])
    case 'auth-status':
      return encodeJsonObject([
        ['header', headerJson(response.header)],
        ['enabled', jsonBoolOmitEmpty(response.enabled)],
        ['authRevision', jsonNumberOmitEmpty(response.authRevision)],
      ])
    case 'snapshot':
      return encodeJsonObject([])
    default:
      return assertNever(response)
  }
}

function permissionJson({ permType, key, rangeEnd }: Permission): GoJsonText {
  return encodeJsonObject([
    ['permType', jsonNumberOmitEmpty(PERMISSION_TYPES.indexOf(permType))],
    ['key', jsonBytesOmitEmpty(key)],
    ['range_end', jsonBytesOmitEmpty(rangeEnd)],
  ])
}

function headerFields({
  clusterId,
  memberId,
  revision,
  raftTerm,
}: ResponseHeader): [string, GoJsonText | null][] {
  return [
    ['cluster_id', clusterId === ID_NONE ? null : idToJsonUint64(clusterId)],
    ['member_id', memberId === ID_NONE ? null : idToJsonUint64(memberId)],
    ['revision', jsonNumberOmitEmpty(revision)],
    ['raft_term', jsonNumberOmitEmpty(raftTerm)],
  ]
}

function headerJson(header: ResponseHeader): GoJsonText {
  return encodeJsonObject(headerFields(header))
}

function opJson(response: OpResponse, context: EtcdctlPrintSettings): GoJsonText {
  const header = headerJson(response.header)
  switch (response.kind) {
    case 'put':
      return encodeJsonObject([
        ['header', header],
        ['prev_kv', response.prevKv === null ? null : kvJson(response.prevKv)],
      ])
    case 'range':
      return encodeJsonObject([
        ['header', header],
        ['kvs', jsonArrayOmitEmpty(response.kvs.map(kvJson))],
        ['more', jsonBoolOmitEmpty(response.more)],
        ['count', jsonNumberOmitEmpty(response.count)],
      ])
    case 'delete-range':
      return encodeJsonObject([
        ['header', header],
        ['deleted', jsonNumberOmitEmpty(response.deleted)],
        ['prev_kvs', jsonArrayOmitEmpty(response.prevKvs.map(kvJson))],
      ])
    case 'txn':
      return encodeJsonObject([
        ['header', header],
        ['succeeded', jsonBoolOmitEmpty(response.succeeded)],
        ['responses', jsonArrayOmitEmpty(response.responses.map((op) => opResponseJson(op, context)))],
      ])
    default:
      return assertNever(response)
  }
}

function opResponseJson(response: OpResponse, context: EtcdctlPrintSettings): GoJsonText {
  const name = valueForRelease(OP_NAMES, context.release)[response.kind]
  return encodeJsonObject([['Response', encodeJsonObject([[name, opJson(response, context)]])]])
}

function kvJson({ key, value, createRevision, modRevision, version, lease }: KeyValue): GoJsonText {
  return encodeJsonObject([
    ['key', jsonBytesOmitEmpty(key)],
    ['create_revision', jsonNumberOmitEmpty(createRevision)],
    ['mod_revision', jsonNumberOmitEmpty(modRevision)],
    ['version', jsonNumberOmitEmpty(version)],
    ['value', jsonBytesOmitEmpty(value)],
    ['lease', lease === ID_NONE ? null : idToJsonInt64(lease)],
  ])
}

function memberJson({ id, name, peerURLs, clientURLs, isLearner }: Member): GoJsonText {
  return encodeJsonObject([
    ['ID', idToJsonUint64(id)],
    ['name', jsonStringOmitEmpty(name)],
    ['peerURLs', jsonArrayOmitEmpty(peerURLs.map(encodeJsonString))],
    ['clientURLs', jsonArrayOmitEmpty(clientURLs.map(encodeJsonString))],
    ['isLearner', jsonBoolOmitEmpty(isLearner)],
  ])
}

type HexForm = 'none' | 'list-URLS' | 'list' | 'all'

/**
 * Which member responses print IDs in hex with `--hex`, by release. 3.5 misspells `clientURLs` as `clientURLS` there.
 */
const HEX_MEMBERS: ByRelease<HexForm> = { '3.4': 'none', '3.5': 'list-URLS', '3.6': 'list', '3.7': 'all' }

function membersJson(
  { kind, header, member, members }: MembersResponse,
  { release, hex }: EtcdctlPrintSettings,
): GoJsonText {
  const form = hex ? valueForRelease(HEX_MEMBERS, release) : 'none'
  if (form === 'none' || (form !== 'all' && kind !== 'member-list')) {
    return encodeJsonObject([
      ['header', headerJson(header)],
      ['member', member === null ? null : memberJson(member)],
      ['members', jsonArrayOmitEmpty(members.map(memberJson))],
    ])
  }
  return encodeJsonObject([
    [
      'header',
      encodeJsonObject([
        ['cluster_id', encodeJsonString(idToHex(header.clusterId))],
        ['member_id', encodeJsonString(idToHex(header.memberId))],
        ['revision', form === 'all' ? jsonNumberOmitEmpty(header.revision) : null],
        [
          'raft_term',
          form === 'all' ? jsonNumberOmitEmpty(header.raftTerm) : encodeJsonNumber(header.raftTerm),
        ],
      ]),
    ],
    ['member', kind === 'member-add' && member !== null ? hexMemberJson(member, form) : null],
    ['members', encodeJsonArray(members.map((one) => hexMemberJson(one, form)))],
  ])
}

function hexMemberJson({ id, name, peerURLs, clientURLs, isLearner }: Member, form: HexForm): GoJsonText {
  const omitsEmpty = form === 'all'
  const urls = (list: readonly string[]): GoJsonText | null =>
    list.length === 0 ? (omitsEmpty ? null : JSON_NULL) : encodeJsonArray(list.map(encodeJsonString))
  return encodeJsonObject([
    ['ID', encodeJsonString(idToHex(id))],
    ['name', omitsEmpty ? jsonStringOmitEmpty(name) : encodeJsonString(name)],
    ['peerURLs', urls(peerURLs)],
    [form === 'list-URLS' ? 'clientURLS' : 'clientURLs', urls(clientURLs)],
    ['isLearner', omitsEmpty ? jsonBoolOmitEmpty(isLearner) : null],
  ])
}

function statusJson(status: StatusResponse): GoJsonText {
  return encodeJsonObject([
    ['header', headerJson(status.header)],
    ['version', jsonStringOmitEmpty(status.version)],
    ['dbSize', jsonNumberOmitEmpty(status.dbSize)],
    ['leader', status.leader === ID_NONE ? null : idToJsonUint64(status.leader)],
    ['raftIndex', jsonNumberOmitEmpty(status.raftIndex)],
    ['raftTerm', jsonNumberOmitEmpty(status.raftTerm)],
    ['raftAppliedIndex', jsonNumberOmitEmpty(status.raftAppliedIndex)],
    ['errors', jsonArrayOmitEmpty(status.errors.map(encodeJsonString))],
    ['dbSizeInUse', jsonNumberOmitEmpty(status.dbSizeInUse)],
    ['isLearner', jsonBoolOmitEmpty(status.isLearner)],
    ['storageVersion', jsonStringOmitEmpty(status.storageVersion)],
    ['dbSizeQuota', jsonNumberOmitEmpty(status.dbSizeQuota)],
    ['downgradeInfo', status.downgrade === null ? null : downgradeJson(status.downgrade)],
  ])
}

function downgradeJson({ enabled, targetVersion }: DowngradeInfo): GoJsonText {
  return encodeJsonObject([
    ['enabled', jsonBoolOmitEmpty(enabled)],
    ['targetVersion', jsonStringOmitEmpty(targetVersion)],
  ])
}

/** Whether a watch response includes `CancelReason` and prints empty `Events` as null, as it does since 3.7. */
const HAS_CANCEL_REASON: ByRelease<boolean> = { '3.4': false, '3.7': true }

function watchJson(response: WatchResponse, { release }: EtcdctlPrintSettings): GoJsonText {
  const hasCancelReason = valueForRelease(HAS_CANCEL_REASON, release)
  const eventsAreNull =
    response.events.length === 0 && (hasCancelReason || response.header.clusterId === ID_NONE)
  const events = response.events.map(({ type, kv, prevKv }) =>
    encodeJsonObject([
      ['type', jsonNumberOmitEmpty(type === 'PUT' ? 0 : 1)],
      ['kv', kvJson(kv)],
      ['prev_kv', prevKv === null ? null : kvJson(prevKv)],
    ]),
  )
  return encodeJsonObject([
    ['Header', headerJson(response.header)],
    ['Events', eventsAreNull ? JSON_NULL : encodeJsonArray(events)],
    ['CompactRevision', encodeJsonNumber(response.compactRevision)],
    ['Canceled', encodeJsonBool(response.canceled)],
    ['Created', encodeJsonBool(response.created)],
    ['CancelReason', hasCancelReason ? encodeJsonString(response.cancelReason) : null],
  ])
}
