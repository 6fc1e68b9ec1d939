import type { Guide } from '../../model/story/guide.ts'
import { listSearchDocuments, type SearchableTexts, type SearchHit } from './documents.ts'
import { ETCD_MESSAGES } from './etcd-messages.ts'
import { matchMessages, matchPartialMessage, type MessageMatch, stripMessages } from './match-messages.ts'
import { SearchIndex } from './search-index.ts'
import { findGlossaryTerms } from './term-names.ts'
import { toSearchTokens } from './tokenize.ts'

/** The results of a guide search. */
export interface SearchResults {
  /** The etcd messages that the query contains, or that it is a part of. */
  readonly messages: readonly MessageMatch[]
  /** Best first. Empty if nothing answers the query, or if it is a log of several lines. */
  readonly hits: readonly SearchHit[]
  /** Whether the query looks like a program's output rather than a question. */
  readonly isOutput: boolean
  /** Whether the query suggests that the user has a data directory or a backup. */
  readonly mentionsFiles: boolean
}

const MAX_NAMED_TERMS = 2
const MAX_HITS = 5
/** The number of characters used for full-text search. The rest of a longer query is only scanned for messages. */
const MAX_QUERY_LENGTH = 1000
/** Matches text that looks like terminal output rather than a typed question. */
const TERMINAL_OUTPUT =
  /(etcdserver|wal|walpb|rafthttp|mvcc):|\b(error|panic|fatal|warn\w*|info)"?:|"msg"|\d\d:\d\d:\d\d|rpc error|\betcd[A-Z]|\b(?=[a-f]*\d)[\da-f]{12,}\b/i
/** Phrases that suggest the user has files from a real etcd. All words of a phrase must match. */
const FILE_PHRASES =
  `data dir, member/snap/db, open a file, snap.db, .wal, backup, snapshot save, restore, upgrade, downgrade, corrupt, crc, panic, fatal,
  crash loop, torn write, power outage, disk full, out of space, NOSPACE, 空间满了`
    .split(',')
    .map(toSearchTokens)

const INDEXES = new WeakMap<Guide, SearchIndex>()

/**
 * Searches the guide, treating the query first as terminal output and then as keywords. `guide`
 * and `texts` should be in the language `detectLang(query)`; their index is built on first use.
 */
export function searchGuide(query: string, guide: Guide, texts: SearchableTexts): SearchResults {
  const text = query.trim().slice(0, MAX_QUERY_LENGTH)
  const lines = query.trim().split(/[\n\r]+/)
  const messages = matchMessages(lines)
  const words = toSearchTokens(text)
  const otherWords = toSearchTokens(stripMessages(text))
  // A question can contain a message by chance: `my lease lives on after the leader changed`.
  const isOutput =
    TERMINAL_OUTPUT.test(text) || (messages.length > 0 && otherWords.length * 2 <= words.length)
  // Ranking stories for a whole log would suggest a cause.
  if (isOutput && lines.length > 1) return { messages, hits: [], isOutput, mentionsFiles: false }
  const printed = isOutput ? messages : []
  const terms = findGlossaryTerms(text)
  const pinned = [
    ...[...guide.cards.values()].filter(({ title }) => title === text).map(({ name }) => name),
    ...printed.flatMap(({ id }) => ETCD_MESSAGES[id].story ?? []),
  ]
  const ranked = indexOf(guide, texts).rank(fullTextQuery(text, printed))
  // Stories explain the most, so each other kind gets one place. A term that the query names takes that place.
  const hasPlace = (hit: SearchHit): boolean =>
    hit.kind === 'story' ||
    (hit === ranked.find(({ kind }) => kind === hit.kind) && (hit.kind !== 'term' || terms.length === 0))
  const hits: readonly SearchHit[] = [
    ...terms.slice(0, MAX_NAMED_TERMS).map((id) => ({ kind: 'term', id }) as const),
    ...pinned.map((id) => ({ kind: 'story', id }) as const),
    ...ranked.filter(hasPlace),
  ]
  const mentionsFiles = FILE_PHRASES.some((phrase) => phrase.every((word) => words.includes(word)))
  return {
    messages: messages.length > 0 ? messages : matchPartialMessage(text),
    hits: [...new Map(hits.map((hit) => [`${hit.kind} ${hit.id}`, hit])).values()].slice(0, MAX_HITS),
    isOutput,
    mentionsFiles,
  }
}

/**
 * Returns the text to use for full-text search. Messages that have no story are removed, since their words would
 * only mislead.
 */
function fullTextQuery(text: string, printed: readonly MessageMatch[]): string {
  if (printed.length === 0 || printed.some(({ id }) => ETCD_MESSAGES[id].story !== null)) return text
  return TERMINAL_OUTPUT.test(text) ? '' : stripMessages(text)
}

function indexOf(guide: Guide, texts: SearchableTexts): SearchIndex {
  const index = INDEXES.get(guide) ?? new SearchIndex(listSearchDocuments(guide, texts))
  INDEXES.set(guide, index)
  return index
}
