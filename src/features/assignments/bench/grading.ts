import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { parseStudentSubmission } from '../model/attempts.ts'
import { parseEntry, sampleSubmissionLinks, SAMPLE_ASSIGNMENT } from '../tests/sample-assignment.ts'
import type { BenchResult } from '../../../../bench/engine.ts'

const STUDENTS = 80

/** Measures how long it takes to grade the submissions of a whole class. The page's worker runs the same code. */
export async function run(): Promise<BenchResult[]> {
  const links = sampleSubmissionLinks(STUDENTS)
  const began = performance.now()
  for (const { run: submitted } of (await Promise.all(links.map(parseEntry))).map(parseStudentSubmission))
    if (submitted.ok) gradeExerciseAttempt(SAMPLE_ASSIGNMENT, submitted.value)
  const value = (performance.now() - began) / 1000
  return [{ name: `${STUDENTS} submissions for a five-member assignment, graded`, value, unit: 's' }]
}
