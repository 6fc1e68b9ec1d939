import { decimalOf, type Id64 } from '../../base/id64.ts'
import { base64 } from '../../base/base64.ts'
import { signedDecimal } from './go-int.ts'

/** JSON as Go's encoding/json writes it, built as text: 64-bit numbers stay whole. */
export type GoJson = string & { readonly json: true }

type Field = readonly [name: string, value: GoJson | null]

/** Fields in order; null is one that Go's `omitempty` leaves out. */
export function jsonObject(fields: readonly Field[]): GoJson {
  const shown = fields.filter(([, value]) => value !== null)
  return `{${shown.map(([name, value]) => `"${name}":${value ?? ''}`).join(',')}}` as GoJson
}

export function jsonList(items: readonly GoJson[]): GoJson {
  return `[${items.join(',')}]` as GoJson
}

export const JSON_NULL = 'null' as GoJson

export function jsonNumber(value: number): GoJson {
  return String(value) as GoJson
}

export function jsonTruth(value: boolean): GoJson {
  return String(value) as GoJson
}

/** As an uint64. */
export function jsonId(id: Id64): GoJson {
  return decimalOf(id) as GoJson
}

/** As an int64, which a lease's id is. */
export function jsonLease(id: Id64): GoJson {
  return signedDecimal(id) as GoJson
}

export function jsonBytes(bytes: Uint8Array): GoJson {
  return `"${base64(bytes)}"` as GoJson
}

/** HTML's characters are escaped, too. */
export function jsonText(text: string): GoJson {
  return JSON.stringify(text).replace(
    /[<>&\u2028\u2029]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
  ) as GoJson
}

/** null when it is the zero of its kind. */
export const omitZero = (value: number): GoJson | null => (value === 0 ? null : jsonNumber(value))
export const omitFalse = (value: boolean): GoJson | null => (value ? jsonTruth(value) : null)
export const omitNoText = (text: string): GoJson | null => (text === '' ? null : jsonText(text))
export const omitNoBytes = (bytes: Uint8Array): GoJson | null =>
  bytes.length === 0 ? null : jsonBytes(bytes)
export const omitNone = (items: readonly GoJson[]): GoJson | null =>
  items.length === 0 ? null : jsonList(items)
