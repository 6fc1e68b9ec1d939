/** Control characters other than tab and newline, lone surrogates, U+FFFD, and the two code points that XML forbids besides. */
const UNPRINTABLE = /(?![\t\n])[\p{Cc}\p{Cs}\ufffd-\uffff]/gu
/** As in a hex dump. The fonts have no U+FFFD, and its fallback overlaps its neighbors. */
const REPLACEMENT = '·'

/**
 * Returns text that is safe in SVG and URLs, for showing keys and values that may be binary. Each unprintable character
 * becomes a dot, and text beyond `maxLength` UTF-16 units becomes an ellipsis.
 */
export function toPrintableText(text: string, maxLength = Infinity): string {
  const shown =
    text.length > maxLength ? `${text.slice(0, maxLength).replace(/[\ud800-\udbff]$/, '')}…` : text
  return shown.replace(UNPRINTABLE, REPLACEMENT)
}
