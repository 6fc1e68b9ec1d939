import { base64 } from '@scure/base'

import { idToDecimal, type Id64 } from '../../base/id64.ts'
import { formatInt64 } from './go-int.ts'

/**
 * JSON text formatted like Go's `encoding/json`. It is built as a string so that 64-bit integers keep their precision.
 */
export type GoJsonText = string & { readonly json: true }

type Field = readonly [name: string, value: GoJsonText | null]

/** Builds a JSON object with the fields in the given order. Null fields are left out, like Go's `omitempty`. */
export function encodeJsonObject(fields: readonly Field[]): GoJsonText {
  const present = fields.filter(([, value]) => value !== null)
  return `{${present.map(([name, value]) => `"${name}":${value ?? ''}`).join(',')}}` as GoJsonText
}

export function encodeJsonArray(items: readonly GoJsonText[]): GoJsonText {
  return `[${items.join(',')}]` as GoJsonText
}

export const JSON_NULL = 'null' as GoJsonText

export function encodeJsonNumber(value: number): GoJsonText {
  return String(value) as GoJsonText
}

export function encodeJsonBool(value: boolean): GoJsonText {
  return String(value) as GoJsonText
}

/** Encodes a member or cluster ID as a JSON uint64. */
export function idToJsonUint64(id: Id64): GoJsonText {
  return idToDecimal(id) as GoJsonText
}

/** Encodes a lease ID as a JSON int64. */
export function idToJsonInt64(id: Id64): GoJsonText {
  return formatInt64(id) as GoJsonText
}

export function bytesToJsonBase64(bytes: Uint8Array): GoJsonText {
  return `"${base64.encode(bytes)}"` as GoJsonText
}

/** Encodes a JSON string, escaping HTML characters as Go does. */
export function encodeJsonString(text: string): GoJsonText {
  return JSON.stringify(text).replace(
    /[<>&\u2028\u2029]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
  ) as GoJsonText
}

/** Encodes a number with Go's `omitempty` semantics: returns null for 0. */
export const jsonNumberOmitEmpty = (value: number): GoJsonText | null =>
  value === 0 ? null : encodeJsonNumber(value)
export const jsonBoolOmitEmpty = (value: boolean): GoJsonText | null => (value ? encodeJsonBool(value) : null)
export const jsonStringOmitEmpty = (text: string): GoJsonText | null =>
  text === '' ? null : encodeJsonString(text)
export const jsonBytesOmitEmpty = (bytes: Uint8Array): GoJsonText | null =>
  bytes.length === 0 ? null : bytesToJsonBase64(bytes)
export const jsonArrayOmitEmpty = (items: readonly GoJsonText[]): GoJsonText | null =>
  items.length === 0 ? null : encodeJsonArray(items)
