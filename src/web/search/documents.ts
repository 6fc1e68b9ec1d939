import type { WhyCardRuleId } from '../../model/claims/why-card.ts'
import type { Guide, GuidePageInfo } from '../../model/story/guide.ts'
import { isArticle } from '../../model/story/source.ts'
import type { GlossaryTermId } from '../../model/story/terms.ts'
import { RULE_KEYWORDS, VIEW_KEYWORDS, type SearchViewId } from './keywords.ts'
import { TERM_NAMES } from './term-names.ts'

/** A search result: a guide page by its name, a glossary entry, the rule of a why-card, or a view of the app. */
export type SearchHit =
  | { readonly kind: 'story'; readonly id: string }
  | { readonly kind: 'term'; readonly id: GlossaryTermId }
  | { readonly kind: 'why'; readonly id: WhyCardRuleId }
  | { readonly kind: 'view'; readonly id: SearchViewId }

/** The texts that are searched besides the guide. A language pack has this shape. */
export interface SearchableTexts {
  readonly glossary: Readonly<Record<GlossaryTermId, { readonly definition: string }>>
  readonly citedRules: Readonly<
    Record<WhyCardRuleId, { readonly rule: string; readonly etcdDifference?: string }>
  >
}

/** The searchable text of one result, from the most to the least telling. */
export interface SearchDocument {
  readonly hit: SearchHit
  /** Empty unless the result is a page. */
  readonly title: string
  readonly keywords: readonly string[]
  /** The questions that a story poses, the terms that it introduces, and its closing summary. */
  readonly highlights: readonly string[]
  readonly prose: readonly string[]
}

/** Lists everything that search can find. */
export function listSearchDocuments(
  guide: Guide,
  { glossary, citedRules }: SearchableTexts,
): readonly SearchDocument[] {
  const pages = [...guide.cards.values()]
  return [
    ...pages.map(pageDocument),
    ...keysOf(TERM_NAMES).map((id) =>
      shortDocument({ kind: 'term', id }, TERM_NAMES[id], glossary[id].definition),
    ),
    ...keysOf(RULE_KEYWORDS).map((id) => {
      const { rule, etcdDifference = '' } = citedRules[id]
      return shortDocument({ kind: 'why', id }, RULE_KEYWORDS[id][1], rule, etcdDifference)
    }),
    ...keysOf(VIEW_KEYWORDS).map((id) => shortDocument({ kind: 'view', id }, VIEW_KEYWORDS[id])),
  ]
}

function pageDocument({ name, title, search, text }: GuidePageInfo): SearchDocument {
  const hit = { kind: 'story', id: name } as const
  // An article touches many topics, so its full text would match queries that a story answers better.
  if (isArticle(name))
    return { hit, title, keywords: search, highlights: [], prose: text.match(/^##.*/gm) ?? [] }
  // Drop the front matter, lab blocks, placeholders, link targets, the title, and member and client names.
  const body = text
    .replace(/^---\n[^]*?\n---\n/, '')
    .replaceAll(/```[^]*?```|\{[^}]*\}|\]\([^)]*\)|^# .*|\b[nc]\d\b/gm, '')
  const highlights = body.match(/^- [^[].*[?？]$|\*\*.+?\*\*|^## (?![^]*^## )[^]*/gm) ?? []
  return { hit, title, keywords: search, highlights, prose: body.split('\n') }
}

function shortDocument(hit: SearchHit, keywords: string, ...prose: readonly string[]): SearchDocument {
  return { hit, title: '', keywords: keywords.split(', '), highlights: [], prose }
}

function keysOf<K extends string>(table: Readonly<Record<K, unknown>>): readonly K[] {
  return Object.keys(table) as K[]
}
