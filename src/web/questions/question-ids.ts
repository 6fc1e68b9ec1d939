/**
 * The IDs of the randomly generated quiz questions. A story that lists one under `next` asks it repeatedly at its end.
 */
export const QUIZ_QUESTION_IDS = [
  'question-who-votes',
  'question-is-it-committed',
  'question-how-many-more',
  'question-which-version',
  'question-first-entry',
] as const

export type QuizQuestionId = (typeof QUIZ_QUESTION_IDS)[number]

/** The number of consecutive correct answers that completes a quiz. */
export const REQUIRED_QUIZ_STREAK = 3
