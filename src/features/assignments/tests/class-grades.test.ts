import { expect, test } from 'vitest'

import type { GradedSubmission } from '../model/attempts.ts'
import { getGradeOutcome } from '../web/Grading.tsx'

test.each([
  [true, { parts: [true, true] }, 'solvedIt'],
  [false, { parts: [true, false] }, 'partly'],
  [false, { parts: [false, false] }, 'not'],
  [false, null, 'uncounted'],
])('a submission with solved=%s and the closest attempt %j counts as "%s"', (solved, closest, outcome) => {
  const submission = {
    attempt: { run: { ok: true, value: {} } },
    grade: { ok: true, value: { solved, closest } },
  }
  expect(getGradeOutcome(submission as unknown as GradedSubmission)).toBe(outcome)
})
