import { Rng } from '../../../base/rng.ts'
import { walFirstEntryQuestion, keyVersionQuestion } from './histories.ts'
import { faultToleranceQuestion, isCommittedQuestion, voteGrantQuestion } from './majorities.ts'
import type { QuestionId } from './question-ids.ts'
import { questionToPage, type QuestionGenerator, type QuestionTexts } from './question-page.ts'

const QUESTIONS: Readonly<Record<QuestionId, QuestionGenerator>> = {
  'question-who-votes': voteGrantQuestion,
  'question-is-it-committed': isCommittedQuestion,
  'question-how-many-more': faultToleranceQuestion,
  'question-which-version': keyVersionQuestion,
  'question-first-entry': walFirstEntryQuestion,
}

/**
 * Generates a story page with one quiz question, deterministically from `seed`. Its `check` lines verify the answer
 * against the run.
 */
export function generateQuestionPage(id: QuestionId, seed: number, texts: QuestionTexts): string {
  return questionToPage(QUESTIONS[id](Rng.fromSeed(seed).fork(id), texts))
}
