import { idToDecimal, type Id64 } from '../../base/id64.ts'
import { toBase64 } from '../../base/base64.ts'
import { formatInt64 } from './go-int.ts'

/**
 * JSON text formatted like Go's `encoding/json`. It is built as a string so that 64-bit integers keep their precision.
 */
export type GoJson = string & { readonly json: true }

type Field = readonly [name: string, value: GoJson | null]

/** Builds a JSON object with the fields in the given order. Null fields are left out, like Go's `omitempty`. */
export function jsonObject(fields: readonly Field[]): GoJson {
  const present = fields.filter(([, value]) => value !== null)
  return `{${present.map(([name, value]) => `"${name}":${value ?? ''}`).join(',')}}` as GoJson
}

export function jsonArray(items: readonly GoJson[]): GoJson {
  return `[${items.join(',')}]` as GoJson
}

export const JSON_NULL = 'null' as GoJson

export function jsonNumber(value: number): GoJson {
  return String(value) as GoJson
}

export function jsonBool(value: boolean): GoJson {
  return String(value) as GoJson
}

/** Encodes a member or cluster ID as a JSON uint64. */
export function jsonUint64(id: Id64): GoJson {
  return idToDecimal(id) as GoJson
}

/** Encodes a lease ID as a JSON int64. */
export function jsonInt64(id: Id64): GoJson {
  return formatInt64(id) as GoJson
}

export function jsonBytes(bytes: Uint8Array): GoJson {
  return `"${toBase64(bytes)}"` as GoJson
}

/** Encodes a JSON string, escaping HTML characters as Go does. */
export function jsonString(text: string): GoJson {
  return JSON.stringify(text).replace(
    /[<>&\u2028\u2029]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
  ) as GoJson
}

/** Encodes a number with Go's `omitempty` semantics: returns null for 0. */
export const omitZero = (value: number): GoJson | null => (value === 0 ? null : jsonNumber(value))
export const omitFalse = (value: boolean): GoJson | null => (value ? jsonBool(value) : null)
export const omitEmptyString = (text: string): GoJson | null => (text === '' ? null : jsonString(text))
export const omitEmptyBytes = (bytes: Uint8Array): GoJson | null =>
  bytes.length === 0 ? null : jsonBytes(bytes)
export const omitEmptyArray = (items: readonly GoJson[]): GoJson | null =>
  items.length === 0 ? null : jsonArray(items)
