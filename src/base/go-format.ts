import { decodeUtf8Losslessly, encodeUtf8 } from './bytes.ts'
import { getOwn } from './get-own.ts'

/** Formats microseconds the way Go prints a time.Duration, such as `1m30s`. */
export function formatGoDuration(micros: number): string {
  if (micros === 0) return '0s'
  if (micros < 1000) return `${micros}µs`
  if (micros < 1_000_000) return `${formatDecimal(micros, 1000)}ms`
  const minutes = Math.floor(micros / 60_000_000)
  const seconds = `${formatDecimal(micros % 60_000_000, 1_000_000)}s`
  if (minutes >= 60) return `${Math.floor(minutes / 60)}h${minutes % 60}m${seconds}`
  return minutes === 0 ? seconds : `${minutes}m${seconds}`
}

function formatDecimal(value: number, scale: number): string {
  const rest = String(value % scale)
    .padStart(String(scale).length - 1, '0')
    .replace(/(?<!0)0+$/, '')
  return rest === '' ? String(Math.floor(value / scale)) : `${Math.floor(value / scale)}.${rest}`
}

const UNITS: Readonly<Record<string, number>> = {
  ns: 0.001,
  us: 1,
  µs: 1,
  ms: 1000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
}

/** Parses a Go duration such as `1m30s` or `300ms` into microseconds, or returns time.ParseDuration's error message. */
export function parseGoDuration(text: string): number | { readonly error: string } {
  const bad = { error: `time: invalid duration ${JSON.stringify(text)}` }
  const body = text.replace(/^[+-]/, '')
  if (body === '0') return 0
  if (body === '' || !/^[\d.]/.test(body)) return bad
  let micros = 0
  let rest = body
  while (rest !== '') {
    const match = /^(\d*\.?\d*)([^\d.]*)/.exec(rest)
    const [whole = '', number = '', unit = ''] = match ?? []
    if (whole === '' || number === '' || number === '.') return bad
    if (unit === '') return { error: `time: missing unit in duration ${JSON.stringify(text)}` }
    const scale = getOwn(UNITS, unit)
    if (scale === undefined) {
      return { error: `time: unknown unit ${JSON.stringify(unit)} in duration ${JSON.stringify(text)}` }
    }
    micros += Number(number) * scale
    rest = rest.slice(whole.length)
  }
  return text.startsWith('-') ? -Math.ceil(micros) : Math.ceil(micros)
}

const ESCAPES: Readonly<Record<number, string>> = {
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
  34: '\\"',
  92: '\\\\',
}

/** Quotes bytes like Go's `%q`. Bytes that are not valid UTF-8 are escaped as `\xff`. */
export function goQuoteBytes(bytes: Uint8Array): string {
  return `"${decodeUtf8Losslessly(bytes).replace(NEEDS_ESCAPE, escapeCharacter)}"`
}

/** Matches quotes, backslashes, control and format characters, invalid bytes, and every space but the ASCII one. */
const NEEDS_ESCAPE = /(?! )["\\\p{C}\p{Z}]/gu

function escapeCharacter(character: string): string {
  const bytes = encodeUtf8(character)
  const code = character.codePointAt(0) ?? 0
  if (bytes.length === 1) return ESCAPES[code] ?? `\\x${hexByte(bytes[0] ?? 0)}`
  return code > 0xffff
    ? `\\U${code.toString(16).padStart(8, '0')}`
    : `\\u${code.toString(16).padStart(4, '0')}`
}

function hexByte(byte: number): string {
  return byte.toString(16).padStart(2, '0')
}

/** Formats a non-negative integer like Go's `%016x`, as in the names of WAL and snapshot files. */
export function formatHex16(value: number): string {
  return value.toString(16).padStart(16, '0')
}

/** Quotes a string like Go's `%q`. */
export function goQuote(text: string): string {
  return goQuoteBytes(encodeUtf8(text))
}

/** Normalizes a path by dropping `.` segments and redundant slashes: `./a//b/` becomes `a/b`. */
export function cleanPath(path: string): string {
  const parts = path.split('/').filter((part, index) => part !== '.' && (part !== '' || index === 0))
  return parts.join('/') || path
}
