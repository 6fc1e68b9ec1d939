import { EMPTY_BYTES } from '../../base/bytes.ts'
import { idToBigint, ID_NONE, type Id64 } from '../../base/id64.ts'
import type { Result } from '../../base/result.ts'
import { decodeProto, encodeProto, type ProtoWireReader, type ProtoFieldWriter } from './wire.ts'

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

export const encodeKeyValue = (kv: KeyValue): Uint8Array => encodeProto(writeKeyValue, kv)
export const decodeKeyValue = (bytes: Uint8Array): Result<KeyValue> => decodeProto(readKeyValue, bytes)

/** Encodes a tombstone: a KeyValue that holds only the key. */
export function encodeTombstone(key: Uint8Array): Uint8Array {
  return encodeKeyValue({
    key,
    value: EMPTY_BYTES,
    createRevision: 0,
    modRevision: 0,
    version: 0,
    lease: ID_NONE,
  })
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

function writeKeyValue(out: ProtoFieldWriter, kv: KeyValue): void {
  out.bytesIfSet(1, kv.key).numberIfSet(2, kv.createRevision).numberIfSet(3, kv.modRevision)
  out.numberIfSet(4, kv.version).bytesIfSet(5, kv.value).idIfSet(6, kv.lease)
}

function readKeyValue(fields: ProtoWireReader): KeyValue {
  let key: Uint8Array = EMPTY_BYTES
  let value: Uint8Array = EMPTY_BYTES
  let createRevision = 0
  let modRevision = 0
  let version = 0
  let lease = ID_NONE
  while (fields.next()) {
    if (fields.field === 1) key = fields.bytes()
    else if (fields.field === 2) createRevision = fields.number()
    else if (fields.field === 3) modRevision = fields.number()
    else if (fields.field === 4) version = fields.number()
    else if (fields.field === 5) value = fields.bytes()
    else if (fields.field === 6) lease = fields.id()
    else fields.skip()
  }
  return { key, value, createRevision, modRevision, version, lease }
}
