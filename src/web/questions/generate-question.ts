import { Rng } from '../../base/rng.ts'
import { walFirstEntryQuestion, keyVersionQuestion } from './histories.ts'
import { faultToleranceQuestion, entryCommittedQuestion, voteGrantQuestion } from './majorities.ts'
import type { QuizQuestionId } from './question-ids.ts'
import { questionToStoryMarkdown, type QuestionGenerator, type QuizQuestionTexts } from './question-page.ts'

const QUESTIONS: Readonly<Record<QuizQuestionId, QuestionGenerator>> = {
  'question-who-votes': voteGrantQuestion,
  'question-is-it-committed': entryCommittedQuestion,
  'question-how-many-more': faultToleranceQuestion,
  'question-which-version': keyVersionQuestion,
  'question-first-entry': walFirstEntryQuestion,
}

/**
 * Generates a story page with one quiz question, deterministically from `seed`. Its `check` lines verify the answer
 * against the run.
 */
export function generateQuizPage(id: QuizQuestionId, seed: number, texts: QuizQuestionTexts): string {
  return questionToStoryMarkdown(QUESTIONS[id](Rng.fromSeed(seed).fork(id), texts))
}
