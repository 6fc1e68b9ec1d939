import { quoted, quotedText } from '../../base/go-quoted.ts'
import { decimalOf, hexOf, type Id64 } from '../../base/id64.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type { ApiResponse, HashResponse, ResponseHeader, StatusResponse } from '../../model/pb/rpcpb.ts'
import { ofRelease, type ByRelease, factsOf } from '../../model/releases/releases.ts'
import { signedDecimal } from './go-int.ts'
import type { PrintForm } from './print-form.ts'

/** From 3.6 on `--hex` holds for ids, too, and a revision of 0 is none. */
const NEW_FIELDS: ByRelease<boolean> = { '3.4': false, '3.6': true }

/** Of a member or the cluster. */
function idText(id: Id64, { release, hex }: PrintForm): string {
  return hex && ofRelease(NEW_FIELDS, release) ? hexOf(id) : decimalOf(id)
}

function leaseText(id: Id64, { release, hex }: PrintForm): string {
  return hex && ofRelease(NEW_FIELDS, release) ? id : signedDecimal(id)
}

/** etcdctl's `-w fields`: one `"Name" : value` a line; the endpoint commands have lists of their own. */
export function responseFields(response: ApiResponse, form: PrintForm): string | null {
  switch (response.kind) {
    case 'put':
      return (
        header(response.header, form) +
        (response.prevKv === null ? '' : kvFields('Prev', response.prevKv, form))
      )
    case 'range':
      return [
        header(response.header, form),
        ...response.kvs.map((kv) => kvFields('', kv, form)),
        field('More', response.more),
        field('Count', response.count),
      ].join('')
    case 'delete-range':
      return [
        header(response.header, form),
        field('Deleted', response.deleted),
        ...response.prevKvs.map((kv) => kvFields('Prev', kv, form)),
      ].join('')
    case 'txn':
      return [
        header(response.header, form),
        field('Succeeded', response.succeeded),
        ...response.responses.map((op) =>
          op.kind === 'txn' ? '"Unknown" : "unexpected response"\n' : (responseFields(op, form) ?? ''),
        ),
      ].join('')
    case 'watch':
      return [
        header(response.header, form),
        ...response.events.map(
          ({ type, kv, prevKv }) =>
            field('Type', type) +
            (prevKv === null ? '' : kvFields('Prev', prevKv, form)) +
            kvFields('', kv, form),
        ),
      ].join('')
    case 'lease-grant':
    case 'lease-keep-alive':
      return (
        header(response.header, form) + field('ID', leaseText(response.id, form)) + field('TTL', response.ttl)
      )
    case 'lease-timetolive':
      return [
        header(response.header, form),
        field('ID', leaseText(response.id, form)),
        field('TTL', response.ttl),
        field('GrantedTTL', response.grantedTtl),
        ...response.keys.map((key) => field('Key', quoted(key))),
      ].join('')
    case 'lease-list':
      return (
        header(response.header, form) + response.leases.map((id) => field('ID', leaseText(id, form))).join('')
      )
    case 'member-list':
      return [
        header(response.header, form),
        ...response.members.map(({ id, name, peerURLs, clientURLs, isLearner }) =>
          [
            field('ID', idText(id, form)),
            field('Name', quotedText(name)),
            ...peerURLs.map((url) => field('PeerURL', quotedText(url))),
            ...clientURLs.map((url) => field('ClientURL', quotedText(url))),
            field('IsLearner', isLearner),
            '\n',
          ].join(''),
        ),
      ].join('')
    case 'alarm':
      return [
        header(response.header, form),
        ...response.alarms.map(
          ({ memberId, alarm }) =>
            `${field('MemberID', idText(memberId, form))}${field('AlarmType', alarm)}\n`,
        ),
      ].join('')
    case 'status':
      return statusFields(response, '', form)
    case 'hash-kv':
    case 'compaction':
    case 'lease-revoke':
    case 'defragment':
    case 'move-leader':
    case 'auth-changed':
      return header(response.header, form)
    case 'role-list':
      return `${header(response.header, form)}"Roles" :${response.roles.map((name) => ` ${quotedText(name)}`).join('')}\n`
    case 'role-get':
      return [
        header(response.header, form),
        ...response.permissions.map(
          ({ permType, key, rangeEnd }) =>
            field('PermType', ` ${permType}`) +
            field('Key', quoted(key)) +
            field('RangeEnd', quoted(rangeEnd)),
        ),
      ].join('')
    // etcdctl has no list of fields for these.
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

export function field(name: string, value: string | number | boolean): string {
  return `"${name}" : ${value}\n`
}

function header({ clusterId, memberId, revision, raftTerm }: ResponseHeader, form: PrintForm): string {
  return [
    field('ClusterID', idText(clusterId, form)),
    field('MemberID', idText(memberId, form)),
    revision === 0 && ofRelease(NEW_FIELDS, form.release) ? '' : field('Revision', revision),
    field('RaftTerm', raftTerm),
  ].join('')
}

/** Of an endpoint; newer ones say more of the disk, and whether a downgrade is under way. */
export function statusFields(status: StatusResponse, endpoint: string, form: PrintForm): string {
  const isNew = ofRelease(NEW_FIELDS, form.release)
  const { storageVersion, dbSizeInUse, dbSizeQuota, downgrade } = status
  return [
    header(status.header, form),
    field('Version', quotedText(status.version)),
    isNew ? field('StorageVersion', quotedText(storageVersion)) : '',
    field('DBSize', status.dbSize),
    isNew ? field('DBSizeInUse', dbSizeInUse) + field('DBSizeQuota', dbSizeQuota) : '',
    field('Leader', decimalOf(status.leader)),
    field('IsLearner', status.isLearner),
    field('RaftIndex', status.raftIndex),
    factsOf(form.release).has('tells-term-twice') ? field('RaftTerm', status.raftTerm) : '',
    field('RaftAppliedIndex', status.raftAppliedIndex),
    field('Errors', `[${status.errors.join(' ')}]`),
    field('Endpoint', quotedText(endpoint)),
    isNew ? field('DowngradeTargetVersion', quotedText(downgrade?.targetVersion ?? '')) : '',
    isNew ? field('DowngradeEnabled', downgrade?.enabled ?? false) : '',
  ].join('')
}

export function hashFields(hash: HashResponse, endpoint: string, form: PrintForm): string {
  return [
    header(hash.header, form),
    field('Endpoint', quotedText(endpoint)),
    field('Hash', hash.hash),
    ofRelease(NEW_FIELDS, form.release) ? field('HashRevision', hash.hashRevision) : '',
  ].join('')
}

function kvFields(prefix: string, kv: KeyValue, form: PrintForm): string {
  return [
    field(`${prefix}Key`, quoted(kv.key)),
    field(`${prefix}CreateRevision`, kv.createRevision),
    field(`${prefix}ModRevision`, kv.modRevision),
    field(`${prefix}Version`, kv.version),
    field(`${prefix}Value`, quoted(kv.value)),
    field(`${prefix}Lease`, leaseText(kv.lease, form)),
  ].join('')
}
