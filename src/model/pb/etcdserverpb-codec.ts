import { ID_NONE } from '../../base/id64.ts'
import { ok, type Result } from '../../base/result.ts'
import { readAuthRequestProto, writeAuthRequestProto } from './auth-request.ts'
import {
  ALARM_ACTIONS,
  ALARM_TYPES,
  type AlarmRequest,
  type ClusterMemberAttrSetRequest,
  type ClusterVersionSetRequest,
  type CompactionRequest,
  type DowngradeInfoSetRequest,
  type InternalRaftRequest,
  type LeaseCheckpoint,
  type LeaseGrantRequest,
  type LeaseRevokeRequest,
  type V2Request,
  type RequestHeader,
  createV2PutRequest,
} from './etcdserverpb.ts'
import {
  readDeleteRangeProto,
  readPutRequestProto,
  readRangeRequestProto,
  readTxnRequestProto,
  writeDeleteRangeProto,
  writePutRequestProto,
  writeRangeRequestProto,
  writeTxnRequestProto,
} from './etcdserverpb-kv.ts'
import { decodeProto, encodeProto, type ProtoWireReader, type ProtoFieldWriter } from './wire.ts'

/**
 * Codecs for etcdserverpb messages, matching etcd 3.4's bytes: proto3 for v3 requests, and proto2 with all fields for
 * v2.
 */

export const encodeInternalRaftRequest = (request: InternalRaftRequest): Uint8Array =>
  encodeProto(writeInternal, request)
export const decodeInternalRaftRequest = (bytes: Uint8Array): Result<InternalRaftRequest> =>
  decodeProto(readInternal, bytes)
export const encodeV2Request = (request: V2Request): Uint8Array => encodeProto(writeV2Request, request)
export const decodeV2Request = (bytes: Uint8Array): Result<V2Request> => decodeProto(readV2Request, bytes)

/** The decoded payload of a normal log entry. */
export type EntryPayload =
  | { readonly kind: 'empty' }
  | { readonly kind: 'v3'; readonly request: InternalRaftRequest }
  | { readonly kind: 'v2'; readonly request: V2Request }

/**
 * Decodes a normal entry's data as etcd does on apply: empty data is a leader's no-op; otherwise it tries v3, then v2.
 */
export function decodeEntryPayload(data: Uint8Array | null): Result<EntryPayload> {
  if (data === null || data.length === 0) return ok({ kind: 'empty' })
  const v3 = decodeInternalRaftRequest(data)
  if (v3.ok) return ok({ kind: 'v3', request: v3.value })
  const v2 = decodeV2Request(data)
  return v2.ok ? ok({ kind: 'v2', request: v2.value }) : v2
}

type Writable<T> = { -readonly [K in keyof T]: T[K] }

function writeInternal(out: ProtoFieldWriter, request: InternalRaftRequest): void {
  const { header, auth, other } = request
  out
    .idIfSet(1, request.id)
    .record(2, writeV2Request, request.v2)
    .record(3, writeRangeRequestProto, request.range)
  out.record(4, writePutRequestProto, request.put).record(5, writeDeleteRangeProto, request.deleteRange)
  out.record(6, writeTxnRequestProto, request.txn).record(7, writeCompaction, request.compaction)
  out.record(8, writeLeaseGrant, request.leaseGrant).record(9, writeLeaseRevoke, request.leaseRevoke)
  out.record(10, writeAlarm, request.alarm).record(11, writeLeaseCheckpoint, request.leaseCheckpoint)
  const hasHeader = header.id !== ID_NONE || header.username !== '' || header.authRevision !== 0
  if (hasHeader) out.record(100, writeHeader, header)
  if (auth !== undefined) writeAuthRequestProto(out, auth)
  if (other !== undefined) out.bytes(other.field, other.bytes)
  out.record(1300, writeVersionSet, request.clusterVersionSet)
  out.record(1301, writeAttrSet, request.clusterMemberAttrSet)
  out.record(1302, writeDowngrade, request.downgradeInfoSet)
}

function readInternal(fields: ProtoWireReader): InternalRaftRequest {
  const out: Writable<InternalRaftRequest> = {
    header: NO_HEADER,
    id: ID_NONE,
  }
  while (fields.next()) {
    if (fields.field === 1) out.id = fields.id()
    else if (fields.field === 2) out.v2 = fields.record(readV2Request)
    else if (fields.field === 3) out.range = fields.record(readRangeRequestProto)
    else if (fields.field === 4) out.put = fields.record(readPutRequestProto)
    else if (fields.field === 5) out.deleteRange = fields.record(readDeleteRangeProto)
    else if (fields.field === 6) out.txn = fields.record(readTxnRequestProto)
    else if (fields.field === 7) out.compaction = fields.record(readCompaction)
    else if (fields.field === 8) out.leaseGrant = fields.record(readLeaseGrant)
    else if (fields.field === 9) out.leaseRevoke = fields.record(readLeaseRevoke)
    else if (fields.field === 10) out.alarm = fields.record(readAlarm)
    else if (fields.field === 11) out.leaseCheckpoint = fields.record(readLeaseCheckpoint)
    else if (fields.field === 100) out.header = fields.record(readHeader)
    else if (fields.field === 1300) out.clusterVersionSet = fields.record(readVersionSet)
    else if (fields.field === 1301) out.clusterMemberAttrSet = fields.record(readAttrSet)
    else if (fields.field === 1302) out.downgradeInfoSet = fields.record(readDowngrade)
    else if (fields.field >= 1000) readNewer(fields, out)
    else fields.skip()
  }
  return out
}

function readNewer(fields: ProtoWireReader, out: Writable<InternalRaftRequest>): void {
  const auth = readAuthRequestProto(fields)
  if (auth !== null) out.auth = auth
  else out.other = { field: fields.field, bytes: fields.bytes() }
}

const NO_HEADER: RequestHeader = { id: ID_NONE, username: '', authRevision: 0 }

function writeHeader(out: ProtoFieldWriter, header: RequestHeader): void {
  out.idIfSet(1, header.id).stringIfSet(2, header.username).numberIfSet(3, header.authRevision)
}

function readHeader(fields: ProtoWireReader): RequestHeader {
  let { id, username, authRevision } = NO_HEADER
  while (fields.next()) {
    if (fields.field === 1) id = fields.id()
    else if (fields.field === 2) username = fields.string()
    else if (fields.field === 3) authRevision = fields.number()
    else fields.skip()
  }
  return { id, username, authRevision }
}

function writeCompaction(out: ProtoFieldWriter, request: CompactionRequest): void {
  out.numberIfSet(1, request.revision).boolIfSet(2, request.physical)
}

function readCompaction(fields: ProtoWireReader): CompactionRequest {
  let revision = 0
  let physical = false
  while (fields.next()) {
    if (fields.field === 1) revision = fields.number()
    else if (fields.field === 2) physical = fields.bool()
    else fields.skip()
  }
  return { revision, physical }
}

function writeLeaseGrant(out: ProtoFieldWriter, request: LeaseGrantRequest): void {
  out.numberIfSet(1, request.ttl).idIfSet(2, request.id)
}

function readLeaseGrant(fields: ProtoWireReader): LeaseGrantRequest {
  let ttl = 0
  let id = ID_NONE
  while (fields.next()) {
    if (fields.field === 1) ttl = fields.number()
    else if (fields.field === 2) id = fields.id()
    else fields.skip()
  }
  return { ttl, id }
}

function writeLeaseRevoke(out: ProtoFieldWriter, request: LeaseRevokeRequest): void {
  out.idIfSet(1, request.id)
}

function readLeaseRevoke(fields: ProtoWireReader): LeaseRevokeRequest {
  let id = ID_NONE
  while (fields.next()) {
    if (fields.field === 1) id = fields.id()
    else fields.skip()
  }
  return { id }
}

function writeLeaseCheckpoint(
  out: ProtoFieldWriter,
  request: { readonly checkpoints: readonly LeaseCheckpoint[] },
): void {
  out.records(1, writeCheckpoint, request.checkpoints)
}

function readLeaseCheckpoint(fields: ProtoWireReader): { checkpoints: LeaseCheckpoint[] } {
  const checkpoints: LeaseCheckpoint[] = []
  while (fields.next()) {
    if (fields.field === 1) checkpoints.push(fields.record(readCheckpoint))
    else fields.skip()
  }
  return { checkpoints }
}

function writeCheckpoint(out: ProtoFieldWriter, checkpoint: LeaseCheckpoint): void {
  out.idIfSet(1, checkpoint.id).numberIfSet(2, checkpoint.remainingTtl)
}

function readCheckpoint(fields: ProtoWireReader): LeaseCheckpoint {
  let id = ID_NONE
  let remainingTtl = 0
  while (fields.next()) {
    if (fields.field === 1) id = fields.id()
    else if (fields.field === 2) remainingTtl = fields.number()
    else fields.skip()
  }
  return { id, remainingTtl }
}

function writeAlarm(out: ProtoFieldWriter, request: AlarmRequest): void {
  out.numberIfSet(1, ALARM_ACTIONS.indexOf(request.action)).idIfSet(2, request.memberId)
  out.numberIfSet(3, ALARM_TYPES.indexOf(request.alarm))
}

function readAlarm(fields: ProtoWireReader): AlarmRequest {
  let action: AlarmRequest['action'] = 'GET'
  let memberId = ID_NONE
  let alarm: AlarmRequest['alarm'] = 'NONE'
  while (fields.next()) {
    if (fields.field === 1) action = fields.oneOf(ALARM_ACTIONS)
    else if (fields.field === 2) memberId = fields.id()
    else if (fields.field === 3) alarm = fields.oneOf(ALARM_TYPES)
    else fields.skip()
  }
  return { action, memberId, alarm }
}

function writeVersionSet(out: ProtoFieldWriter, request: ClusterVersionSetRequest): void {
  out.stringIfSet(1, request.ver)
}

function readVersionSet(fields: ProtoWireReader): ClusterVersionSetRequest {
  let ver = ''
  while (fields.next()) {
    if (fields.field === 1) ver = fields.string()
    else fields.skip()
  }
  return { ver }
}

function writeAttrSet(out: ProtoFieldWriter, request: ClusterMemberAttrSetRequest): void {
  out.idIfSet(1, request.memberId).record(2, writeAttributes, request)
}

function readAttrSet(fields: ProtoWireReader): ClusterMemberAttrSetRequest {
  let memberId = ID_NONE
  let attributes: Attributes = { name: '', clientURLs: [] }
  while (fields.next()) {
    if (fields.field === 1) memberId = fields.id()
    else if (fields.field === 2) attributes = fields.record(readAttributes)
    else fields.skip()
  }
  return { memberId, ...attributes }
}

type Attributes = Omit<ClusterMemberAttrSetRequest, 'memberId'>

function writeAttributes(out: ProtoFieldWriter, { name, clientURLs }: Attributes): void {
  out.stringIfSet(1, name)
  for (const url of clientURLs) out.string(2, url)
}

function readAttributes(fields: ProtoWireReader): Attributes {
  let name = ''
  const clientURLs: string[] = []
  while (fields.next()) {
    if (fields.field === 1) name = fields.string()
    else if (fields.field === 2) clientURLs.push(fields.string())
    else fields.skip()
  }
  return { name, clientURLs }
}

function writeDowngrade(out: ProtoFieldWriter, request: DowngradeInfoSetRequest): void {
  out.boolIfSet(1, request.enabled).stringIfSet(2, request.ver)
}

function readDowngrade(fields: ProtoWireReader): DowngradeInfoSetRequest {
  let enabled = false
  let ver = ''
  while (fields.next()) {
    if (fields.field === 1) enabled = fields.bool()
    else if (fields.field === 2) ver = fields.string()
    else fields.skip()
  }
  return { enabled, ver }
}

function writeV2Request(out: ProtoFieldWriter, request: V2Request): void {
  out.id(1, request.id).string(2, request.method).string(3, request.path).string(4, request.val)
  out.bool(5, request.dir).string(6, request.prevValue).number(7, request.prevIndex)
  if (request.prevExist !== null) out.bool(8, request.prevExist)
  out.number(9, request.expiration).bool(10, request.wait).number(11, request.since)
  out.bool(12, request.recursive).bool(13, request.sorted).bool(14, request.quorum)
  out.number(15, request.time).bool(16, request.stream)
  if (request.refresh !== null) out.bool(17, request.refresh)
}

function readV2Request(fields: ProtoWireReader): V2Request {
  const out: Writable<V2Request> = { ...createV2PutRequest(ID_NONE, '', ''), method: '' }
  while (fields.next()) {
    if (fields.field === 1) out.id = fields.id()
    else if (fields.field === 2) out.method = fields.string()
    else if (fields.field === 3) out.path = fields.string()
    else if (fields.field === 4) out.val = fields.string()
    else if (fields.field === 5) out.dir = fields.bool()
    else if (fields.field === 6) out.prevValue = fields.string()
    else if (fields.field === 7) out.prevIndex = fields.number()
    else if (fields.field === 8) out.prevExist = fields.bool()
    else readV2RequestRest(fields, out)
  }
  return out
}

function readV2RequestRest(fields: ProtoWireReader, out: Writable<V2Request>): void {
  if (fields.field === 9) out.expiration = fields.number()
  else if (fields.field === 10) out.wait = fields.bool()
  else if (fields.field === 11) out.since = fields.number()
  else if (fields.field === 12) out.recursive = fields.bool()
  else if (fields.field === 13) out.sorted = fields.bool()
  else if (fields.field === 14) out.quorum = fields.bool()
  else if (fields.field === 15) out.time = fields.number()
  else if (fields.field === 16) out.stream = fields.bool()
  else if (fields.field === 17) out.refresh = fields.bool()
  else fields.skip()
}
