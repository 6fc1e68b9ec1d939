/** The characters that lab script rejects outside straight quotes, because they were probably not meant as text. */

/** Curly quotes, guillemets, corner brackets and full-width quotes. */
const TYPOGRAPHIC_QUOTE = /[\u2018-\u201f\u00ab\u00bb\u300c-\u300f\uff02\uff07]/
/** The full-width forms of `#`, `$`, `&`, `;`, `<`, `=`, `>`, `\` and `|`. */
const FULL_WIDTH_OPERATOR = /[\uff03\uff04\uff06\uff1b-\uff1e\uff3c\uff5c]/
/** The dashes that an editor or an input method puts in place of a flag's hyphens. */
const FLAG_DASH = /^[\u2010-\u2015\u2212\uff0d]{1,2}-?[a-z]/
/** A soft hyphen, a zero-width space, direction marks and a word joiner. */
const INVISIBLE = /[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060]/

const AS_TEXT = 'or put it in straight quotes if it is text'

export const USE_BUILT_IN_VARIABLES =
  'a script cannot assign variables: run the command alone, and write $lease for the latest lease, $ and a name for a member ID, and $rev or $rev-1 for a revision'

/** Returns the error for the unquoted syntax that begins at `index`, with what to type instead, or null if it is supported. */
export function describeUnsupportedSyntax(line: string, index: number, startsWord: boolean): string | null {
  const c = line.charAt(index)
  const ahead = line.slice(index, index + 4)
  if (c === ';' || /^(?:&&|\|\|)/.test(ahead))
    return `"${c === ';' ? c : c + c}" is not supported: write each command on its own line, ${AS_TEXT}`
  // The arrow of `cut n1 -> n2` is not a redirection.
  if (c === '>' && line.charAt(index - 1) !== '-')
    return `">" is not supported: remove the redirection to see the output, ${AS_TEXT}`
  if (c === '<')
    return `"<" is not supported: replace a <placeholder> with its value, give input with <<< 'text', ${AS_TEXT}`
  if (c === '`' || ahead.startsWith('$('))
    return `"${c === '`' ? c : '$('}" is not supported, and ${USE_BUILT_IN_VARIABLES}`
  if (ahead.startsWith('${')) return `"\${" is not supported: write $name without braces, ${AS_TEXT}`
  if (FULL_WIDTH_OPERATOR.test(c))
    return '；＜＞'.includes(c)
      ? `"${c}" is a full-width character: put the text that contains it in straight quotes`
      : `"${c}" is a full-width character: type "${c.normalize('NFKC')}" instead, ${AS_TEXT}`
  if (startsWord && FLAG_DASH.test(ahead))
    return `"${c}" is a typographic dash: begin a flag with "--" or "-" instead, ${AS_TEXT}`
  if (INVISIBLE.test(c)) {
    const code = c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')
    return `the line has the invisible character U+${code}: delete it, or type the line again`
  }
  return describeTypographicQuote(c)
}

/** Returns the error for the first typographic quote in a text, or null if it has none. */
export function describeTypographicQuote(text: string): string | null {
  const quote = TYPOGRAPHIC_QUOTE.exec(text)?.[0]
  return quote === undefined
    ? null
    : `${quote} is a curly or typographic quote: type a straight " or ' instead, ${AS_TEXT}`
}
