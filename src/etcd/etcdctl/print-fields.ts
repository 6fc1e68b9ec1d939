import { goQuoteBytes, goQuote } from '../../base/go-quote.ts'
import { idToDecimal, idToHex, type Id64 } from '../../base/id64.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type { ApiResponse, HashResponse, ResponseHeader, StatusResponse } from '../../model/pb/rpcpb.ts'
import { valueForRelease, type ByRelease, getReleaseBehavior } from '../../model/releases/releases.ts'
import { formatInt64 } from './go-int.ts'
import type { PrintContext } from './print-context.ts'

/**
 * Whether a release uses the `-w fields` format of 3.6, where `--hex` also applies to IDs and a revision of 0 is
 * omitted.
 */
const USES_3_6_FIELDS: ByRelease<boolean> = { '3.4': false, '3.6': true }

/** Formats a member or cluster ID. */
function formatId(id: Id64, { release, hex }: PrintContext): string {
  return hex && valueForRelease(USES_3_6_FIELDS, release) ? idToHex(id) : idToDecimal(id)
}

function formatLeaseId(id: Id64, { release, hex }: PrintContext): string {
  return hex && valueForRelease(USES_3_6_FIELDS, release) ? id : formatInt64(id)
}

/**
 * Formats a response for `-w fields`, one `"Name" : value` per line, or returns null if that is unsupported. The
 * endpoint commands have their own formatters.
 */
export function formatResponseFields(response: ApiResponse, context: PrintContext): string | null {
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
        formatField('More', response.more),
        formatField('Count', response.count),
      ].join('')
    case 'delete-range':
      return [
        header(response.header, context),
        formatField('Deleted', response.deleted),
        ...response.prevKvs.map((kv) => kvFields('Prev', kv, context)),
      ].join('')
    case 'txn':
      return [
        header(response.header, context),
        formatField('Succeeded', response.succeeded),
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
            formatField('Type', type) +
            (prevKv === null ? '' : kvFields('Prev', prevKv, context)) +
            kvFields('', kv, context),
        ),
      ].join('')
    case 'lease-grant':
    case 'lease-keep-alive':
      return (
        header(response.header, context) +
        formatField('ID', formatLeaseId(response.id, context)) +
        formatField('TTL', response.ttl)
      )
    case 'lease-timetolive':
      return [
        header(response.header, context),
        formatField('ID', formatLeaseId(response.id, context)),
        formatField('TTL', response.ttl),
        formatField('GrantedTTL', response.grantedTtl),
        ...response.keys.map((key) => formatField('Key', goQuoteBytes(key))),
      ].join('')
    case 'lease-list':
      return (
        header(response.header, context) +
        response.leases.map((id) => formatField('ID', formatLeaseId(id, context))).join('')
      )
    case 'member-list':
      return [
        header(response.header, context),
        ...response.members.map(({ id, name, peerURLs, clientURLs, isLearner }) =>
          [
            formatField('ID', formatId(id, context)),
            formatField('Name', goQuote(name)),
            ...peerURLs.map((url) => formatField('PeerURL', goQuote(url))),
            ...clientURLs.map((url) => formatField('ClientURL', goQuote(url))),
            formatField('IsLearner', isLearner),
            '\n',
          ].join(''),
        ),
      ].join('')
    case 'alarm':
      return [
        header(response.header, context),
        ...response.alarms.map(
          ({ memberId, alarm }) =>
            `${formatField('MemberID', formatId(memberId, context))}${formatField('AlarmType', alarm)}\n`,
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
            formatField('PermType', ` ${permType}`) +
            formatField('Key', goQuoteBytes(key)) +
            formatField('RangeEnd', goQuoteBytes(rangeEnd)),
        ),
      ].join('')
    // etcdctl has no `fields` output for these responses.
    case 'auth-status':
    case 'authenticate':
    case 'user-list':
    case 'user-get':
    case 'downgrade':
    case 'snapshot':
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
      return null
  }
}

export function formatField(name: string, value: string | number | boolean): string {
  return `"${name}" : ${value}\n`
}

function header({ clusterId, memberId, revision, raftTerm }: ResponseHeader, context: PrintContext): string {
  return [
    formatField('ClusterID', formatId(clusterId, context)),
    formatField('MemberID', formatId(memberId, context)),
    revision === 0 && valueForRelease(USES_3_6_FIELDS, context.release)
      ? ''
      : formatField('Revision', revision),
    formatField('RaftTerm', raftTerm),
  ].join('')
}

/** Formats an endpoint's status for `-w fields`. Since 3.6 it includes more storage details and the downgrade state. */
export function formatStatusFields(status: StatusResponse, endpoint: string, context: PrintContext): string {
  const isNew = valueForRelease(USES_3_6_FIELDS, context.release)
  const { storageVersion, dbSizeInUse, dbSizeQuota, downgrade } = status
  return [
    header(status.header, context),
    formatField('Version', goQuote(status.version)),
    isNew ? formatField('StorageVersion', goQuote(storageVersion)) : '',
    formatField('DBSize', status.dbSize),
    isNew ? formatField('DBSizeInUse', dbSizeInUse) + formatField('DBSizeQuota', dbSizeQuota) : '',
    formatField('Leader', idToDecimal(status.leader)),
    formatField('IsLearner', status.isLearner),
    formatField('RaftIndex', status.raftIndex),
    getReleaseBehavior(context.release).has('prints-term-twice')
      ? formatField('RaftTerm', status.raftTerm)
      : '',
    formatField('RaftAppliedIndex', status.raftAppliedIndex),
    formatField('Errors', `[${status.errors.join(' ')}]`),
    formatField('Endpoint', goQuote(endpoint)),
    isNew ? formatField('DowngradeTargetVersion', goQuote(downgrade?.targetVersion ?? '')) : '',
    isNew ? formatField('DowngradeEnabled', downgrade?.enabled ?? false) : '',
  ].join('')
}

export function formatHashFields(hash: HashResponse, endpoint: string, context: PrintContext): string {
  return [
    header(hash.header, context),
    formatField('Endpoint', goQuote(endpoint)),
    formatField('Hash', hash.hash),
    valueForRelease(USES_3_6_FIELDS, context.release) ? formatField('HashRevision', hash.hashRevision) : '',
  ].join('')
}

function kvFields(prefix: string, kv: KeyValue, context: PrintContext): string {
  return [
    formatField(`${prefix}Key`, goQuoteBytes(kv.key)),
    formatField(`${prefix}CreateRevision`, kv.createRevision),
    formatField(`${prefix}ModRevision`, kv.modRevision),
    formatField(`${prefix}Version`, kv.version),
    formatField(`${prefix}Value`, goQuoteBytes(kv.value)),
    formatField(`${prefix}Lease`, formatLeaseId(kv.lease, context)),
  ].join('')
}
