import { goQuoteBytes, goQuote } from '../../base/go-format.ts'
import { idToDecimal, idToHex, type Id64 } from '../../base/id64.ts'
import type { KeyValue } from '../pb/mvccpb.ts'
import type { ApiResponse, HashResponse, ResponseHeader, StatusResponse } from '../pb/rpcpb.ts'
import { valueForRelease, type ByRelease, getReleaseBehavior } from '../../model/releases/releases.ts'
import { formatInt64 } from './go-values.ts'
import type { EtcdctlPrintSettings } from './print-simple.ts'

/**
 * Whether a release uses the `-w fields` format of 3.6, where `--hex` also applies to IDs and a revision of 0 is
 * omitted.
 */
const USES_3_6_FIELDS: ByRelease<boolean> = { '3.4': false, '3.6': true }

/** Formats a member or cluster ID. */
function formatId(id: Id64, { release, hex }: EtcdctlPrintSettings): string {
  return hex && valueForRelease(USES_3_6_FIELDS, release) ? idToHex(id) : idToDecimal(id)
}

function formatLeaseId(id: Id64, { release, hex }: EtcdctlPrintSettings): string {
  return hex && valueForRelease(USES_3_6_FIELDS, release) ? id : formatInt64(id)
}

/**
 * Formats a response for `-w fields`, one `"Name" : value` per line, or returns null if that is unsupported. The
 * endpoint commands have their own formatters.
 */
export function formatResponseFields(response: ApiResponse, context: EtcdctlPrintSettings): string | null {
  switch (response.kind) {
    case 'put':
      return (
        header(response.header, context) +
        (response.prevKv === null ? '' : kvFields('Prev', response.prevKv, context))
      )
    case 'range':
      return [
        header(response.header, context),
        ...response.kvs.map((kv) => kvFields('', kv, context)),
        formatFieldsOutputLine('More', response.more),
        formatFieldsOutputLine('Count', response.count),
      ].join('')
    case 'delete-range':
      return [
        header(response.header, context),
        formatFieldsOutputLine('Deleted', response.deleted),
        ...response.prevKvs.map((kv) => kvFields('Prev', kv, context)),
      ].join('')
    case 'txn':
      return [
        header(response.header, context),
        formatFieldsOutputLine('Succeeded', response.succeeded),
        ...response.responses.map((op) =>
          op.kind === 'txn'
            ? '"Unknown" : "unexpected response"\n'
            : (formatResponseFields(op, context) ?? ''),
        ),
      ].join('')
    case 'watch':
      return [
        header(response.header, context),
        ...response.events.map(
          ({ type, kv, prevKv }) =>
            formatFieldsOutputLine('Type', type) +
            (prevKv === null ? '' : kvFields('Prev', prevKv, context)) +
            kvFields('', kv, context),
        ),
      ].join('')
    case 'lease-grant':
    case 'lease-keep-alive':
      return (
        header(response.header, context) +
        formatFieldsOutputLine('ID', formatLeaseId(response.id, context)) +
        formatFieldsOutputLine('TTL', response.ttl)
      )
    case 'lease-timetolive':
      return [
        header(response.header, context),
        formatFieldsOutputLine('ID', formatLeaseId(response.id, context)),
        formatFieldsOutputLine('TTL', response.ttl),
        formatFieldsOutputLine('GrantedTTL', response.grantedTtl),
        ...response.keys.map((key) => formatFieldsOutputLine('Key', goQuoteBytes(key))),
      ].join('')
    case 'lease-list':
      return (
        header(response.header, context) +
        response.leases.map((id) => formatFieldsOutputLine('ID', formatLeaseId(id, context))).join('')
      )
    case 'member-list':
      return [
        header(response.header, context),
        ...response.members.map(({ id, name, peerURLs, clientURLs, isLearner }) =>
          [
            formatFieldsOutputLine('ID', formatId(id, context)),
            formatFieldsOutputLine('Name', goQuote(name)),
            ...peerURLs.map((url) => formatFieldsOutputLine('PeerURL', goQuote(url))),
            ...clientURLs.map((url) => formatFieldsOutputLine('ClientURL', goQuote(url))),
            formatFieldsOutputLine('IsLearner', isLearner),
            '\n',
          ].join(''),
        ),
      ].join('')
    case 'alarm':
      return [
        header(response.header, context),
        ...response.alarms.map(
          ({ memberId, alarm }) =>
            `${formatFieldsOutputLine('MemberID', formatId(memberId, context))}${formatFieldsOutputLine('AlarmType', alarm)}\n`,
        ),
      ].join('')
    case 'status':
      return formatStatusFields(response, '', context)
    case 'hash-kv':
    case 'compaction':
    case 'lease-revoke':
    case 'defragment':
    case 'move-leader':
    case 'auth-changed':
      return header(response.header, context)
    case 'role-list':
      return `${header(response.header, context)}"Roles" :${response.roles.map((name) => ` ${goQuote(name)}`).join('')}\n`
    case 'role-get':
      return [
        header(response.header, context),
        ...response.permissions.map(
          ({ permType, key, rangeEnd }) =>
            formatFieldsOutputLine('PermType', ` ${permType}`) +
            formatFieldsOutputLine('Key', goQuoteBytes(key)) +
            formatFieldsOutputLine('RangeEnd', goQuoteBytes(rangeEnd)),
        ),
      ].join('')
    // etcdctl has no `fields` output for these responses.
    case 'auth-status':
    case 'authenticate':
    case 'user-list':
    case 'user-get':
    case 'snapshot':
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
      return null
  }
}

export function formatFieldsOutputLine(name: string, value: string | number | boolean): string {
  return `"${name}" : ${value}\n`
}

function header(
  { clusterId, memberId, revision, raftTerm }: ResponseHeader,
  context: EtcdctlPrintSettings,
): string {
  return [
    formatFieldsOutputLine('ClusterID', formatId(clusterId, context)),
    formatFieldsOutputLine('MemberID', formatId(memberId, context)),
    revision === 0 && valueForRelease(USES_3_6_FIELDS, context.release)
      ? ''
      : formatFieldsOutputLine('Revision', revision),
    formatFieldsOutputLine('RaftTerm', raftTerm),
  ].join('')
}

/** Formats an endpoint's status for `-w fields`. Since 3.6 it includes more storage details and the downgrade state. */
export function formatStatusFields(
  status: StatusResponse,
  endpoint: string,
  context: EtcdctlPrintSettings,
): string {
  const isNew = valueForRelease(USES_3_6_FIELDS, context.release)
  const { storageVersion, dbSizeInUse, dbSizeQuota, downgrade } = status
  return [
    header(status.header, context),
    formatFieldsOutputLine('Version', goQuote(status.version)),
    isNew ? formatFieldsOutputLine('StorageVersion', goQuote(storageVersion)) : '',
    formatFieldsOutputLine('DBSize', status.dbSize),
    isNew
      ? formatFieldsOutputLine('DBSizeInUse', dbSizeInUse) +
        formatFieldsOutputLine('DBSizeQuota', dbSizeQuota)
      : '',
    formatFieldsOutputLine('Leader', idToDecimal(status.leader)),
    formatFieldsOutputLine('IsLearner', status.isLearner),
    formatFieldsOutputLine('RaftIndex', status.raftIndex),
    getReleaseBehavior(context.release).has('prints-term-twice')
      ? formatFieldsOutputLine('RaftTerm', status.raftTerm)
      : '',
    formatFieldsOutputLine('RaftAppliedIndex', status.raftAppliedIndex),
    formatFieldsOutputLine('Errors', `[${status.errors.join(' ')}]`),
    formatFieldsOutputLine('Endpoint', goQuote(endpoint)),
    isNew ? formatFieldsOutputLine('DowngradeTargetVersion', goQuote(downgrade?.targetVersion ?? '')) : '',
    isNew ? formatFieldsOutputLine('DowngradeEnabled', downgrade?.enabled ?? false) : '',
  ].join('')
}

export function formatHashFields(
  hash: HashResponse,
  endpoint: string,
  context: EtcdctlPrintSettings,
): string {
  return [
    header(hash.header, context),
    formatFieldsOutputLine('Endpoint', goQuote(endpoint)),
    formatFieldsOutputLine('Hash', hash.hash),
    valueForRelease(USES_3_6_FIELDS, context.release)
      ? formatFieldsOutputLine('HashRevision', hash.hashRevision)
      : '',
  ].join('')
}

function kvFields(prefix: string, kv: KeyValue, context: EtcdctlPrintSettings): string {
  return [
    formatFieldsOutputLine(`${prefix}Key`, goQuoteBytes(kv.key)),
    formatFieldsOutputLine(`${prefix}CreateRevision`, kv.createRevision),
    formatFieldsOutputLine(`${prefix}ModRevision`, kv.modRevision),
    formatFieldsOutputLine(`${prefix}Version`, kv.version),
    formatFieldsOutputLine(`${prefix}Value`, goQuoteBytes(kv.value)),
    formatFieldsOutputLine(`${prefix}Lease`, formatLeaseId(kv.lease, context)),
  ].join('')
}
