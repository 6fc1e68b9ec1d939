import { group as groupBy } from 'd3'
import MiniSearch, { type SearchOptions, type SearchResult } from 'minisearch'

import { defined } from '../../../base/assert.ts'
import { detectLang, type Lang } from '../../../base/lang.ts'
import { getPlaylistLinks, listLessons, listTeacherPages, type Guide } from '../../../story/guide/guide.ts'
import { getUnplayedText, listPassages } from '../../../story/guide/passages.ts'
import type { GlossaryTermId } from '../../../story/guide/terms.ts'
import { ARTICLE_PAGE, isArticle, isArticleFigure, LECTURE_PAGE } from '../../../story/story-ref.ts'
import { listIndexTerms, parseQuery, toTerms } from './search-terms.ts'

/** A passage of a guide page, by the page's name and an index into `listPassages`, or a glossary entry. */
type SearchTarget =
  | { readonly kind: 'page'; readonly id: string; readonly passage: number }
  | { readonly kind: 'term'; readonly id: GlossaryTermId }

export type SearchHit = SearchTarget & {
  /** The index of the passage's paragraph that matches best. */
  readonly paragraph: number
  /** The terms that it matches, for `splitAtMatches`. */
  readonly terms: readonly string[]
}

export interface SearchAnswer {
  /** The best match comes first. */
  readonly hits: readonly SearchHit[]
  /** True if the guide lacks too many of the query's words, so that the hits are only the nearest ones. */
  readonly isApproximate: boolean
}

/** The text behind one result: a story, a section of an article, or a glossary entry. */
interface SearchDocument {
  readonly title: string
  /** The paragraphs of a passage share one `target`, and `index` is their position in it. */
  readonly paragraphs: readonly {
    readonly target: SearchTarget
    readonly index: number
    readonly text: string
  }[]
  /** A query that is one of these finds it first: the names of a glossary entry's concept, or a page's title. */
  readonly names: readonly string[]
  /** The factor by which its score is multiplied. */
  readonly boost: number
}

type SearchableGlossary = Readonly<
  Record<
    GlossaryTermId,
    { readonly term: string; readonly definition: string; readonly forms: readonly string[] }
  >
>

const MAX_HITS = 10

/**
 * Score factors. The course is the article, the lessons, the lecture's scenes and the glossary. The asides are the pages on
 * bugs and Kubernetes, which use the same words, but seldom answer a general question.
 */
const BOOSTS = { course: 1.5, other: 1, aside: 0.7 }

/**
 * Completes or corrects an unknown word. `fuzzy` is the share of its letters that may be wrong. A short word is left alone,
 * because it is often an abbreviation, such as "AP", and resembles too many others.
 */
const TYPO: SearchOptions = { prefix: ({ length }) => length > 3, fuzzy: ({ length }) => length > 3 && 0.2 }
/** Corrects more freely, for the nearest results. */
const GUESS: SearchOptions = { prefix: ({ length }) => length > 2, fuzzy: ({ length }) => length > 3 && 0.3 }

/** Indexes the pages of a guide, and a glossary. Returns a function that searches them. */
export function createGuideSearch(
  guide: Guide,
  glossary: SearchableGlossary,
): (query: string) => SearchAnswer {
  const documents = listDocuments(guide, glossary)
  const paragraphs = documents
    .flatMap((one, document) => one.paragraphs.map((paragraph) => ({ ...paragraph, document })))
    .map((one, id) => ({ ...one, id, terms: listIndexTerms(one.text) }))
  const byDocument = groupBy(paragraphs, ({ document }) => document)
  // One index ranks the documents, and the other picks the paragraph to show from each.
  const documentIndex = createIndex(
    documents.map(({ title }, id) => ({
      title: listIndexTerms(title),
      text: byDocument.get(id)?.flatMap(({ terms }) => terms) ?? [],
    })),
  )
  const paragraphIndex = createIndex(paragraphs.map(({ terms }) => ({ text: terms })))
  const names = documents.flatMap((document, id) =>
    document.names.map((name) => ({ id, document, name, terms: parseQuery(name).terms })),
  )
  const correct = createCorrector([
    ...documents.map(({ title }) => title),
    ...paragraphs.map(({ text }) => text),
  ])
  const occurs = (term: string): boolean => documentIndex.search(term).length > 0
  const listTerms = (words: readonly string[], options: SearchOptions): string[] =>
    toTerms(words.map((word) => (toTerms([word]).some(occurs) ? word : correct(word, options))))

  return (text) => {
    const { words, compounds } = parseQuery(text)
    const typed = listTerms(words, TYPO)
    const isApproximate = typed.filter(occurs).length <= words.length / 2
    const terms = isApproximate ? listTerms(words, GUESS) : typed
    const query = { queries: [...new Set([...terms, ...compounds, ...translate(terms, names, guide.lang)])] }
    const named = names.filter((name) => name.terms.join(' ') === terms.join(' '))
    const results = documentIndex.search(query, { boostDocument: (id: number) => documents[id]?.boost ?? 1 })
    const ranked = new Set([...named.map(({ id }) => id), ...results.map(({ id }) => Number(id))])
    const matches = paragraphIndex.search(query)
    const hits = [...ranked].slice(0, MAX_HITS).map((document) => {
      // A story that is found by its title opens at its start.
      const isStart =
        named.some(({ id }) => id === document) ||
        results.some((result) => result.id === document && isTitleMatch(result))
      const all = byDocument.get(document) ?? []
      const own = all.filter(({ target }) => !isStart || target === all[0]?.target)
      const match = matches.find(({ id }) => own.some((one) => one.id === id))
      const { target, index } = defined(
        own.find(({ id }) => id === match?.id) ?? own[0],
        'a document has a paragraph',
      )
      return { ...target, paragraph: index, terms: match?.terms ?? [] }
    })
    return { hits, isApproximate }
  }
}

/**
 * Returns a function that replaces a word with the most common similar one in these texts, if there is any. It
 * compares whole words, because "electio" is no prefix of the stem "elect".
 */
function createCorrector(texts: readonly string[]): (word: string, options: SearchOptions) => string {
  const text = texts.join(' ').toLowerCase()
  const uses = groupBy(text.match(/[a-z]+/g) ?? [], (word) => word)
  const index = createIndex([...uses.keys()].map((word) => ({ text: [word] })))
  return (word, options) => {
    const [similar] = index.search(word, {
      ...options,
      boostDocument: (_, term) => uses.get(term)?.length ?? 1,
    })
    return similar?.terms[0] ?? word
  }
}

/** Returns the guide's own terms for the concepts that a question names in another language, as Chinese questions often do. */
function translate(
  asked: readonly string[],
  names: readonly { document: SearchDocument; name: string; terms: readonly string[] }[],
  lang: Lang,
): readonly string[] {
  return names
    .filter(({ name, terms }) => detectLang(name) !== lang && terms.every((term) => asked.includes(term)))
    .flatMap(({ document }) => parseQuery(document.names[0] ?? '').terms)
}

function listDocuments(guide: Guide, glossary: SearchableGlossary): readonly SearchDocument[] {
  const course = [
    ARTICLE_PAGE,
    ...[...listLessons(guide), ...getPlaylistLinks(guide, LECTURE_PAGE)].map(({ name }) => name),
  ]
  const hidden = listTeacherPages(guide).filter((name) => !course.includes(name))
  const pages = [...guide.cards.values()].filter(
    ({ name }) => !isArticleFigure(name) && !hidden.includes(name),
  )
  return [
    ...Object.entries(glossary).map(([id, { term, definition, forms }]) => ({
      title: term,
      paragraphs: [
        { target: { kind: 'term', id: id as GlossaryTermId } as const, index: 0, text: definition },
      ],
      // A term may have a second name in parentheses.
      names: [...term.split(/[()（）]/), ...forms].filter((name) => parseQuery(name).terms.length > 0),
      boost: BOOSTS.course,
    })),
    ...pages.flatMap((page) => {
      const { name, title } = page
      const boost =
        BOOSTS[course.includes(name) ? 'course' : /^(bug|kubernetes)/.test(name) ? 'aside' : 'other']
      const passages = listPassages(page).map(({ heading, paragraphs }, passage) => {
        const target = { kind: 'page', id: name, passage } as const
        return {
          title: heading?.text ?? title,
          paragraphs: paragraphs.map((one, index) => ({ target, index, text: getUnplayedText(one) })),
          names: passage === 0 ? [title] : [],
          boost,
        }
      })
      return isArticle(name)
        ? passages
        : [{ title, paragraphs: passages.flatMap((one) => one.paragraphs), names: [title], boost }]
    }),
  ].filter(({ paragraphs }) => paragraphs.length > 0)
}

/** Indexes lists of terms by their position. Its queries are terms too. */
function createIndex(
  lists: readonly { readonly title?: readonly string[]; readonly text: readonly string[] }[],
): MiniSearch {
  const index = new MiniSearch({ fields: ['title', 'text'], tokenize: (terms) => terms.split(' ') })
  index.addAll(lists.map(({ title, text }, id) => ({ id, title: title?.join(' '), text: text.join(' ') })))
  return index
}

/** Returns whether the title has as many of the query's terms as the whole document. */
function isTitleMatch({ match, queryTerms }: SearchResult): boolean {
  return Object.values(match).filter((fields) => fields.includes('title')).length >= queryTerms.length
}
