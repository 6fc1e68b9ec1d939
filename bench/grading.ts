import { gradeAttempt } from '../src/sim/story/grade-run.ts'
import { readAttempt } from '../src/model/story/attempts.ts'
import { classLinks, classTask } from '../tests/random-tasks.ts'
import type { Row } from './engine.ts'

const STUDENTS = 80

/** How long a teacher waits for the grades of a class. The page's worker does the same. */
export function run(): Promise<Row[]> {
  const text = classTask()
  const links = classLinks(text, STUDENTS)
  const began = performance.now()
  for (const { run: own } of links.map(readAttempt)) if (own.ok) gradeAttempt(text, own.value)
  const value = (performance.now() - began) / 1000
  return Promise.resolve([{ name: `${STUDENTS} links of a task of five members, graded`, value, unit: 's' }])
}
