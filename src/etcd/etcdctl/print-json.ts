import { assertNever } from '../../base/assert.ts'
import { hexOf, ID_NONE } from '../../base/id64.ts'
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
import { ofRelease, type ByRelease } from '../../model/releases/releases.ts'
import {
  JSON_NULL,
  jsonBytes,
  jsonId,
  jsonLease,
  jsonList,
  jsonNumber,
  jsonObject,
  jsonText,
  jsonTruth,
  omitFalse,
  omitNoBytes,
  omitNone,
  omitNoText,
  omitZero,
  type GoJson,
} from './go-json.ts'
import type { PrintForm } from './print-form.ts'

/** How a transaction's answer calls those to its operations. */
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

/** One answer on one line, as etcdctl's JSON printer; the endpoint commands have lists of their own. */
export function responseJson(response: ApiResponse, form: PrintForm): GoJson {
  switch (response.kind) {
    case 'put':
    case 'range':
    case 'delete-range':
    case 'txn':
      return opJson(response, form)
    case 'watch':
      return watchJson(response, form)
    case 'status':
      return statusJson(response)
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
    case 'member-list':
      return membersJson(response, form)
    case 'compaction':
    case 'lease-revoke':
    case 'defragment':
    case 'move-leader':
    case 'auth-changed':
      return jsonObject([['header', headerJson(response.header)]])
    case 'lease-grant':
      return jsonObject([
        ...headerFields(response.header),
        ['ID', jsonLease(response.id)],
        ['TTL', jsonNumber(response.ttl)],
        ['Error', jsonText('')],
      ])
    case 'lease-keep-alive':
      return jsonObject([
        ...headerFields(response.header),
        ['ID', jsonLease(response.id)],
        ['TTL', jsonNumber(response.ttl)],
      ])
    case 'lease-timetolive':
      return jsonObject([
        ...headerFields(response.header),
        ['id', jsonLease(response.id)],
        ['ttl', jsonNumber(response.ttl)],
        ['granted-ttl', jsonNumber(response.grantedTtl)],
        ['keys', response.keys.length === 0 ? JSON_NULL : jsonList(response.keys.map(jsonBytes))],
      ])
    case 'lease-list':
      return jsonObject([
        ...headerFields(response.header),
        ['leases', jsonList(response.leases.map((id) => jsonObject([['id', jsonLease(id)]])))],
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
          omitNone(
            response.alarms.map(({ memberId, alarm }) =>
              jsonObject([
                ['memberID', memberId === ID_NONE ? null : jsonId(memberId)],
                ['alarm', omitZero(ALARM_TYPES.indexOf(alarm))],
              ]),
            ),
          ),
        ],
      ])
    case 'authenticate':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['token', jsonText(response.token)],
      ])
    case 'user-list':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['users', omitNone(response.users.map(jsonText))],
      ])
    case 'role-list':
    case 'user-get':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['roles', omitNone(response.roles.map(jsonText))],
      ])
    case 'role-get':
      return jsonObject([
        ['header', headerJson(response.header)],
        ['perm', omitNone(response.permissions.map(permissionJson))],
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
        ['version', omitNoText(response.version)],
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
    ['key', omitNoBytes(key)],
    ['range_end', omitNoBytes(rangeEnd)],
  ])
}

function headerFields({
  clusterId,
  memberId,
  revision,
  raftTerm,
}: ResponseHeader): [string, GoJson | null][] {
  return [
    ['cluster_id', clusterId === ID_NONE ? null : jsonId(clusterId)],
    ['member_id', memberId === ID_NONE ? null : jsonId(memberId)],
    ['revision', omitZero(revision)],
    ['raft_term', omitZero(raftTerm)],
  ]
}

function headerJson(header: ResponseHeader): GoJson {
  return jsonObject(headerFields(header))
}

function opJson(response: OpResponse, form: PrintForm): GoJson {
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
        ['kvs', omitNone(response.kvs.map(kvJson))],
        ['more', omitFalse(response.more)],
        ['count', omitZero(response.count)],
      ])
    case 'delete-range':
      return jsonObject([
        ['header', header],
        ['deleted', omitZero(response.deleted)],
        ['prev_kvs', omitNone(response.prevKvs.map(kvJson))],
      ])
    case 'txn':
      return jsonObject([
        ['header', header],
        ['succeeded', omitFalse(response.succeeded)],
        ['responses', omitNone(response.responses.map((op) => opResponseJson(op, form)))],
      ])
    default:
      return assertNever(response)
  }
}

function opResponseJson(response: OpResponse, form: PrintForm): GoJson {
  const name = ofRelease(OP_NAMES, form.release)[response.kind]
  return jsonObject([['Response', jsonObject([[name, opJson(response, form)]])]])
}

function kvJson({ key, value, createRevision, modRevision, version, lease }: KeyValue): GoJson {
  return jsonObject([
    ['key', omitNoBytes(key)],
    ['create_revision', omitZero(createRevision)],
    ['mod_revision', omitZero(modRevision)],
    ['version', omitZero(version)],
    ['value', omitNoBytes(value)],
    ['lease', lease === ID_NONE ? null : jsonLease(lease)],
  ])
}

function memberJson({ id, name, peerURLs, clientURLs, isLearner }: Member): GoJson {
  return jsonObject([
    ['ID', jsonId(id)],
    ['name', omitNoText(name)],
    ['peerURLs', omitNone(peerURLs.map(jsonText))],
    ['clientURLs', omitNone(clientURLs.map(jsonText))],
    ['isLearner', omitFalse(isLearner)],
  ])
}

type HexForm = 'none' | 'list-URLS' | 'list' | 'all'

/** Which answers about members have their ids in hex with `--hex`; 3.5 misspells a name there. */
const HEX_MEMBERS: ByRelease<HexForm> = { '3.4': 'none', '3.5': 'list-URLS', '3.6': 'list', '3.7': 'all' }

function membersJson(
  { kind, header, member, members }: MembersResponse,
  { release, hex }: PrintForm,
): GoJson {
  const form = hex ? ofRelease(HEX_MEMBERS, release) : 'none'
  if (form === 'none' || (form !== 'all' && kind !== 'member-list')) {
    return jsonObject([
      ['header', headerJson(header)],
      ['member', member === null ? null : memberJson(member)],
      ['members', omitNone(members.map(memberJson))],
    ])
  }
  return jsonObject([
    [
      'header',
      jsonObject([
        ['cluster_id', jsonText(hexOf(header.clusterId))],
        ['member_id', jsonText(hexOf(header.memberId))],
        ['revision', form === 'all' ? omitZero(header.revision) : null],
        ['raft_term', form === 'all' ? omitZero(header.raftTerm) : jsonNumber(header.raftTerm)],
      ]),
    ],
    ['member', kind === 'member-add' && member !== null ? hexMemberJson(member, form) : null],
    ['members', jsonList(members.map((one) => hexMemberJson(one, form)))],
  ])
}

function hexMemberJson({ id, name, peerURLs, clientURLs, isLearner }: Member, form: HexForm): GoJson {
  const isWhole = form === 'all'
  const urls = (list: readonly string[]): GoJson | null =>
    list.length === 0 ? (isWhole ? null : JSON_NULL) : jsonList(list.map(jsonText))
  return jsonObject([
    ['ID', jsonText(hexOf(id))],
    ['name', isWhole ? omitNoText(name) : jsonText(name)],
    ['peerURLs', urls(peerURLs)],
    [form === 'list-URLS' ? 'clientURLS' : 'clientURLs', urls(clientURLs)],
    ['isLearner', isWhole ? omitFalse(isLearner) : null],
  ])
}

function statusJson(status: StatusResponse): GoJson {
  return jsonObject([
    ['header', headerJson(status.header)],
    ['version', omitNoText(status.version)],
    ['dbSize', omitZero(status.dbSize)],
    ['leader', status.leader === ID_NONE ? null : jsonId(status.leader)],
    ['raftIndex', omitZero(status.raftIndex)],
    ['raftTerm', omitZero(status.raftTerm)],
    ['raftAppliedIndex', omitZero(status.raftAppliedIndex)],
    ['errors', omitNone(status.errors.map(jsonText))],
    ['dbSizeInUse', omitZero(status.dbSizeInUse)],
    ['isLearner', omitFalse(status.isLearner)],
    ['storageVersion', omitNoText(status.storageVersion)],
    ['dbSizeQuota', omitZero(status.dbSizeQuota)],
    ['downgradeInfo', status.downgrade === null ? null : downgradeJson(status.downgrade)],
  ])
}

function downgradeJson({ enabled, targetVersion }: DowngradeInfo): GoJson {
  return jsonObject([
    ['enabled', omitFalse(enabled)],
    ['targetVersion', omitNoText(targetVersion)],
  ])
}

/** Newer ones say why a watch was ended, and have no list where there are no events. */
const SAYS_WHY: ByRelease<boolean> = { '3.4': false, '3.7': true }

function watchJson(response: WatchResponse, { release }: PrintForm): GoJson {
  const saysWhy = ofRelease(SAYS_WHY, release)
  const isNone = response.events.length === 0 && (saysWhy || response.header.clusterId === ID_NONE)
  const events = response.events.map(({ type, kv, prevKv }) =>
    jsonObject([
      ['type', omitZero(type === 'PUT' ? 0 : 1)],
      ['kv', kvJson(kv)],
      ['prev_kv', prevKv === null ? null : kvJson(prevKv)],
    ]),
  )
  return jsonObject([
    ['Header', headerJson(response.header)],
    ['Events', isNone ? JSON_NULL : jsonList(events)],
    ['CompactRevision', jsonNumber(response.compactRevision)],
    ['Canceled', jsonTruth(response.canceled)],
    ['Created', jsonTruth(response.created)],
    ['CancelReason', saysWhy ? jsonText(response.cancelReason) : null],
  ])
}
