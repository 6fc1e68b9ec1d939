import type { Id64 } from '../../base/id64.ts'
import type { ConfState } from './raftpb.ts'
import { CONF_STATE_SCHEMA } from './raftpb-codec.ts'
import * as pb from './schema.ts'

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

/** Unlike `pb.enumOf`, accepts unknown values, so that the WAL reader can report them as etcd does. */
const RECORD_TYPE = pb.mapped<number, WalRecord['type']>(
  { ...pb.int, display: ['', ...WAL_RECORD_TYPES] },
  {
    fromWire: (number) => WAL_RECORD_TYPES[number - 1] ?? number,
    toWire: (type) => (typeof type === 'number' ? type : WAL_RECORD_TYPES.indexOf(type) + 1),
  },
)

export const WAL_RECORD_SCHEMA = pb.message<WalRecord>({
  type: pb.required(1, 'type', RECORD_TYPE),
  crc: pb.required(2, 'crc', pb.crc),
  data: pb.nullable(3, 'data', pb.bytes),
})

export const WAL_SNAPSHOT_SCHEMA = pb.message<WalSnapshot>({
  index: pb.required(1, 'index', pb.int),
  term: pb.required(2, 'term', pb.int),
  confState: pb.nullable(3, 'conf_state', CONF_STATE_SCHEMA),
})

export const WAL_METADATA_SCHEMA = pb.message<WalMetadata>({
  nodeId: pb.required(1, 'NodeID', pb.id),
  clusterId: pb.required(2, 'ClusterID', pb.id),
})

export const { encode: encodeWalRecord, decode: decodeWalRecord } = WAL_RECORD_SCHEMA
export const { encode: encodeWalSnapshot, decode: decodeWalSnapshot } = WAL_SNAPSHOT_SCHEMA
export const { encode: encodeWalMetadata, decode: decodeWalMetadata } = WAL_METADATA_SCHEMA
