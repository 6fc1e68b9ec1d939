/** Questions that another run answers otherwise. A story that names one under `next` asks it again and again at its end. */
export const QUESTION_IDS = [
  'question-who-votes',
  'question-is-it-committed',
  'question-how-many-more',
  'question-which-version',
  'question-first-entry',
] as const

export type QuestionId = (typeof QUESTION_IDS)[number]

/** So many right answers in a row are enough. */
export const ENOUGH = 3
