import type { RichTextPart } from '../../../i18n/text-part.ts'

const ENDS_CLAUSE = /[.:。：]$/
const CLAUSE_END = /^[.:。：]/

/**
 * Splits a caption into its bold headline and the second line. If the bold part is not a complete clause, the whole
 * caption is the headline.
 */
export function splitCaption(parts: readonly RichTextPart[]): {
  readonly headline: readonly RichTextPart[]
  readonly detail: readonly RichTextPart[]
} {
  const end = parts.findIndex(({ strong }) => !strong)
  const [headline, [first, ...rest]] = [parts.slice(0, end), parts.slice(end)]
  if (end <= 0 || first === undefined) return { headline: parts, detail: [] }
  if (ENDS_CLAUSE.test(headline.at(-1)?.text ?? '')) return { headline, detail: [first, ...rest] }
  if (!CLAUSE_END.test(first.text)) return { headline: parts, detail: [] }
  return {
    headline: [...headline, { ...first, text: first.text.slice(0, 1) }],
    detail: [{ ...first, text: first.text.slice(1) }, ...rest],
  }
}

/** Returns a caption's headline for use on its own. One that introduces the second line ends with a period instead of a colon. */
export function toHeadline(parts: readonly RichTextPart[]): readonly RichTextPart[] {
  return splitCaption(parts).headline.map((part, i, { length }) =>
    i < length - 1 ? part : { ...part, text: part.text.replace(/:$/, '.').replace(/：$/, '。') },
  )
}
