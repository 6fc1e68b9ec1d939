import MiniSearch from 'minisearch'

import type { PageCard, Guide } from '../story/guide.ts'
import { sourceOf } from '../story/source.ts'
import { isOfEtcd, lettersOf, wordsOf } from './words.ts'

/** A page, and how well it fits: a number that only compares with others of the same question. */
export interface Ranked {
  readonly name: string
  readonly score: number
}

/** How often a word counts, by where it stands. `asked`: the questions that a story puts and answers on its way. */
const WEIGHTS = { title: 4, search: 2, asked: 1 }
/** What the rest of a page counts beside these. */
const PROSE = 0.3
/** What a word counts that is not of the subject. */
const OTHER_WORD = 0.6
/** Of two that fit alike, a short answer comes before a lesson, a broken rule, a bug or a task. By what their names begin with. */
const KINDS: Readonly<Record<string, number>> = { lesson: 0.7, rule: 0.85, bug: 0.7, exercise: 0.55 }
/** What a title or a phrase of `search:` adds that is just what was typed. */
const PHRASE = 1
/** What a page counts that has just the letters typed in its title or as a phrase of `search:`, everyday words and all. */
const LITERAL = 2
/** A page that has less than this share of the best score is not worth a line. */
const WORTH = 0.4
/** A page has to know this share of what was typed, or two words of the subject. */
const KNOWN = 0.3

/** The full text of a guide's pages. Nights on call are left out: to find one by its cause would give it away. */
export class StoryIndex {
  private readonly index = new MiniSearch<{ id: string; about: string; prose: string }>({
    fields: ['about', 'prose'],
    tokenize: (words) => words.split(' '),
    processTerm: (word) => word,
    searchOptions: { bm25: { k: 3, b: 0.3, d: 0 }, boost: { prose: PROSE } },
  })
  /** By page: its title and what people type for it, each as its words. */
  private readonly phrases = new Map<string, readonly (readonly string[])[]>()
  /** By page: the same as their letters, the title first. */
  private readonly letters = new Map<string, readonly string[]>()
  /** By word: on how many pages it is. */
  private readonly pages = new Map<string, number>()

  constructor({ cards }: Guide) {
    for (const card of cards.values()) if (sourceOf(card.name).kind !== 'drill') this.add(card)
  }

  /** Best first. A word that no page has may be misspelt, or not typed to its end. */
  rank(typed: string): readonly Ranked[] {
    const words = wordsOf(typed)
    const literal = this.literally(typed, 1)
    // Every page is about Raft, though few say so.
    const asked = [...new Set(words)].filter((word) => word !== 'raft' || words.length === 1)
    const isNew = (word: string): boolean => /^[a-z]+$/.test(word) && !this.pages.has(word)
    const found = this.index.search(asked.join(' '), {
      boostTerm: (word) => (isOfEtcd(word) ? 1 : OTHER_WORD),
      prefix: (word) => isNew(word) && word === words.at(-1),
      fuzzy: (word) => isNew(word) && word.length > 5 && 1,
    })
    const ranked = found
      .filter(
        ({ queryTerms }) =>
          queryTerms.length >= asked.length * KNOWN || queryTerms.filter(isOfEtcd).length > 1,
      )
      .map(({ id, score, queryTerms }) => {
        const name = String(id)
        const fit = Math.max(0, ...(this.phrases.get(name) ?? []).map((one) => this.alike(one, asked)))
        // The library multiplies by the number of words met, which unchecked lets many plain words beat a telling one.
        const points =
          (score / Math.sqrt(queryTerms.length)) * (1 + PHRASE * fit) * (literal.includes(name) ? LITERAL : 1)
        return { name, score: points * (KINDS[name.split('-')[0] ?? ''] ?? 1) }
      })
      .sort((a, b) => b.score - a.score)
    if (ranked.length === 0) return this.literally(typed, Infinity).map((name) => ({ name, score: 1 }))
    return ranked.filter(({ score }) => score >= (ranked[0]?.score ?? 0) * WORTH)
  }

  /** Pages with a phrase that is what was typed, or holds it among the first `holding`. Not one English word: `lock` stands in `clock`. */
  private literally(typed: string, holding: number): readonly string[] {
    const asked = lettersOf(typed)
    if (asked === '') return []
    const isPart = /\w \w|\p{Script=Han}{2}/u.test(typed)
    const fits = (phrase: string, i: number): boolean =>
      isPart && i < holding ? phrase.includes(asked) : phrase === asked
    return [...this.letters].filter(([, phrases]) => phrases.some(fits)).map(([name]) => name)
  }

  /** From 0 to 1: how much of a phrase was typed, and how much of what was typed is the phrase. Rare words count most. */
  private alike(phrase: readonly string[], asked: readonly string[]): number {
    const weigh = (words: readonly string[]): number =>
      words.reduce(
        (sum, word) => sum + Math.log(1 + this.phrases.size / (this.pages.get(word) ?? Infinity)),
        0,
      )
    const shared = weigh(phrase.filter((word) => asked.includes(word)))
    return shared === 0 ? 0 : (shared / weigh(phrase)) * (shared / weigh(asked))
  }

  private add({ name, title, search, text }: PageCard): void {
    const lines = text
      .replace(/^---\n[^]*?\n---\n/, '')
      .replaceAll(/```[^]*?```|\{[^}]*\}|\]\([^)]*\)|^# .*|\b[nc]\d\b/gm, '')
      .split('\n')
    const isAsked = (line: string): boolean => /^- [^[].*[?？]$/.test(line)
    const phrases = [title, ...search].map(wordsOf)
    const about = [
      ...times(WEIGHTS.title, wordsOf(title)),
      ...times(WEIGHTS.search, phrases.slice(1).flat()),
      ...times(WEIGHTS.asked, lines.filter(isAsked).flatMap(wordsOf)),
    ]
    const prose = lines.flatMap(wordsOf)
    for (const word of new Set([...about, ...prose])) this.pages.set(word, (this.pages.get(word) ?? 0) + 1)
    this.phrases.set(
      name,
      phrases.map((phrase) => [...new Set(phrase)]),
    )
    this.letters.set(name, [title, ...search].map(lettersOf))
    this.index.add({ id: name, about: about.join(' '), prose: prose.join(' ') })
  }
}

function times(n: number, words: readonly string[]): readonly string[] {
  return Array.from({ length: n }, () => words).flat()
}
