import type { Lang } from '../../base/lang.ts'
import { assertNever } from '../../base/assert.ts'
import type { CaptionValue, CaptionValues } from '../../model/story/caption-value.ts'
import {
  asCaptionData,
  codeTextPart,
  memberTextPart,
  numberTextPart,
  addCjkSpacing,
  type BrandedCaptionData,
  type RichTextPart,
} from './text-part.ts'
import { getLanguagePack } from './translator.ts'
import { capitalizeIf } from './phrases.ts'

/**
 * Fills the `{name}` placeholders of a caption template with values from a run. Double asterisks mark bold text and
 * backticks mark code. A placeholder without a value is kept with its braces, so that tests can detect it.
 */
export function fillCaptionTemplate(text: string, facts: CaptionValues, lang: Lang): readonly RichTextPart[] {
  const parts: RichTextPart[] = []
  let strong = false
  let textSoFar = ''
  for (const piece of text.split(/(\*\*|`[^`]*`|\{[^{}]+\})/)) {
    if (piece === '**') {
      strong = !strong
      continue
    }
    if (piece === '') continue
    const pieceParts = pieceToParts(piece, facts, lang, textSoFar)
    textSoFar += pieceParts.map((part) => part.text).join('')
    parts.push(...pieceParts.map((part) => ({ ...part, strong })))
  }
  return addCjkSpacing(parts)
}

/** Returns the names of the placeholders in a caption template. */
export function findPlaceholders(text: string): readonly string[] {
  return [...text.matchAll(/\{([^{}]+)\}/g)].map(([, name = '']) => name)
}

function pieceToParts(
  piece: string,
  facts: CaptionValues,
  lang: Lang,
  before: string,
): readonly RichTextPart[] {
  if (piece.startsWith('`')) return [codeTextPart(piece.slice(1, -1))]
  const fact = /^\{[^{}]+\}$/.test(piece) ? facts[piece.slice(1, -1)] : undefined
  return fact == null
    ? [{ kind: 'text', text: piece, strong: false }]
    : formatCaptionValue(asCaptionData(fact), lang, isSentenceStart(before))
}

/** Formats a value from the run for use in a caption. `first` is true at the start of a sentence. */
export function formatCaptionValue(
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
export function isSentenceStart(before: string): boolean {
  return /(^|[.?!]\s+)$/.test(before)
}
