import type { Lang } from '../../base/lang.ts'
import type { LogPoint } from '../../model/pb/raft-state.ts'
import { assertNever } from '../../base/assert.ts'
import type { RunFact, Facts } from '../../model/story/fact.ts'
import { carry, key, member, members, number, spaced, term, type Carried, type Part } from './part.ts'

/**
 * A sentence of the guide, its places filled by a run: `**{n1} leads**, and \`red\` is still there.` Stars make the head strong,
 * backticks hold what people type or programs print. A place without a fact is left as it stands, braces and all: tests look for it.
 */
export function guideSentence(text: string, facts: Facts, lang: Lang): readonly Part[] {
  const parts: Part[] = []
  let strong = false
  let said = ''
  for (const piece of text.split(/(\*\*|`[^`]*`|\{[^{}]+\})/)) {
    if (piece === '**') {
      strong = !strong
      continue
    }
    if (piece === '') continue
    const made = partsOf(piece, facts, lang, said)
    said += made.map((part) => part.text).join('')
    parts.push(...made.map((part) => ({ ...part, strong })))
  }
  return spaced(parts)
}

/** Its places by name. */
export function placesIn(text: string): readonly string[] {
  return [...text.matchAll(/\{([^{}]+)\}/g)].map(([, name = '']) => name)
}

function partsOf(piece: string, facts: Facts, lang: Lang, before: string): readonly Part[] {
  if (piece.startsWith('`')) return [key(piece.slice(1, -1))]
  const fact = /^\{[^{}]+\}$/.test(piece) ? facts[piece.slice(1, -1)] : undefined
  return fact == null
    ? [{ kind: 'text', text: piece, strong: false }]
    : said(carry(fact), lang, isStart(before))
}

/** What a run puts into a sentence. `first`: the sentence begins with it. */
export function said(fact: Carried<RunFact>, lang: Lang, first: boolean): readonly Part[] {
  switch (fact.kind) {
    case 'member':
      return [member(fact.member)]
    case 'members':
      if (fact.members.length > 0) return members(fact.members, lang)
      return [{ kind: 'text', text: lang === 'zh' ? '没有成员' : first ? 'Nobody' : 'nobody', strong: false }]
    case 'client':
      return [{ kind: 'text', text: fact.client, strong: false }]
    case 'term':
      return [term(fact.term, lang)]
    case 'point':
      return [{ ...entryPart(fact), text: pointText(fact, lang) }]
    case 'end':
      return [{ ...entryPart(fact), text: `${fact.term}·${fact.index}` }]
    case 'write':
      return [{ kind: 'write', index: fact.index, term: fact.term, text: fact.text, strong: false }]
    case 'entry':
      return [entryPart(fact)]
    case 'count':
      return [{ ...number(fact.count), text: countText(fact.count, lang, first) }]
    case 'number':
      return [number(fact.text)]
    case 'code':
      return [key(fact.text)]
    default:
      return assertNever(fact)
  }
}

function pointText({ term: ofTerm, index }: Carried<LogPoint>, lang: Lang): string {
  return lang === 'zh' ? `任期 ${ofTerm} 的第 ${index} 条` : `entry ${index} of term ${ofTerm}`
}

function entryPart({ index, term: ofTerm }: { readonly index: number; readonly term: number }): Part {
  return { kind: 'entry', index, term: ofTerm, text: String(index), strong: false }
}

const ENGLISH = 'none one two three four five six seven eight nine ten eleven twelve'.split(' ')
/** Before a measure word, as all counts of the guide stand: 两台, not 二台. */
const CHINESE = '零一两三四五六七八九'

function countText(count: number, lang: Lang, first: boolean): string {
  const word = lang === 'zh' ? CHINESE[count] : ENGLISH[count]
  if (word === undefined) return String(count)
  return first ? `${word.charAt(0).toUpperCase()}${word.slice(1)}` : word
}

/** A sentence begins here. */
export function isStart(before: string): boolean {
  return /(^|[.?!]\s+)$/.test(before)
}
