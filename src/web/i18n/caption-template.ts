import type { Lang } from '../../base/lang.ts'
import type { LogPoint } from '../../model/pb/raft-state.ts'
import { assertNever } from '../../base/assert.ts'
import type { CaptionValue, CaptionValues } from '../../model/story/caption-value.ts'
import {
  asCaptionData,
  codePart,
  memberPart,
  memberListParts,
  numberPart,
  addCjkSpacing,
  termPart,
  type CaptionData,
  type TextPart,
} from './text-part.ts'

/**
 * Fills the `{name}` placeholders of a caption template with values from a run. Double asterisks mark bold text and
 * backticks mark code. A placeholder without a value is kept with its braces, so that tests can detect it.
 */
export function fillCaptionTemplate(text: string, facts: CaptionValues, lang: Lang): readonly TextPart[] {
  const parts: TextPart[] = []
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

function pieceToParts(piece: string, facts: CaptionValues, lang: Lang, before: string): readonly TextPart[] {
  if (piece.startsWith('`')) return [codePart(piece.slice(1, -1))]
  const fact = /^\{[^{}]+\}$/.test(piece) ? facts[piece.slice(1, -1)] : undefined
  return fact == null
    ? [{ kind: 'text', text: piece, strong: false }]
    : formatCaptionValue(asCaptionData(fact), lang, isSentenceStart(before))
}

/** Formats a value from the run for use in a caption. `first` is true at the start of a sentence. */
export function formatCaptionValue(
  fact: CaptionData<CaptionValue>,
  lang: Lang,
  first: boolean,
): readonly TextPart[] {
  switch (fact.kind) {
    case 'member':
      return [memberPart(fact.member)]
    case 'members':
      if (fact.members.length > 0) return memberListParts(fact.members, lang)
      return [{ kind: 'text', text: lang === 'zh' ? '没有成员' : first ? 'Nobody' : 'nobody', strong: false }]
    case 'client':
      return [{ kind: 'text', text: fact.client, strong: false }]
    case 'term':
      return [termPart(fact.term, lang)]
    case 'point':
      return [{ ...entryPart(fact), text: pointText(fact, lang) }]
    case 'end':
      return [{ ...entryPart(fact), text: `${fact.term}·${fact.index}` }]
    case 'write':
      return [{ kind: 'write', index: fact.index, term: fact.term, text: fact.text, strong: false }]
    case 'entry':
      return [entryPart(fact)]
    case 'count':
      return [{ ...numberPart(fact.count), text: countText(fact.count, lang, first) }]
    case 'number':
      return [numberPart(fact.text)]
    case 'code':
      return [codePart(fact.text)]
    default:
      return assertNever(fact)
  }
}

function pointText({ term: ofTerm, index }: CaptionData<LogPoint>, lang: Lang): string {
  return lang === 'zh' ? `任期 ${ofTerm} 的第 ${index} 条` : `entry ${index} of term ${ofTerm}`
}

function entryPart({ index, term: ofTerm }: { readonly index: number; readonly term: number }): TextPart {
  return { kind: 'entry', index, term: ofTerm, text: String(index), strong: false }
}

const ENGLISH_NUMERALS = 'none one two three four five six seven eight nine ten eleven twelve'.split(' ')
/** Chinese numerals as used before a measure word, like all counts in the guide: 两台, not 二台. */
const CHINESE_NUMERALS = '零一两三四五六七八九'

function countText(count: number, lang: Lang, first: boolean): string {
  const word = lang === 'zh' ? CHINESE_NUMERALS[count] : ENGLISH_NUMERALS[count]
  if (word === undefined) return String(count)
  return first ? `${word.charAt(0).toUpperCase()}${word.slice(1)}` : word
}

/** Returns whether the text that follows `before` starts a new sentence. */
export function isSentenceStart(before: string): boolean {
  return /(^|[.?!]\s+)$/.test(before)
}
