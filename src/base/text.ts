/** Formats microseconds as seconds without a unit, rounded to `digits` decimals: 12,480,000 becomes `12.5`. */
export function formatSeconds(micros: number, digits = 1): string {
  return (micros / 1_000_000).toFixed(digits)
}

/**
 * Formats a size like go-humanize, which etcd and etcdctl use: powers of 1000, with one decimal for values below 10.
 */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`
  const units = ['B', 'kB', 'MB', 'GB', 'TB']
  let unit = 0
  let scale = 1
  while (bytes >= scale * 1000 && unit < units.length - 1) {
    scale *= 1000
    unit++
  }
  const tenths = Math.floor((bytes * 10) / scale + 0.5)
  const whole = Math.floor(tenths / 10)
  const rest = tenths % 10
  // Round half to even.
  const rounded = rest > 5 || (rest === 5 && whole % 2 === 1) ? whole + 1 : whole
  const value = tenths < 100 ? `${whole}.${rest}` : String(rounded)
  return `${value} ${units[unit] ?? ''}`
}

/** Control characters other than tab and newline, lone surrogates, U+FFFD, and the two code points that XML forbids besides. */
const UNPRINTABLE = /(?![\t\n])[\p{Cc}\p{Cs}\ufffd-\uffff]/gu
/** Most texts are printable ASCII, and this is much faster than the Unicode pattern. */
const BEYOND_PRINTABLE_ASCII = /[^ -~]/
/** As in a hex dump. The fonts have no U+FFFD, and its fallback overlaps its neighbors. */
const REPLACEMENT = '·'

/**
 * Returns text that is safe in SVG and URLs, for showing keys and values that may be binary. Each unprintable character
 * becomes a dot, and the text is shortened to `maxLength`.
 */
export function toPrintableText(text: string, maxLength = Infinity): string {
  const short = shorten(text, maxLength)
  return BEYOND_PRINTABLE_ASCII.test(short) ? short.replace(UNPRINTABLE, REPLACEMENT) : short
}

/** Control characters other than tab and newline, line separators, and the characters that reorder text. */
const CONTROL_CHARACTER = /(?![\t\n])[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/gu

/**
 * Returns text that a terminal can print, or have pasted into it, without acting on it or hiding any of it. Each control
 * character becomes an escape such as `\u001b`, so the output of `JSON.stringify` keeps its value.
 */
export function escapeControlCharacters(text: string): string {
  return text.replace(CONTROL_CHARACTER, (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Cuts a text between characters to `limit` UTF-16 units, including an ellipsis. */
export function shorten(text: string, limit: number): string {
  return text.length <= limit ? text : `${text.slice(0, limit - 1).replace(/[\ud800-\udbff]$/, '')}…`
}

/** Returns whether at most `max` edits turn one string into the other. It is fast if only one of them is long. */
export function isWithinEditDistance(one: string, other: string, max: number): boolean {
  return Math.abs(one.length - other.length) <= max && editDistance(one, other) <= max
}

/** Returns the Levenshtein distance between two strings. */
export function editDistance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, i) => i)
  for (let i = 1; i <= one.length; i++) {
    const next = [i]
    for (let j = 1; j <= other.length; j++) {
      const change = one.charAt(i - 1) === other.charAt(j - 1) ? 0 : 1
      next.push(Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, (row[j - 1] ?? 0) + change))
    }
    row = next
  }
  return row[other.length] ?? 0
}
