import { splitAtHostNames } from '../model/input/member-name.ts'
import { getOwn } from '../base/get-own.ts'
import { assertNever } from '../base/assert.ts'
import type { CaptionValue, CaptionValues } from '../story/caption-value.ts'
import type { StoryProse, ProseSpan } from '../story/page/page.ts'
import type { Lang } from '../base/lang.ts'
import {
  addCjkSpacing,
  asCaptionData,
  codeTextPart,
  memberTextPart,
  numberTextPart,
  type BrandedCaptionData,
  type RichTextPart,
} from './text-part.ts'
import { capitalizeIf } from './phrases.ts'
import { getLanguagePack } from './translator.ts'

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
  if (kind === 'placeholder') return captionValueParts(text, facts, lang, isSentenceStart(before))
  const parts: RichTextPart[] = []
  for (const piece of splitAtHostNames(text)) {
    const [fact, last] = [getOwn(facts, piece), parts.at(-1)]
    if (/^[nc][1-9]$/.test(piece) || (piece.length > 1 && fact?.kind === 'member' && fact.member === piece))
      parts.push(memberTextPart(asCaptionData(piece)))
    else if (last?.kind === 'text') parts[parts.length - 1] = plainText(last.text + piece)
    else if (piece !== '') parts.push(plainText(piece))
  }
  return parts
}

function plainText(text: string): RichTextPart {
  return { kind: 'text', text, strong: false }
}

/**
 * Formats the value `name` from the run. `first` is true at the start of a sentence. A missing value is shown as
 * `{name}`, so that tests can detect it.
 */
function captionValueParts(
  name: string,
  values: CaptionValues,
  lang: Lang,
  first = false,
): readonly RichTextPart[] {
  const value = getOwn(values, name)
  return value == null ? [plainText(`{${name}}`)] : formatCaptionValue(asCaptionData(value), lang, first)
}

function formatCaptionValue(
  fact: BrandedCaptionData<CaptionValue>,
  lang: Lang,
  first: boolean,
): readonly RichTextPart[] {
  const { words, memberListParts, termPart } = getLanguagePack(lang).phrases
  switch (fact.kind) {
    case 'member':
      return [memberTextPart(fact.member)]
    case 'members':
      if (fact.members.length > 0) return memberListParts(fact.members)
      return [{ kind: 'text', text: capitalizeIf(first, words.nobody), strong: false }]
    case 'client':
      return [{ kind: 'text', text: fact.client, strong: false }]
    case 'term':
      return [termPart(fact.term)]
    case 'point':
      return [{ ...entryPart(fact), text: words.entryOfTerm(fact) }]
    case 'end':
      return [{ ...entryPart(fact), text: `${fact.term}·${fact.index}` }]
    case 'write':
      return [{ kind: 'write', index: fact.index, term: fact.term, text: fact.text, strong: false }]
    case 'entry':
      return [entryPart(fact)]
    case 'count':
      return [
        {
          ...numberTextPart(fact.count),
          text: capitalizeIf(first, words.numerals[fact.count] ?? String(fact.count)),
        },
      ]
    case 'number':
      return [numberTextPart(fact.text)]
    case 'code':
      return [codeTextPart(fact.text)]
    default:
      return assertNever(fact)
  }
}

function entryPart({ index, term: ofTerm }: { readonly index: number; readonly term: number }): RichTextPart {
  return { kind: 'entry', index, term: ofTerm, text: String(index), strong: false }
}

/** Returns whether the text that follows `before` starts a new sentence. */
function isSentenceStart(before: string): boolean {
  return /(^|[.?!]\s+)$/.test(before)
}
