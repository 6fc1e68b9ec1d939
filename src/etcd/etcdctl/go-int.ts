import { idToBigint, type Id64 } from '../../base/id64.ts'
import { goQuote } from '../../base/go-quote.ts'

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
