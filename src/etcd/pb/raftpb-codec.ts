import { idToBigint, type Id64, ID_NONE } from '../../base/id64.ts'
import { MESSAGE_TYPES } from '../../model/raft-state.ts'
import type {
  ConfChange,
  ConfChangeSingle,
  ConfChangeTransition,
  ConfChangeType,
  ConfChangeV2,
  ConfState,
  Entry,
  EntryType,
  HardState,
  Message,
  Snapshot,
  SnapshotMetadata,
} from './raftpb.ts'
import * as pb from './schema.ts'

/** Codecs for raftpb messages, byte-identical to etcd 3.4 (proto2, with non-nullable fields always written). */

const ENTRY_TYPES: readonly EntryType[] = ['EntryNormal', 'EntryConfChange', 'EntryConfChangeV2']
const CONF_CHANGE_TYPES: readonly ConfChangeType[] = [
  'ConfChangeAddNode',
  'ConfChangeRemoveNode',
  'ConfChangeUpdateNode',
  'ConfChangeAddLearnerNode',
]
const TRANSITIONS: readonly ConfChangeTransition[] = [
  'ConfChangeTransitionAuto',
  'ConfChangeTransitionJointImplicit',
  'ConfChangeTransitionJointExplicit',
]

export const ENTRY_SCHEMA = pb.message<Entry>({
  type: pb.required(1, 'Type', pb.enumOf(ENTRY_TYPES)),
  term: pb.required(2, 'Term', pb.int),
  index: pb.required(3, 'Index', pb.int),
  data: pb.nullable(4, 'Data', pb.bytes),
})

export const HARD_STATE_SCHEMA = pb.message<HardState>({
  term: pb.required(1, 'term', pb.int),
  vote: pb.required(2, 'vote', pb.id),
  commit: pb.required(3, 'commit', pb.int),
})

export const CONF_STATE_SCHEMA = pb.message<ConfState>({
  voters: pb.repeated(1, 'voters', pb.id),
  learners: pb.repeated(2, 'learners', pb.id),
  votersOutgoing: pb.repeated(3, 'voters_outgoing', pb.id),
  learnersNext: pb.repeated(4, 'learners_next', pb.id),
  autoLeave: pb.required(5, 'auto_leave', pb.bool),
})

const SNAPSHOT_METADATA_SCHEMA = pb.message<SnapshotMetadata>({
  confState: pb.required(1, 'conf_state', CONF_STATE_SCHEMA),
  index: pb.required(2, 'index', pb.int),
  term: pb.required(3, 'term', pb.int),
})

const SNAPSHOT_SCHEMA = pb.message<Snapshot>({
  data: pb.nullable(1, 'data', pb.bytes),
  metadata: pb.required(2, 'metadata', SNAPSHOT_METADATA_SCHEMA),
})

export const CONF_CHANGE_SCHEMA = pb.message<ConfChange>({
  id: pb.required(1, 'ID', pb.id),
  type: pb.required(2, 'Type', pb.enumOf(CONF_CHANGE_TYPES)),
  nodeId: pb.required(3, 'NodeID', pb.id),
  context: pb.nullable(4, 'Context', pb.bytes),
})

const CONF_CHANGE_SINGLE_SCHEMA = pb.message<ConfChangeSingle>({
  type: pb.required(1, 'type', pb.enumOf(CONF_CHANGE_TYPES)),
  nodeId: pb.required(2, 'node_id', pb.id),
})

const CONF_CHANGE_V2_SCHEMA = pb.message<ConfChangeV2>({
  transition: pb.required(1, 'transition', pb.enumOf(TRANSITIONS)),
  changes: pb.repeated(2, 'changes', CONF_CHANGE_SINGLE_SCHEMA),
  context: pb.nullable(3, 'context', pb.bytes),
})

/** A message without a snapshot carries the empty one, whose index is 0. */
const SNAPSHOT_OR_NULL_SCHEMA = pb.mapped<Snapshot, Snapshot | null>(SNAPSHOT_SCHEMA, {
  fromWire: (snapshot) => (snapshot.metadata.index === 0 ? null : snapshot),
  toWire: (snapshot) => snapshot ?? SNAPSHOT_SCHEMA.zero,
})

/** A message as etcd 3.4 encodes it, without `vote` and `responses`, which raft 3.6 added. */
const MESSAGE_SCHEMA = pb.message<Message>({
  type: pb.required(1, 'type', pb.enumOf(MESSAGE_TYPES)),
  to: pb.required(2, 'to', pb.id),
  from: pb.required(3, 'from', pb.id),
  term: pb.required(4, 'term', pb.int),
  logTerm: pb.required(5, 'logTerm', pb.int),
  index: pb.required(6, 'index', pb.int),
  entries: pb.repeated(7, 'entries', ENTRY_SCHEMA),
  commit: pb.required(8, 'commit', pb.int),
  snapshot: pb.required(9, 'snapshot', SNAPSHOT_OR_NULL_SCHEMA),
  reject: pb.required(10, 'reject', pb.bool),
  rejectHint: pb.required(11, 'rejectHint', pb.int),
  context: pb.nullable(12, 'context', pb.bytes),
  vote: pb.omitted(ID_NONE),
  responses: pb.omitted<readonly Message[]>([]),
})

export const { encode: encodeEntry, decode: decodeEntry } = ENTRY_SCHEMA
export const { encode: encodeHardState, decode: decodeHardState } = HARD_STATE_SCHEMA
export const { encode: encodeSnapshotMetadata } = SNAPSHOT_METADATA_SCHEMA
export const { encode: encodeSnapshot, decode: decodeSnapshot } = SNAPSHOT_SCHEMA
export const { encode: encodeConfChange, decode: decodeConfChange } = CONF_CHANGE_SCHEMA
export const { encode: encodeConfChangeV2, decode: decodeConfChangeV2 } = CONF_CHANGE_V2_SCHEMA
export const { encode: encodeMessage, decode: decodeMessage } = MESSAGE_SCHEMA

/** Returns the encoded size of an entry in bytes, without encoding it. */
export function entrySize(entry: Entry): number {
  const type = ENTRY_TYPES.indexOf(entry.type)
  const head = 3 + varintSize(type) + varintSize(entry.term) + varintSize(entry.index)
  return entry.data === null ? head : head + 1 + varintSize(entry.data.length) + entry.data.length
}

/** Returns the encoded size of a Raft message in bytes, without encoding it. */
export function messageSize(m: Message): number {
  let size = 7 + varintSize(MESSAGE_TYPES.indexOf(m.type)) + idSize(m.to) + idSize(m.from)
  size += varintSize(m.term) + varintSize(m.logTerm) + varintSize(m.index) + varintSize(m.commit) + 2
  size += 1 + varintSize(m.rejectHint)
  for (const entry of m.entries) size += 1 + lengthPrefixedSize(entrySize(entry))
  size += 1 + lengthPrefixedSize(encodeSnapshot(m.snapshot ?? SNAPSHOT_SCHEMA.zero).length)
  return m.context === null ? size : size + 1 + lengthPrefixedSize(m.context.length)
}

function lengthPrefixedSize(length: number): number {
  return varintSize(length) + length
}

function varintSize(value: number): number {
  let size = 1
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) size++
  return size
}

function idSize(id: Id64): number {
  return id === ID_NONE ? 1 : Math.ceil(idToBigint(id).toString(2).length / 7)
}
