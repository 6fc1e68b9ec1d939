/** Control characters other than tab and newline, lone surrogates, and the two code points that XML forbids besides. */
const UNPRINTABLE = /(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu
const REPLACEMENT = '\ufffd'

/**
 * Returns text that is safe in SVG and URLs, for showing keys and values that may be binary. Each unprintable character
 * becomes U+FFFD, and text beyond `maxLength` UTF-16 units becomes an ellipsis.
 */
export function toPrintableText(text: string, maxLength = Infinity): string {
  const shown =
    text.length > maxLength ? `${text.slice(0, maxLength).replace(/[\ud800-\udbff]$/, '')}…` : text
  return shown.replace(UNPRINTABLE, REPLACEMENT)
}
