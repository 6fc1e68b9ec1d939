/** Parses and prints integers, JSON and hex as Go's libraries do. */
import { base64 } from '@scure/base'

import { idToBigint, type Id64, idToDecimal } from '../../base/id64.ts'
import { goQuote } from '../../base/go-format.ts'

/** Formats a 64-bit ID as a signed decimal, like Go's `%d` for an int64. */
export function formatInt64(id: Id64): string {
  return BigInt.asIntN(64, idToBigint(id)).toString()
}

const INT64_MIN = -(2n ** 63n)
const INT64_MAX = 2n ** 63n - 1n
const UINT64_MAX = 2n ** 64n - 1n

/** Patterns for Go integer literals, each with the prefix that `BigInt` needs added. */
const LITERALS = [
  [/^0[xX](?:_?[0-9a-fA-F])+$/, ''],
  [/^0[bB](?:_?[01])+$/, ''],
  [/^0[oO](?:_?[0-7])+$/, ''],
  [/^0(?:_?[0-7])+$/, '0o'],
  [/^(?:0|[1-9](?:_?\d)*)$/, ''],
] as const

function parseGoLiteral(text: string): bigint | null {
  const found = LITERALS.find(([pattern]) => pattern.test(text))
  if (found === undefined) return null
  const digits = text.replaceAll('_', '').toLowerCase()
  return BigInt(found[1] === '' ? digits : `${found[1]}${digits.slice(1)}`)
}

/**
 * Parses a 64-bit integer like Go's `strconv.ParseInt` or `ParseUint`, with the same errors. Base 0 infers the base
 * from the prefix (0x, 0b, 0o or 0).
 */
export function parseGoInt(
  text: string,
  base: 0 | 10 | 16,
  kind: 'ParseInt' | 'ParseUint' = 'ParseInt',
): bigint | { readonly error: string } {
  const fail = (why: string): { error: string } => ({
    error: `strconv.${kind}: parsing ${goQuote(text)}: ${why}`,
  })
  const body = kind === 'ParseInt' ? text.replace(/^[+-]/, '') : text
  const size = base === 0 ? parseGoLiteral(body) : parseDigits(body, base)
  if (size === null) return fail('invalid syntax')
  const value = text.startsWith('-') && kind === 'ParseInt' ? -size : size
  const [min, max] = kind === 'ParseInt' ? [INT64_MIN, INT64_MAX] : [0n, UINT64_MAX]
  return value < min || value > max ? fail('value out of range') : value
}

function parseDigits(text: string, base: 10 | 16): bigint | null {
  if (!(base === 10 ? /^\d+$/ : /^[0-9a-fA-F]+$/).test(text)) return null
  return BigInt(base === 10 ? text : `0x${text}`)
}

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

/** Formats a byte as two hex digits. */
function hexByte(byte: number): string {
  return byte.toString(16).padStart(2, '0')
}

/** Formats bytes as `\x66\x6f\x6f`, as etcdctl does with `--hex`. */
export function hexEscapeBytes(bytes: Uint8Array): string {
  let out = ''
  for (const byte of bytes) out += `\\x${hexByte(byte)}`
  return out
}
