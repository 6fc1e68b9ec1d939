import { readPasted } from '../diagnose/read-pasted.ts'
import { SAYINGS, sayingIn, sayingsLike, type SayingId } from '../diagnose/sayings.ts'
import type { Guide } from '../story/guide.ts'
import type { TermId } from '../story/terms.ts'
import { StoryIndex } from './story-index.ts'
import { findTerms } from './term-names.ts'
import { wordsOf } from './words.ts'

/** What the search answers; each list has its best first. */
export interface Findings {
  /** What etcd said in the text, or what the text is a part of. */
  readonly sayings: readonly SayingId[]
  readonly terms: readonly TermId[]
  /** Names of pages. */
  readonly stories: readonly string[]
  /** `text`: Inspect can read what was typed. `files`: it speaks of files that Inspect could open. */
  readonly inspect: 'text' | 'files' | null
}

const MOST = { sayings: 2, terms: 2, stories: 8 }
/** Of a longer text only what etcd says in it is read, not all its words. In characters. */
const WORDS_READ = 1000
/** What a terminal prints and nobody says. */
const PRINTED =
  /(etcdserver|wal|walpb|rafthttp|mvcc):|\b(error|panic|fatal|warn\w*|info)"?:|"msg"|\d\d:\d\d:\d\d|rpc error|\betcd[A-Z]|\b(?=[a-f]*\d)[\da-f]{12,}\b/i
/** What people type who have files of a real etcd: all words of one of these. */
const OF_FILES =
  `data dir, member/snap/db, open a file, snap.db, .wal, backup, snapshot save, restore, upgrade, downgrade, corrupt, crc, panic, fatal,
  crash loop, torn write, power outage, disk full, out of space, NOSPACE, log file, alert, endpoint status, 空间满了`
    .split(',')
    .map(wordsOf)

const INDEXES = new WeakMap<Guide, StoryIndex>()

/**
 * Reads what was typed or pasted first as the output of a terminal, as Inspect does, and then as words. `guide` is best the one in
 * `langOf(typed)`; its index is made at the first question.
 */
export function find(typed: string, guide: Guide): Findings {
  const text = typed.trim().slice(0, WORDS_READ)
  const words = wordsOf(text)
  const reading = readPasted(typed)
  const lines = reading.ok ? reading.value.sayings.map(({ id }) => id) : []
  // An error in a line about a member, or in JSON that is cut, is one all the same.
  const said = lines.length > 0 ? lines : [sayingIn(text) ?? []].flat()
  const isTable = reading.ok && reading.value.members.length > 0
  const printed = said.filter((id) => isTable || isPrinted(id, text, words))
  const stories = [
    ...[...guide.cards.values()].filter(({ title }) => title === text).map(({ name }) => name),
    ...printed.flatMap((id) => SAYINGS[id].scene ?? []),
    ...indexOf(guide)
      .rank(isTable ? '' : askedIn(text, printed))
      .map(({ name }) => name),
  ]
  const speaksOfFiles = OF_FILES.some((phrase) => phrase.every((word) => words.includes(word)))
  return {
    sayings: (said.length > 0 ? said : sayingsLike(text)).slice(0, MOST.sayings),
    terms: findTerms(text).slice(0, MOST.terms),
    stories: [...new Set(stories)].slice(0, MOST.stories),
    inspect: reading.ok ? 'text' : speaksOfFiles ? 'files' : null,
  }
}

/** The words of a line that is known to have no story would only lead astray; those of a question around it count. */
function askedIn(text: string, printed: readonly SayingId[]): string {
  if (printed.length === 0 || printed.some((id) => SAYINGS[id].scene !== null)) return text
  return PRINTED.test(text) ? '' : printed.reduce((rest, id) => rest.replace(patternOf(id), ''), text)
}

function patternOf(id: SayingId): RegExp {
  return new RegExp(SAYINGS[id].is, 'i')
}

/** false where a question only happens to use etcd's words: `my lease lives on after the leader changed`. */
function isPrinted(id: SayingId, text: string, words: readonly string[]): boolean {
  const [met] = patternOf(id).exec(text) ?? []
  return met === undefined || PRINTED.test(text) || wordsOf(met).length * 2 >= words.length
}

function indexOf(guide: Guide): StoryIndex {
  const index = INDEXES.get(guide) ?? new StoryIndex(guide)
  INDEXES.set(guide, index)
  return index
}
