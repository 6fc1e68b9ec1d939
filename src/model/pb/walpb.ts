import type { Id64 } from '../../base/id64.ts'
import { ID_NONE } from '../../base/id64.ts'
import type { Result } from '../../base/result.ts'
import type { ConfState } from './raftpb.ts'
import { readConfStateProto, writeConfStateProto } from './raftpb-codec.ts'
import { decodeProto, encodeProto, type ProtoWireReader, type ProtoFieldWriter } from './wire.ts'

/** WAL record types in protobuf enum order. The enum starts at 1, so a type's value is its index plus one. */
export const WAL_RECORD_TYPES = ['metadata', 'entry', 'state', 'crc', 'snapshot'] as const

export type WalRecordType = (typeof WAL_RECORD_TYPES)[number]

export interface WalRecord {
  /** The record type, or the raw number if etcd has no such type. */
  readonly type: WalRecordType | number
  /** The rolling CRC-32C of the data of all records up to and including this one. */
  readonly crc: number
  readonly data: Uint8Array | null
}

export interface WalSnapshot {
  readonly index: number
  readonly term: number
  /** The cluster configuration, written by etcd 3.5 and later. Null in 3.4's format. */
  readonly confState: ConfState | null
}

/** The payload of the WAL's `metadata` record (etcdserverpb.Metadata). */
export interface WalMetadata {
  readonly nodeId: Id64
  readonly clusterId: Id64
}

export const encodeWalRecord = (record: WalRecord): Uint8Array => encodeProto(writeRecord, record)
export const decodeWalRecord = (bytes: Uint8Array): Result<WalRecord> => decodeProto(readRecord, bytes)
export const encodeWalSnapshot = (snapshot: WalSnapshot): Uint8Array => encodeProto(writeSnapshot, snapshot)
export const decodeWalSnapshot = (bytes: Uint8Array): Result<WalSnapshot> => decodeProto(readSnapshot, bytes)
export const encodeWalMetadata = (metadata: WalMetadata): Uint8Array => encodeProto(writeMetadata, metadata)
export const decodeWalMetadata = (bytes: Uint8Array): Result<WalMetadata> => decodeProto(readMetadata, bytes)

function writeRecord(out: ProtoFieldWriter, record: WalRecord): void {
  out.number(1, typeof record.type === 'number' ? record.type : WAL_RECORD_TYPES.indexOf(record.type) + 1)
  out.number(2, record.crc).bytes(3, record.data)
}

function readRecord(fields: ProtoWireReader): WalRecord {
  let type: WalRecordType | number = 0
  let crc = 0
  let data: Uint8Array | null = null
  while (fields.next()) {
    if (fields.field === 1) type = typeOf(fields.number())
    else if (fields.field === 2) crc = fields.number()
    else if (fields.field === 3) data = fields.bytes()
    else fields.skip()
  }
  return { type, crc, data }
}

function typeOf(number: number): WalRecordType | number {
  return WAL_RECORD_TYPES[number - 1] ?? number
}

function writeSnapshot(out: ProtoFieldWriter, snapshot: WalSnapshot): void {
  out.number(1, snapshot.index).number(2, snapshot.term).record(3, writeConfStateProto, snapshot.confState)
}

function readSnapshot(fields: ProtoWireReader): WalSnapshot {
  let index = 0
  let term = 0
  let confState: ConfState | null = null
  while (fields.next()) {
    if (fields.field === 1) index = fields.number()
    else if (fields.field === 2) term = fields.number()
    else if (fields.field === 3) confState = fields.record(readConfStateProto)
    else fields.skip()
  }
  return { index, term, confState }
}

function writeMetadata(out: ProtoFieldWriter, metadata: WalMetadata): void {
  out.id(1, metadata.nodeId).id(2, metadata.clusterId)
}

function readMetadata(fields: ProtoWireReader): WalMetadata {
  let nodeId: Id64 = ID_NONE
  let clusterId: Id64 = ID_NONE
  while (fields.next()) {
    if (fields.field === 1) nodeId = fields.id()
    else if (fields.field === 2) clusterId = fields.id()
    else fields.skip()
  }
  return { nodeId, clusterId }
}
