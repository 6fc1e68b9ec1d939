import MiniSearch from 'minisearch'

import type { SearchDocument, SearchHit } from './documents.ts'
import { findScope, type QueryScope } from './scope.ts'
import { classifyToken, toAlphanumeric, toSearchTokens, type TokenClass } from './tokenize.ts'

/** How many times a word counts, by where it appears. */
const FIELD_REPEATS = { title: 4, keywords: 2, highlights: 1 }
/** The weight of body text, relative to the fields above. */
const PROSE_WEIGHT = 0.3
/** The weight of a query word in the ranking. Words other than etcd's may be rare in the guide merely by chance. */
const RANKING_WEIGHTS: Readonly<Record<TokenClass, number>> = {
  etcd: 1,
  other: 0.7,
  bigram: 0.5,
  everyday: 0.35,
}
/** The weight of a query word in its coverage. An unmatched technical word suggests that the subject is another. */
const COVERAGE_WEIGHTS: Readonly<Record<TokenClass, number>> = {
  etcd: 1,
  other: 1,
  bigram: 0.45,
  everyday: 0.15,
}
/** The share of a word's weight that is covered if it appears only in the body text. */
const PROSE_COVERAGE = 0.6
/**
 * The coverage that some document must reach for a query to have any results, by what the query names outside the
 * guide. Coverage exceeds 1 only if the query contains a whole title or keyword phrase.
 */
const MIN_COVERAGE: Readonly<Record<QueryScope['names'], number>> = {
  nothing: 0.39,
  environment: 0.5,
  task: 1.1,
  system: Infinity,
}
/**
 * Words that appear in no document are the best sign of another subject, so their weight is multiplied, and most for a
 * technical term from the synonym table. The others are capped, because a question that has an answer also names
 * products and circumstances.
 */
const ABSENT = { termFactor: 4, otherFactor: 1.7, maxOtherWeight: 13 }
/** Caps the weight to be covered at that of about ten rare words, since no page covers a whole forum post. */
const MAX_QUERY_WEIGHT = 35
/**
 * A sentence of common words, such as `does etcd compress values`, can be covered by chance. It has no results unless
 * some document reaches this score, fits this closely, or has a whole phrase in it. A few keywords, or only etcd's
 * terms, are exempt unless the query also names something outside the guide.
 */
const CHANCE = { minWords: 4, score: 32, fit: 0.65 }
/** Results below this fraction of the best score, or of the lowest `MIN_COVERAGE`, are dropped. */
const MIN_RATIO = { score: 0.4, coverage: 0.7 }
/** Score multipliers by kind of result or page name prefix, so that a short scene wins a tie. */
const KIND_WEIGHTS: Readonly<Record<string, number>> = {
  lesson: 0.7,
  rule: 0.85,
  faq: 0.85,
  bug: 0.7,
  exercise: 0.55,
  term: 0.6,
  why: 0.9,
  view: 0.9,
}
/** The bonus for a title or keyword phrase that closely matches the query. */
const PHRASE_BONUS = 2
/** The bonus for a document that has the query's words side by side, as in `remove the leader`. */
const PAIR_BONUS = 0.7
/** The multiplier for a document whose title or keyword matches the query literally, including stop words. */
const LITERAL_BOOST = 2
const [KUBERNETES_TOKEN = ''] = toSearchTokens('Kubernetes')

interface IndexedDocument {
  readonly hit: SearchHit
  /** The distinct tokens of the title and of each keyword phrase. */
  readonly phrases: readonly (readonly string[])[]
  /** The title and the keyword phrases, reduced to letters and digits. */
  readonly letters: readonly string[]
  /** The pairs of adjacent tokens in the phrases and the body text. */
  readonly pairs: ReadonlySet<string>
}

/**
 * A full-text index. BM25 orders the results, and coverage decides whether there are any: the share of the query's
 * words that a document contains, weighted by inverse document frequency (IDF). A word that appears nowhere has the
 * highest IDF, so a question about another subject has low coverage even if it mentions members or leaders.
 */
export class SearchIndex {
  private readonly index = new MiniSearch<{ id: number; about: string; prose: string }>({
    fields: ['about', 'prose'],
    tokenize: (words) => words.split(' '),
    processTerm: (word) => word,
    searchOptions: { bm25: { k: 2, b: 0.45, d: 0 }, boost: { prose: PROSE_WEIGHT } },
  })
  private readonly documents: IndexedDocument[] = []
  /** For each word, the number of documents that contain it. */
  private readonly frequencies = new Map<string, number>()

  constructor(documents: readonly SearchDocument[]) {
    for (const document of documents) this.add(document)
  }

  /** Returns the results that answer a query, best first. */
  rank(query: string): readonly SearchHit[] {
    return [...new Set([...this.findKubernetesStories(query), ...this.rankInScope(query)])]
  }

  /**
   * Returns the stories with a phrase that names Kubernetes and closely fits the query. The ranking misses them, because
   * it drops that name, which most questions mention only in passing.
   */
  private findKubernetesStories(query: string): readonly SearchHit[] {
    const words = [...new Set(toSearchTokens(query.replaceAll(/k8s/gi, ' Kubernetes ')))]
    const fits = (phrase: readonly string[]): boolean =>
      phrase.includes(KUBERNETES_TOKEN) && this.similarity(phrase, words) >= CHANCE.fit
    return this.documents.filter(({ phrases }) => phrases.some(fits)).map(({ hit }) => hit)
  }

  private rankInScope(query: string): readonly SearchHit[] {
    const scope = findScope(query)
    const tokens = toSearchTokens(scope.text)
    // Ignore "raft" in longer queries: every page is about Raft, though few say so.
    const words = [...new Set(tokens)]
      .filter((word) => word !== 'raft' || tokens.length === 1)
      .map((word) => this.correct(word, word === tokens.at(-1) && tokens.length <= 2))
    const literal = this.findLiteralMatches(query, 1)
    const queryPairs = adjacentPairs(tokens)
    const total = this.weighQuery(words)
    const found = this.index
      .search(words.join(' '), { boostTerm: (word) => RANKING_WEIGHTS[classifyToken(word)] })
      .flatMap(({ id, score, terms, match }) => {
        const document = this.documents[Number(id)]
        if (document === undefined) return []
        const { hit, phrases, pairs } = document
        const inAbout = terms.filter((word) => match[word]?.includes('about'))
        const inPhrases = phrases.filter(
          (phrase) => phrase.length > 1 && phrase.every((word) => terms.includes(word)),
        )
        // A word counts partly in the body text, fully in the other fields, and twice as part of a whole phrase.
        const covered =
          PROSE_COVERAGE * this.weigh(terms) +
          (1 - PROSE_COVERAGE) * this.weigh(inAbout) +
          this.weigh([...new Set(inPhrases.flat())])
        const fit = Math.max(0, ...phrases.map((phrase) => this.similarity(phrase, words)))
        const paired = queryPairs.filter((pair) => pairs.has(pair)).flatMap((pair) => pair.split(' '))
        const boost =
          (1 + PHRASE_BONUS * fit) *
          (1 + (PAIR_BONUS * this.weigh([...new Set(paired)])) / total) *
          (literal.includes(document) ? LITERAL_BOOST : 1) *
          (KIND_WEIGHTS[hit.kind === 'story' ? (hit.id.split('-')[0] ?? '') : hit.kind] ?? 1)
        return [
          { hit, coverage: covered / total, score: score * boost, fit, hasPhrase: inPhrases.length > 0 },
        ]
      })
      .sort((a, b) => b.score - a.score)
    const isCovered = found.some(({ coverage }) => coverage >= MIN_COVERAGE[scope.names])
    const isVague =
      query.split(' ').length >= CHANCE.minWords && words.some((word) => classifyToken(word) !== 'etcd')
    const isChance =
      (isVague || scope.names !== 'nothing') &&
      found.every(({ score, fit, hasPhrase }) => score < CHANCE.score && fit < CHANCE.fit && !hasPhrase)
    if (!isCovered || isChance) return this.findLiteralMatches(query, Infinity).map(({ hit }) => hit)
    const relevant = found.filter(({ coverage }) => coverage >= MIN_COVERAGE.nothing * MIN_RATIO.coverage)
    // The bar is lower below a glossary entry or view, since a short document can outscore every story on its subject.
    const minScore =
      MIN_RATIO.score *
      Math.max(...relevant.map(({ hit, score }) => (hit.kind === 'story' ? score : score / 2)))
    return relevant.filter(({ score }) => score >= minScore).map(({ hit }) => hit)
  }

  /**
   * Replaces an unknown word with an indexed one that is one typo away, or that completes it if `isUnfinished`. An
   * unknown patch release becomes its minor release.
   */
  private correct(word: string, isUnfinished: boolean): string {
    if (this.frequencies.has(word)) return word
    if (classifyToken(word) !== 'other') return word.replace(/^(\d+\.\d+)\.\d+$/, '$1')
    const [best] = this.index.search(word, {
      fields: ['about'],
      prefix: isUnfinished,
      fuzzy: word.length > 5 && 1,
    })
    return best?.terms[0] ?? word
  }

  /**
   * Returns the documents with a phrase that equals the query, or contains it if among the first `holding` phrases. A
   * single English word must be equal, since `lock` is inside `clock`.
   */
  private findLiteralMatches(query: string, holding: number): readonly IndexedDocument[] {
    const letters = toAlphanumeric(query)
    if (letters === '') return []
    const isPart = /\w \w|\p{Script=Han}{2}/u.test(query)
    const fits = (phrase: string, i: number): boolean =>
      isPart && i < holding ? phrase.includes(letters) : phrase === letters
    return this.documents.filter((document) => document.letters.some(fits))
  }

  /** Returns the weighted overlap between a phrase and the query from 0 to 1, measured in both directions. */
  private similarity(phrase: readonly string[], words: readonly string[]): number {
    const shared = this.weigh(phrase.filter((word) => words.includes(word)))
    return shared === 0 ? 0 : (shared / this.weigh(phrase)) * (shared / this.weigh(words))
  }

  /** Returns the weight that a document must match for full coverage. */
  private weighQuery(words: readonly string[]): number {
    const absent = words.filter((word) => !this.frequencies.has(word))
    const terms = this.weigh(absent.filter((word) => classifyToken(word) === 'etcd'))
    const others = this.weigh(absent) - terms
    const present = this.weigh(words) - terms - others
    const penalty = terms * ABSENT.termFactor + Math.min(others * ABSENT.otherFactor, ABSENT.maxOtherWeight)
    return Math.min(present + penalty, MAX_QUERY_WEIGHT)
  }

  /** Sums the IDF of words, each scaled by its class. */
  private weigh(words: readonly string[]): number {
    const idf = (word: string): number =>
      Math.log(1 + this.documents.length / (this.frequencies.get(word) ?? 1))
    return words.reduce((sum, word) => sum + idf(word) * COVERAGE_WEIGHTS[classifyToken(word)], 0)
  }

  private add({ hit, title, keywords, highlights, prose }: SearchDocument): void {
    const phrases = [title, ...keywords].map(toSearchTokens)
    const about = [
      ...times(FIELD_REPEATS.title, toSearchTokens(title)),
      ...times(FIELD_REPEATS.keywords, phrases.slice(1).flat()),
      ...times(FIELD_REPEATS.highlights, highlights.flatMap(toSearchTokens)),
    ]
    const paragraphs = prose.map(toSearchTokens)
    const body = paragraphs.flat()
    for (const word of new Set([...about, ...body]))
      this.frequencies.set(word, (this.frequencies.get(word) ?? 0) + 1)
    this.index.add({ id: this.documents.length, about: about.join(' '), prose: body.join(' ') })
    this.documents.push({
      hit,
      phrases: phrases.map((phrase) => [...new Set(phrase)]),
      letters: [title, ...keywords].map(toAlphanumeric),
      pairs: new Set([...phrases, ...paragraphs].flatMap(adjacentPairs)),
    })
  }
}

function times(n: number, words: readonly string[]): readonly string[] {
  return Array.from({ length: n }, () => words).flat()
}

/** Returns each two neighboring words in alphabetical order, so that `lease expiry` matches `expired lease`. */
function adjacentPairs(words: readonly string[]): readonly string[] {
  return words.slice(1).map((word, i) => [words[i], word].sort().join(' '))
}
