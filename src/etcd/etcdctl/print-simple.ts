import { assertNever } from '../../base/assert.ts'
import { textOf } from '../../base/bytes.ts'
import { hexOf } from '../../base/id64.ts'
import type { PermissionType } from '../../model/pb/authpb.ts'
import type { Member } from '../../model/pb/membership.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type { ApiResponse, MembersResponse, StatusResponse, WatchResponse } from '../../model/pb/rpcpb.ts'
import { alarmText } from '../../model/releases/alarm-text.ts'
import { ofRelease, type ByRelease } from '../../model/releases/releases.ts'
import { humanBytes } from '../../base/human-bytes.ts'
import { permissionLine } from './auth-text.ts'
import { hexBytes } from './go-text.ts'
import type { PrintForm } from './print-form.ts'

export interface SimpleOptions extends PrintForm {
  readonly valueOnly: boolean
  /** Of a lease: the attached keys were asked for. */
  readonly leaseKeys: boolean
  /** What a request was about: a member, a lease, a user, a role; of a change of these what etcdctl says of it. */
  readonly subject: string
}

export const PLAIN: SimpleOptions = {
  release: '3.4',
  hex: false,
  valueOnly: false,
  leaseKeys: false,
  subject: '',
}

/** etcdctl's simple output on stdout. */
export function responseSimple(response: ApiResponse, options: SimpleOptions = PLAIN): string {
  switch (response.kind) {
    case 'put':
      return `OK\n${response.prevKv === null ? '' : kvLines(response.prevKv, options)}`
    case 'range':
      return response.kvs.map((kv) => kvLines(kv, options)).join('')
    case 'delete-range':
      return `${response.deleted}\n${response.prevKvs.map((kv) => kvLines(kv, options)).join('')}`
    case 'txn':
      return [
        response.succeeded ? 'SUCCESS\n' : 'FAILURE\n',
        ...response.responses.map(
          (op) => `\n${op.kind === 'txn' ? 'unexpected response' : responseSimple(op, options)}`,
        ),
      ].join('')
    case 'watch':
      return watchLines(response, options)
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
      const keys = options.leaseKeys ? `, attached keys([${response.keys.map(textOf).join(' ')}])` : ''
      return `lease ${response.id} granted with TTL(${response.grantedTtl}s), remaining(${response.ttl}s)${keys}\n`
    }
    case 'lease-list':
      return [`found ${response.leases.length} leases`, ...response.leases, ''].join('\n')
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
    case 'member-list':
      return memberLines(response, options)
    case 'alarm':
      return response.alarms.map((alarm) => `${alarmText(alarm, options.release)}\n`).join('')
    case 'status':
      return `${ofRelease(STATUS_ROWS, options.release).cells('', response).slice(1).join(', ')}\n`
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
          .map(permissionLine)
          .join('')
      return `Role ${options.subject}\nKV Read:\n${lines('READ')}KV Write:\n${lines('WRITE')}`
    }
    case 'auth-status':
      return `Authentication Status: ${response.enabled}\nAuthRevision: ${response.authRevision}\n`
    case 'downgrade':
      return `Downgrade ${options.subject} success, cluster version ${response.version}\n`
    case 'defragment':
    case 'snapshot':
      return ''
    default:
      return assertNever(response)
  }
}

export function kvLines({ key, value }: KeyValue, { hex, valueOnly }: SimpleOptions): string {
  const shown = hex ? hexBytes : textOf
  return valueOnly ? `${shown(value)}\n` : `${shown(key)}\n${shown(value)}\n`
}

function watchLines({ events }: WatchResponse, options: SimpleOptions): string {
  return events
    .map(
      ({ type, kv, prevKv }) =>
        `${type}\n${prevKv === null ? '' : kvLines(prevKv, options)}${kvLines(kv, options)}`,
    )
    .join('')
}

/** What goes to stderr when the server ends a watch. */
export function canceledLine({ compactRevision, cancelReason }: WatchResponse): string {
  const reason =
    compactRevision !== 0 ? 'etcdserver: mvcc: required revision has been compacted' : cancelReason
  return `watch was canceled (${reason})\n`
}

function memberLines(response: MembersResponse, options: SimpleOptions): string {
  const { subject } = options
  const cluster = hexOf(response.header.clusterId).padStart(16)
  const changed = (word: string): string => `Member ${subject.padStart(16)} ${word} cluster ${cluster}\n`
  switch (response.kind) {
    case 'member-list':
      return response.members.map((member) => `${memberCells(member).join(', ')}\n`).join('')
    case 'member-add':
      return addedLines(response, options)
    case 'member-remove':
      return changed('removed from')
    case 'member-update':
      return changed('updated in')
    case 'member-promote':
      return changed('promoted in')
  }
}

/** Newer ones say that a new member is a learner. */
const SAYS_LEARNER: ByRelease<boolean> = { '3.4': false, '3.6': true }

/** With the variables that the new process is to be started with. */
function addedLines(
  { header, member, members }: MembersResponse,
  { subject: name, release }: SimpleOptions,
): string {
  const as = member?.isLearner === true && ofRelease(SAYS_LEARNER, release) ? ' as learner' : ''
  const id = member === null ? '' : hexOf(member.id)
  const urls = members.flatMap((one) =>
    one.peerURLs.map((url) => `${one.id === member?.id ? name : one.name}=${url}`),
  )
  return [
    `Member ${id.padStart(16)} added${as} to cluster ${hexOf(header.clusterId).padStart(16)}`,
    '',
    `ETCD_NAME="${name}"`,
    `ETCD_INITIAL_CLUSTER="${urls.join(',')}"`,
    `ETCD_INITIAL_ADVERTISE_PEER_URLS="${member?.peerURLs.join(',') ?? ''}"`,
    'ETCD_INITIAL_CLUSTER_STATE="existing"',
    '',
  ].join('\n')
}

export function memberCells({ id, name, peerURLs, clientURLs, isLearner }: Member): readonly string[] {
  const status = name === '' ? 'unstarted' : 'started'
  return [hexOf(id), status, name, peerURLs.join(','), clientURLs.join(','), String(isLearner)]
}

/** A line or a table's row for each endpoint. */
export interface EndpointRows<T> {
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

export const STATUS_ROWS: ByRelease<EndpointRows<StatusResponse>> = {
  '3.4': {
    columns: ['ENDPOINT', 'ID', 'VERSION', 'DB SIZE', ...RAFT_COLUMNS],
    cells: (endpoint, status) => [
      endpoint,
      hexOf(status.header.memberId),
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
      hexOf(status.header.memberId),
      status.version,
      status.storageVersion,
      humanBytes(status.dbSize),
      humanBytes(status.dbSizeInUse),
      `${100 - Math.floor((status.dbSizeInUse * 100) / status.dbSize)}%`,
      humanBytes(status.dbSizeQuota),
      ...raftCells(status),
      status.downgrade?.targetVersion ?? '',
      String(status.downgrade?.enabled ?? false),
    ],
  },
}
