import { idToBigint, ID_NONE, type Id64 } from '../../base/id64.ts'
import * as pb from './schema.ts'

/** A key's value and metadata at one revision (mvccpb.KeyValue). */
export interface KeyValue {
  readonly key: Uint8Array
  readonly value: Uint8Array
  readonly createRevision: number
  readonly modRevision: number
  /** The number of puts since the key was created, starting at 1. */
  readonly version: number
  readonly lease: Id64
}

const KEY_VALUE_SCHEMA = pb.message<KeyValue>({
  key: pb.implicit(1, 'key', pb.bytes),
  createRevision: pb.implicit(2, 'create_revision', pb.int),
  modRevision: pb.implicit(3, 'mod_revision', pb.int),
  version: pb.implicit(4, 'version', pb.int),
  value: pb.implicit(5, 'value', pb.bytes),
  lease: pb.implicit(6, 'lease', pb.id),
})

export const { encode: encodeKeyValue, decode: decodeKeyValue } = KEY_VALUE_SCHEMA

/** Encodes a tombstone: a KeyValue that holds only the key. */
export function encodeTombstone(key: Uint8Array): Uint8Array {
  return encodeKeyValue({ ...KEY_VALUE_SCHEMA.zero, key })
}

/** Returns the encoded size of a KeyValue in bytes, without encoding it. */
export function keyValueSize({ key, value, createRevision, modRevision, version, lease }: KeyValue): number {
  const held = bytesField(key) + bytesField(value)
  const counted = numberField(createRevision) + numberField(modRevision) + numberField(version)
  return held + counted + (lease === ID_NONE ? 0 : 1 + Math.ceil(idToBigint(lease).toString(2).length / 7))
}

function bytesField({ length }: Uint8Array): number {
  return length === 0 ? 0 : 1 + varintBytes(length) + length
}

function numberField(value: number): number {
  return value === 0 ? 0 : 1 + varintBytes(value)
}

function varintBytes(value: number): number {
  let bytes = 1
  for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) bytes++
  return bytes
}
