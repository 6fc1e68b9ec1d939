import protobuf, { type Field, type Long, type Type } from 'protobufjs'

import { decodeUtf8Losslessly, encodeUtf8 } from '../../../../base/bytes.ts'
import { WIRE_FORMAT } from './wire-format.ts'

const WORD = 2 ** 32
const HEX_DIGITS_PER_WORD = 8

const { root } = protobuf.parse(WIRE_FORMAT, { keepCase: true })
root.resolveAll()

/** Converts between one message of `WIRE_FORMAT` and plain objects. */
export interface WireCodec {
  /** Ignores unknown properties, and omits missing ones. */
  encode(message: object): Buffer
  /** Sets every field: a missing message is null, and an unknown enum value stays a number. Throws on malformed bytes. */
  decode(bytes: Uint8Array): unknown
}

export function wireCodec(messageName: string): WireCodec {
  const type = root.lookupType(messageName)
  return {
    encode: (message) => type.encode(toWireMessage(type, message)).finish() as Buffer,
    decode: (bytes) => fromWireMessage(type, type.decode(bytes)),
  }
}

function toWireMessage(type: Type, message: object): object {
  const wire: Record<string, unknown> = {}
  for (const field of type.fieldsArray) {
    const value = (message as Record<string, unknown>)[field.name]
    // Like etcd, leave out zero values.
    if (!value) continue
    wire[field.name] = Array.isArray(value)
      ? value.map((item) => toWireValue(field, item))
      : toWireValue(field, value)
  }
  return wire
}

function toWireValue({ type, resolvedType }: Field, value: unknown): unknown {
  if (resolvedType instanceof protobuf.Type) return toWireMessage(resolvedType, value as object)
  if (typeof value !== 'string') return value
  if (resolvedType !== null) return resolvedType.values[value]
  if (type === 'bytes') return encodeUtf8(value)
  return {
    high: Number(`0x0${value.slice(0, -HEX_DIGITS_PER_WORD)}`),
    low: Number(`0x${value.slice(-HEX_DIGITS_PER_WORD)}`),
  }
}

function fromWireMessage(type: Type, wire: object): object {
  const message: Record<string, unknown> = {}
  for (const field of type.fieldsArray) {
    const value = (wire as Record<string, unknown>)[field.name]
    message[field.name] = field.repeated
      ? (value as unknown[]).map((item) => fromWireValue(field, item))
      : fromWireValue(field, value)
  }
  return message
}

function fromWireValue({ type, resolvedType }: Field, value: unknown): unknown {
  if (resolvedType instanceof protobuf.Type) return value && fromWireMessage(resolvedType, value)
  if (resolvedType !== null) return resolvedType.valuesById[value as number] ?? value
  if (type === 'bytes') return decodeUtf8Losslessly(value as Uint8Array)
  if (typeof value !== 'object') return value
  const { high, low } = value as Long
  if (type === 'uint64') return ((BigInt(high >>> 0) << 32n) | BigInt(low >>> 0)).toString(16)
  return Math.max(-Number.MAX_SAFE_INTEGER, Math.min(high * WORD + (low >>> 0), Number.MAX_SAFE_INTEGER))
}
