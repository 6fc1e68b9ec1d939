import type { CaptionValues } from '../../model/story/caption-value.ts'
import type { StoryProse, ProseSpan } from '../../model/story/page.ts'
import type { Lang } from '../../base/lang.ts'
import { isSentenceStart, formatCaptionValue } from './caption-template.ts'
import { asCaptionData, memberTextPart, addCjkSpacing, type RichTextPart } from './text-part.ts'

/** Converts story prose to text parts, filling placeholders from the run and recognizing member and client names. */
export function proseToTextParts(
  prose: StoryProse,
  facts: CaptionValues,
  lang: Lang,
): readonly RichTextPart[] {
  const parts: RichTextPart[] = []
  let before = ''
  for (const span of prose) {
    const newParts = spanParts(span, facts, lang, before).map((part) => ({
      ...part,
      strong: span.strong,
      ...(span.href === null ? {} : { href: span.href }),
    }))
    before += newParts.map(({ text }) => text).join('')
    parts.push(...newParts)
  }
  return addCjkSpacing(parts)
}

function spanParts(
  { kind, text }: ProseSpan,
  facts: CaptionValues,
  lang: Lang,
  before: string,
): readonly RichTextPart[] {
  // Never elide code here: the user may need to type it.
  if (kind === 'code') return [{ kind: 'key', text, strong: false }]
  if (kind === 'place') {
    const fact = facts[text]
    return fact == null
      ? [plainText(`{${text}}`)]
      : formatCaptionValue(asCaptionData(fact), lang, isSentenceStart(before))
  }
  return text
    .split(/(?<![\w.-])([nc][1-9])(?![\w=-]|\.\w)/)
    .filter((piece) => piece !== '')
    .map((piece) => (/^[nc][1-9]$/.test(piece) ? memberTextPart(asCaptionData(piece)) : plainText(piece)))
}

function plainText(text: string): RichTextPart {
  return { kind: 'text', text, strong: false }
}
