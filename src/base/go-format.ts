import { decodeUtf8, encodeUtf8 } from './bytes.ts'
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
  let out = ''
  let i = 0
  while (i < bytes.length) {
    const byte = bytes[i] ?? 0
    if (byte < 0x80) {
      out +=
        ESCAPES[byte] ?? (byte < 0x20 || byte === 0x7f ? `\\x${hexByte(byte)}` : String.fromCharCode(byte))
      i++
      continue
    }
    const size = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2
    const text = decodeUtf8(bytes.subarray(i, i + size))
    if (text === '\uFFFD' && size === 3 && byte === 0xef && bytes[i + 1] === 0xbf && bytes[i + 2] === 0xbd) {
      out += text
      i += 3
    } else if (text.includes('\uFFFD')) {
      out += `\\x${hexByte(byte)}`
      i++
    } else {
      out += escapeNonPrintable(text)
      i += size
    }
  }
  return `"${out}"`
}

/** Escapes control characters, format characters and non-ASCII spaces by code point. */
function escapeNonPrintable(text: string): string {
  if (!/[\p{C}\p{Z}]/u.test(text)) return text
  const code = text.codePointAt(0) ?? 0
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
