import MiniSearch from 'minisearch'

import type { GuidePageInfo, Guide } from '../story/guide.ts'
import { pageNameToStoryRef } from '../story/source.ts'
import { isEtcdVocabulary, toAlphanumeric, toSearchTokens } from './tokenize.ts'

/** A page with its relevance score. Scores are comparable only within one query. */
export interface RankedSearchHit {
  readonly name: string
  readonly score: number
}

/** The weight of a word by where it appears. `questions` are those that a story poses along the way. */
const WEIGHTS = { title: 4, search: 2, questions: 1 }
/** The weight of a page's body text, relative to its title, keywords and questions. */
const PROSE_WEIGHT = 0.3
/** The weight of a query word that is not etcd vocabulary. */
const GENERIC_WORD_WEIGHT = 0.6
/**
 * Score multipliers by page name prefix, so that a short scene outranks an equally relevant lesson, rule, bug or
 * exercise.
 */
const KIND_WEIGHTS: Readonly<Record<string, number>> = { lesson: 0.7, rule: 0.85, bug: 0.7, exercise: 0.55 }
/** The bonus for a title or `search:` phrase that closely matches the query. */
const PHRASE_BONUS = 1
/** The multiplier for a page whose title or `search:` phrase matches the query literally, including stop words. */
const LITERAL_BOOST = 2
/** Pages that score below this fraction of the best score are dropped. */
const MIN_SCORE_RATIO = 0.4
/** A page must match this fraction of the query's words, or at least two etcd terms. */
const MIN_MATCH_RATIO = 0.3

/**
 * A full-text index of the guide's pages. Drills are excluded, because finding one by its cause would give away the
 * answer.
 */
export class StorySearchIndex {
  private readonly index = new MiniSearch<{ id: string; about: string; prose: string }>({
    fields: ['about', 'prose'],
    tokenize: (words) => words.split(' '),
    processTerm: (word) => word,
    searchOptions: { bm25: { k: 3, b: 0.3, d: 0 }, boost: { prose: PROSE_WEIGHT } },
  })
  /** For each page, its tokenized title and search phrases. */
  private readonly phrases = new Map<string, readonly (readonly string[])[]>()
  /** For each page, its title and search phrases reduced to letters and digits, title first. */
  private readonly letters = new Map<string, readonly string[]>()
  /** For each word, the number of pages that contain it. */
  private readonly pages = new Map<string, number>()

  constructor({ cards }: Guide) {
    for (const card of cards.values()) if (pageNameToStoryRef(card.name).kind !== 'drill') this.add(card)
  }

  /** Returns the matching pages, best first. Words that appear on no page are matched fuzzily or as prefixes. */
  rank(query: string): readonly RankedSearchHit[] {
    const words = toSearchTokens(query)
    const literal = this.findLiteralMatches(query, 1)
    // Ignore "raft" in longer queries: every page is about Raft, though few say so.
    const queryWords = [...new Set(words)].filter((word) => word !== 'raft' || words.length === 1)
    const isNew = (word: string): boolean => /^[a-z]+$/.test(word) && !this.pages.has(word)
    const found = this.index.search(queryWords.join(' '), {
      boostTerm: (word) => (isEtcdVocabulary(word) ? 1 : GENERIC_WORD_WEIGHT),
      prefix: (word) => isNew(word) && word === words.at(-1),
      fuzzy: (word) => isNew(word) && word.length > 5 && 1,
    })
    const ranked = found
      .filter(
        ({ queryTerms }) =>
          queryTerms.length >= queryWords.length * MIN_MATCH_RATIO ||
          queryTerms.filter(isEtcdVocabulary).length > 1,
      )
      .map(({ id, score, queryTerms }) => {
        const name = String(id)
        const fit = Math.max(
          0,
          ...(this.phrases.get(name) ?? []).map((one) => this.similarity(one, queryWords)),
        )
        // MiniSearch multiplies by the number of matched words. Dampen this, so that many common words do not beat one
        // distinctive word.
        const points =
          (score / Math.sqrt(queryTerms.length)) *
          (1 + PHRASE_BONUS * fit) *
          (literal.includes(name) ? LITERAL_BOOST : 1)
        return { name, score: points * (KIND_WEIGHTS[name.split('-')[0] ?? ''] ?? 1) }
      })
      .sort((a, b) => b.score - a.score)
    if (ranked.length === 0)
      return this.findLiteralMatches(query, Infinity).map((name) => ({ name, score: 1 }))
    return ranked.filter(({ score }) => score >= (ranked[0]?.score ?? 0) * MIN_SCORE_RATIO)
  }

  /**
   * Returns the pages with a phrase that equals the query, or contains it if among the first `holding` phrases. A
   * single English word must be equal, since `lock` is inside `clock`.
   */
  private findLiteralMatches(query: string, holding: number): readonly string[] {
    const letters = toAlphanumeric(query)
    if (letters === '') return []
    const isPart = /\w \w|\p{Script=Han}{2}/u.test(query)
    const fits = (phrase: string, i: number): boolean =>
      isPart && i < holding ? phrase.includes(letters) : phrase === letters
    return [...this.letters].filter(([, phrases]) => phrases.some(fits)).map(([name]) => name)
  }

  /**
   * Returns the overlap between a phrase and the query from 0 to 1, measured in both directions and weighted toward
   * rare words.
   */
  private similarity(phrase: readonly string[], queryWords: readonly string[]): number {
    const weigh = (words: readonly string[]): number =>
      words.reduce(
        (sum, word) => sum + Math.log(1 + this.phrases.size / (this.pages.get(word) ?? Infinity)),
        0,
      )
    const shared = weigh(phrase.filter((word) => queryWords.includes(word)))
    return shared === 0 ? 0 : (shared / weigh(phrase)) * (shared / weigh(queryWords))
  }

  private add({ name, title, search, text }: GuidePageInfo): void {
    const lines = text
      .replace(/^---\n[^]*?\n---\n/, '')
      .replaceAll(/```[^]*?```|\{[^}]*\}|\]\([^)]*\)|^# .*|\b[nc]\d\b/gm, '')
      .split('\n')
    const isQuestion = (line: string): boolean => /^- [^[].*[?？]$/.test(line)
    const phrases = [title, ...search].map(toSearchTokens)
    const about = [
      ...times(WEIGHTS.title, toSearchTokens(title)),
      ...times(WEIGHTS.search, phrases.slice(1).flat()),
      ...times(WEIGHTS.questions, lines.filter(isQuestion).flatMap(toSearchTokens)),
    ]
    const prose = lines.flatMap(toSearchTokens)
    for (const word of new Set([...about, ...prose])) this.pages.set(word, (this.pages.get(word) ?? 0) + 1)
    this.phrases.set(
      name,
      phrases.map((phrase) => [...new Set(phrase)]),
    )
    this.letters.set(name, [title, ...search].map(toAlphanumeric))
    this.index.add({ id: name, about: about.join(' '), prose: prose.join(' ') })
  }
}

function times(n: number, words: readonly string[]): readonly string[] {
  return Array.from({ length: n }, () => words).flat()
}
