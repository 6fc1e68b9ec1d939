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

/** Cuts a text between characters to `limit` UTF-16 units, including an ellipsis. */
export function shorten(text: string, limit: number): string {
  return text.length <= limit ? text : `${text.slice(0, limit - 1).replace(/[\ud800-\udbff]$/, '')}…`
}
