import { assertNever } from '../../base/assert.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import { goQuote } from '../../base/go-format.ts'
import { idToHex } from '../../base/id64.ts'
import type { PermissionType } from '../../model/input/client-request.ts'
import type { Member } from '../pb/membership.ts'
import type { KeyValue } from '../pb/mvccpb.ts'
import {
  type ApiResponse,
  type MembersResponse,
  type StatusResponse,
  type WatchResponse,
  formatAlarm,
} from '../pb/rpcpb.ts'
import { valueForRelease, type ByRelease, type ReleaseName } from '../../model/releases/releases.ts'
import { humanBytes } from '../../base/text.ts'
import { formatPermissionLine } from './auth-text.ts'
import { hexEscapeBytes } from './go-values.ts'

export interface SimplePrintOptions extends EtcdctlPrintSettings {
  readonly valueOnly: boolean
  /** True if `lease timetolive --keys` requested the attached keys. */
  readonly leaseKeys: boolean
  /**
   * The member, lease, user or role that the request was about. For an auth change, the confirmation message to print.
   */
  readonly subject: string
}

export const DEFAULT_PRINT_OPTIONS: SimplePrintOptions = {
  release: '3.4',
  hex: false,
  valueOnly: false,
  leaseKeys: false,
  subject: '',
}

/** Formats a response in etcdctl's default `simple` output format. */
export function formatResponseSimple(
  response: ApiResponse,
  options: SimplePrintOptions = DEFAULT_PRINT_OPTIONS,
): string {
  switch (response.kind) {
    case 'put':
      return `OK\n${response.prevKv === null ? '' : formatKeyValue(response.prevKv, options)}`
    case 'range':
      return response.kvs.map((kv) => formatKeyValue(kv, options)).join('')
    case 'delete-range':
      return `${response.deleted}\n${response.prevKvs.map((kv) => formatKeyValue(kv, options)).join('')}`
    case 'txn':
      return [
        response.succeeded ? 'SUCCESS\n' : 'FAILURE\n',
        ...response.responses.map(
          (op) => `\n${op.kind === 'txn' ? 'unexpected response' : formatResponseSimple(op, options)}`,
        ),
      ].join('')
    case 'watch':
      return formatWatchEvents(response, options)
    case 'compaction':
      return `compacted revision ${options.subject}\n`
    case 'lease-grant':
      return `lease ${response.id} granted with TTL(${response.ttl}s)\n`
    case 'lease-revoke':
      return `lease ${options.subject} revoked\n`
    case 'lease-keep-alive':
      return response.ttl <= 0
        ? `lease ${response.id} expired or revoked.\n`
        : `lease ${response.id} keepalived with TTL(${response.ttl})\n`
    case 'lease-timetolive': {
      if (response.grantedTtl === 0) return `lease ${response.id} already expired\n`
      const keys = options.leaseKeys ? `, attached keys([${response.keys.map(decodeUtf8).join(' ')}])` : ''
      return `lease ${response.id} granted with TTL(${response.grantedTtl}s), remaining(${response.ttl}s)${keys}\n`
    }
    case 'lease-list':
      return [`found ${response.leases.length} leases`, ...response.leases, ''].join('\n')
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
    case 'member-list':
      return formatMembersResponse(response, options)
    case 'alarm':
      return response.alarms.map((alarm) => `${formatAlarm(alarm, options.release)}\n`).join('')
    case 'status':
      return `${valueForRelease(STATUS_TABLE_FORMATS, options.release).cells('', response).slice(1).join(', ')}\n`
    case 'hash-kv':
      return `${response.hash}\n`
    case 'move-leader':
      return `Leadership transferred to ${options.subject}\n`
    case 'auth-changed':
      return `${options.subject}\n`
    case 'authenticate':
      return ''
    case 'user-list':
      return response.users.map((name) => `${name}\n`).join('')
    case 'role-list':
      return response.roles.map((name) => `${name}\n`).join('')
    case 'user-get':
      return `User: ${options.subject}\nRoles:${response.roles.map((name) => ` ${name}`).join('')}\n`
    case 'role-get': {
      const lines = (wanted: PermissionType): string =>
        response.permissions
          .filter(({ permType }) => permType === wanted || permType === 'READWRITE')
          .map(formatPermissionLine)
          .join('')
      return `Role ${options.subject}\nKV Read:\n${lines('READ')}KV Write:\n${lines('WRITE')}`
    }
    case 'auth-status':
      return `Authentication Status: ${response.enabled}\nAuthRevision: ${response.authRevision}\n`
    case 'defragment':
    case 'snapshot':
      return ''
    default:
      return assertNever(response)
  }
}

function formatKeyValue({ key, value }: KeyValue, { hex, valueOnly }: SimplePrintOptions): string {
  const format = hex ? hexEscapeBytes : decodeUtf8
  return valueOnly ? `${format(value)}\n` : `${format(key)}\n${format(value)}\n`
}

function formatWatchEvents({ events }: WatchResponse, options: SimplePrintOptions): string {
  return events
    .map(
      ({ type, kv, prevKv }) =>
        `${type}\n${prevKv === null ? '' : formatKeyValue(prevKv, options)}${formatKeyValue(kv, options)}`,
    )
    .join('')
}

/** Formats the message that etcdctl prints to stderr when the server cancels a watch. */
export function formatWatchCanceled({ compactRevision, cancelReason }: WatchResponse): string {
  const reason =
    compactRevision !== 0 ? 'etcdserver: mvcc: required revision has been compacted' : cancelReason
  return `watch was canceled (${reason})\n`
}

function formatMembersResponse(response: MembersResponse, options: SimplePrintOptions): string {
  const { subject } = options
  const cluster = idToHex(response.header.clusterId).padStart(16)
  const changed = (word: string): string => `Member ${subject.padStart(16)} ${word} cluster ${cluster}\n`
  switch (response.kind) {
    case 'member-list':
      return response.members.map((member) => `${memberTableCells(member).join(', ')}\n`).join('')
    case 'member-add':
      return formatMemberAdded(response, options)
    case 'member-remove':
      return changed('removed from')
    case 'member-update':
      return changed('updated in')
    case 'member-promote':
      return changed('promoted in')
  }
}

/** Whether `member add` mentions that the new member is a learner, as it does since 3.6. */
const MENTIONS_LEARNER: ByRelease<boolean> = { '3.4': false, '3.6': true }

/** Formats the output of `member add`, including the environment variables for starting the new member. */
function formatMemberAdded(
  { header, member, members }: MembersResponse,
  { subject: name, release }: SimplePrintOptions,
): string {
  const as = member?.isLearner === true && valueForRelease(MENTIONS_LEARNER, release) ? ' as learner' : ''
  const id = member === null ? '' : idToHex(member.id)
  const urls = members.flatMap((one) =>
    one.peerURLs.map((url) => `${one.id === member?.id ? name : one.name}=${url}`),
  )
  return [
    `Member ${id.padStart(16)} added${as} to cluster ${idToHex(header.clusterId).padStart(16)}`,
    '',
    `ETCD_NAME=${goQuote(name)}`,
    `ETCD_INITIAL_CLUSTER=${goQuote(urls.join(','))}`,
    `ETCD_INITIAL_ADVERTISE_PEER_URLS=${goQuote(member?.peerURLs.join(',') ?? '')}`,
    'ETCD_INITIAL_CLUSTER_STATE="existing"',
    '',
  ].join('\n')
}

export function memberTableCells({ id, name, peerURLs, clientURLs, isLearner }: Member): readonly string[] {
  const status = name === '' ? 'unstarted' : 'started'
  return [idToHex(id), status, name, peerURLs.join(','), clientURLs.join(','), String(isLearner)]
}

/** The column headers and cell formatter for output that has one line or table row per endpoint. */
export interface EndpointTableFormat<T> {
  readonly columns: readonly string[]
  readonly cells: (endpoint: string, response: T) => readonly string[]
}

const RAFT_COLUMNS = ['IS LEADER', 'IS LEARNER', 'RAFT TERM', 'RAFT INDEX', 'RAFT APPLIED INDEX', 'ERRORS']

function raftCells(status: StatusResponse): readonly string[] {
  const { header, leader, raftTerm, raftIndex, raftAppliedIndex } = status
  return [
    String(leader === header.memberId),
    String(status.isLearner),
    String(raftTerm),
    String(raftIndex),
    String(raftAppliedIndex),
    status.errors.join(', '),
  ]
}

export const STATUS_TABLE_FORMATS: ByRelease<EndpointTableFormat<StatusResponse>> = {
  '3.4': {
    columns: ['ENDPOINT', 'ID', 'VERSION', 'DB SIZE', ...RAFT_COLUMNS],
    cells: (endpoint, status) => [
      endpoint,
      idToHex(status.header.memberId),
      status.version,
      humanBytes(status.dbSize),
      ...raftCells(status),
    ],
  },
  '3.6': {
    columns: [
      'ENDPOINT',
      'ID',
      'VERSION',
      'STORAGE VERSION',
      'DB SIZE',
      'IN USE',
      'PERCENTAGE NOT IN USE',
      'QUOTA',
      ...RAFT_COLUMNS,
      'DOWNGRADE TARGET VERSION',
      'DOWNGRADE ENABLED',
    ],
    cells: (endpoint, status) => [
      endpoint,
      idToHex(status.header.memberId),
      status.version,
      status.storageVersion,
      humanBytes(status.dbSize),
      humanBytes(status.dbSizeInUse),
      `${100 - Math.floor((status.dbSizeInUse * 100) / status.dbSize)}%`,
      // etcdctl converts a negative quota to an unsigned integer.
      status.dbSizeQuota < 0 ? '18 EB' : humanBytes(status.dbSizeQuota),
      ...raftCells(status),
      status.downgrade?.targetVersion ?? '',
      String(status.downgrade?.enabled ?? false),
    ],
  },
}

/** The settings that affect how etcdctl prints any response. */
export interface EtcdctlPrintSettings {
  /** The etcdctl release whose output to reproduce. */
  readonly release: ReleaseName
  /** True if `--hex` was given. */
  readonly hex: boolean
}
