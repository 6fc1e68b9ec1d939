/** The English words of a row of grades. The terminal, the CSV and the JSON use them, and the page translates them. */

/** The reasons for which a teacher has to decide. `findReviewReasons` finds them. */
const REVIEW_TEXTS = {
  'cut-off': () => 'the link is cut off or damaged',
  'no-run': () => 'the link holds no run: it is the assignment itself, or was cut off',
  unreadable: (p: Detail) => p.detail,
  'two-labels': () => 'the list has this link under several labels',
  unlabeled: () => 'the link has no name, and the list has it both with and without a label',
  'two-names': (p: Detail) => `the link was handed in under another name, ${p.detail}`,
  'same-run': () => 'another student has the same run',
  timer: () => 'the run reaches the goal after an election that a timer started, and not the student',
  'replay-differs': () => 'the replay does not reach the goal',
}

interface Detail {
  readonly detail: string
}

export type ReviewReason = keyof typeof REVIEW_TEXTS

export const GRADE_TEXTS = {
  ...REVIEW_TEXTS,
  review: (p: { why: string }) => `needs review: ${p.why}`,
  noLink: (p: { n: number }) => `line ${p.n} has no submission link`,
  invalid: (p: { why: string }) => `does not count: ${p.why}`,
  'broke-start': 'it does not start from the assignment’s setup',
  'broke-after': 'the scripted events are missing',
  settingDiffers: (p: { key: string }) => `${p.key} differs from the assignment’s`,
  reachesGoal: (p: { s: string; n: number }) =>
    `the run reaches the goal after ${p.s} s in ${p.n} ${p.n === 1 ? 'action' : 'actions'}`,
  replayDiffers: 'the replay differs from what the link recorded, as it can after an update of etcdscope',
  sameRun: (p: { who: string }) => `same run as ${p.who}`,
  earlierVersion: (p: { version: number }) =>
    `graded against version ${p.version} of the exercise, which has since changed or been removed`,
  label: (p: { label: string }) => `listed as “${p.label}”`,
  line: (p: { n: number }) => `line ${p.n}`,
}

export type GradeTexts = typeof GRADE_TEXTS
