import type { Facts } from '../../model/story/fact.ts'
import type { Prose, Span } from '../../model/story/page.ts'
import type { Lang } from '../../base/lang.ts'
import { isStart, said } from './guide-sentence.ts'
import { carry, member, spaced, type Part } from './part.ts'

/** A sentence of a story's page, its places filled by a run. Members and clients are known wherever they stand. */
export function proseParts(prose: Prose, facts: Facts, lang: Lang): readonly Part[] {
  const parts: Part[] = []
  let before = ''
  for (const span of prose) {
    const made = spanParts(span, facts, lang, before).map((part) => ({
      ...part,
      strong: span.strong,
      ...(span.href === null ? {} : { href: span.href }),
    }))
    before += made.map(({ text }) => text).join('')
    parts.push(...made)
  }
  return spaced(parts)
}

function spanParts({ kind, text }: Span, facts: Facts, lang: Lang, before: string): readonly Part[] {
  // Whole, however long: somebody is to type it.
  if (kind === 'code') return [{ kind: 'key', text, strong: false }]
  if (kind === 'place') {
    const fact = facts[text]
    return fact == null ? [plainText(`{${text}}`)] : said(carry(fact), lang, isStart(before))
  }
  return text
    .split(/(?<![\w.-])([nc][1-9])(?![\w=-]|\.\w)/)
    .filter((piece) => piece !== '')
    .map((piece) => (/^[nc][1-9]$/.test(piece) ? member(carry(piece)) : plainText(piece)))
}

function plainText(text: string): Part {
  return { kind: 'text', text, strong: false }
}
