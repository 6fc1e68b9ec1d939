import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { parseStudentSubmission } from '../model/attempts.ts'
import { sampleSubmissionLinks, sampleAssignmentPage } from '../tests/random-assignments.ts'
import type { BenchResult } from '../../../../bench/engine.ts'

const STUDENTS = 80

/** Measures how long it takes to grade the submissions of a whole class. The page's worker runs the same code. */
export function run(): Promise<BenchResult[]> {
  const text = sampleAssignmentPage()
  const links = sampleSubmissionLinks(text, STUDENTS)
  const began = performance.now()
  for (const { run: submitted } of links.map(parseStudentSubmission))
    if (submitted.ok) gradeExerciseAttempt(text, submitted.value)
  const value = (performance.now() - began) / 1000
  return Promise.resolve([
    { name: `${STUDENTS} submissions for a five-member assignment, graded`, value, unit: 's' },
  ])
}
