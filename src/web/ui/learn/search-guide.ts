import MiniSearch from 'minisearch'

import type { Guide } from '../../../story/guide/guide.ts'
import type { GlossaryTermId } from '../../../story/guide/terms.ts'
import { isArticleFigure } from '../../../story/story-ref.ts'

/** A search result: a guide page by its name, or a glossary entry. */
export type SearchHit =
  | { readonly kind: 'page'; readonly id: string }
  | { readonly kind: 'term'; readonly id: GlossaryTermId }

type SearchableGlossary = Readonly<
  Record<GlossaryTermId, { readonly term: string; readonly definition: string }>
>

const MAX_HITS = 10
/** The weight of a match in a title, relative to one in the text. */
const TITLE_BOOST = 3
/** Matches the Markdown that is not prose: front matter, code blocks, placeholders, link targets and HTML. */
const NON_PROSE = /^---\n[^]*?\n---\n|```[^]*?```|\{[^{}]*\}|\]\([^)\]]*\)|<[^<>]*>/g
const HAN = /\p{Script=Han}/u
/** Matches a run of Chinese characters, or a word in any other script. */
const WORD = /\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu

/** Indexes the full text of a guide and a glossary. Returns a function that searches them, best match first. */
export function createGuideSearch(
  guide: Guide,
  glossary: SearchableGlossary,
): (query: string) => readonly SearchHit[] {
  const documents: readonly { hit: SearchHit; title: string; text: string }[] = [
    ...[...guide.cards.values()]
      .filter(({ name }) => !isArticleFigure(name))
      .map(({ name, title, text }) => ({
        hit: { kind: 'page', id: name } as const,
        title,
        text: text.replaceAll(NON_PROSE, ' '),
      })),
    ...Object.entries(glossary).map(([id, { term, definition }]) => ({
      hit: { kind: 'term', id: id as GlossaryTermId } as const,
      title: term,
      text: definition,
    })),
  ]
  const index = new MiniSearch({
    fields: ['title', 'text'],
    tokenize,
    searchOptions: {
      boost: { title: TITLE_BOOST },
      // The user may still be typing the last word.
      prefix: (_, position, words) => position === words.length - 1,
      // One edit covers most plurals and typos.
      fuzzy: (word) => word.length > 4 && 1,
    },
  })
  index.addAll(documents.map((document, id) => ({ ...document, id })))
  return (query) =>
    index
      .search(query)
      .slice(0, MAX_HITS)
      .flatMap(({ id }) => documents[Number(id)]?.hit ?? [])
}

/** Splits a text into words. Chinese has no spaces, so it is split into overlapping pairs of characters. */
function tokenize(text: string): string[] {
  return (text.match(WORD) ?? []).flatMap((word) =>
    HAN.test(word) && word.length > 2
      ? Array.from({ length: word.length - 1 }, (_, i) => word.slice(i, i + 2))
      : [word],
  )
}
