import type { Lang } from '../../../base/lang.ts'
import { Rng } from '../../../base/rng.ts'
import { firstEntry, whichVersion } from './histories.ts'
import { howManyMore, isItCommitted, whoVotes } from './majorities.ts'
import type { QuestionId } from './names.ts'
import { pageOf, type DrawQuestion } from './question-page.ts'

const QUESTIONS: Readonly<Record<QuestionId, DrawQuestion>> = {
  'question-who-votes': whoVotes,
  'question-is-it-committed': isItCommitted,
  'question-how-many-more': howManyMore,
  'question-which-version': whichVersion,
  'question-first-entry': firstEntry,
}

/** A story's page with one question, drawn by lot: the same seed writes the same page. Its `check` lines hold the right answer against the run. */
export function writeQuestion(id: QuestionId, seed: number, lang: Lang): string {
  return pageOf(QUESTIONS[id](Rng.fromSeed(seed).fork(id)), lang)
}
