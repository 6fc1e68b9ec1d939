import { ok, type Result } from '../../base/result.ts'
import { gradeAttempt } from '../../sim/story/grade-run.ts'
import { printPos } from '../../model/position-text.ts'
import {
  gradeLine,
  gradesCsv,
  printable,
  secondsTaken,
  whyUncounted,
  type AttemptedRun,
  type Graded,
} from '../../model/story/attempts.ts'
import { findPage, linkedText } from '../../model/story/guide.ts'
import type { StorySource } from '../../model/story/source.ts'
import type { Grade } from '../../model/story/story.ts'
import { flagOf, type Args } from './args.ts'
import { badUsage, type Io } from './io.ts'
import { readGuide } from './our-pages.ts'
import { readText } from './recording-source.ts'

interface Row extends Pick<Grade, 'solved' | 'actions' | 'differs'> {
  /** Which conditions of the goal were met together. */
  readonly parts: readonly boolean[]
  /** What stood before the link in its line. */
  readonly who: string
  readonly link: string
  readonly exercise: string | null
  readonly at: string | null
  /** From the task's beginning to `at`. */
  readonly seconds: number | null
  /** Why it could not be judged. */
  readonly problem: string | null
}

/** `etcdscope grade`: says of a whole class's links which of them solve their exercise. */
export async function gradeCommand(args: Args, io: Io): Promise<number> {
  const path = flagOf(args, 'file')
  const file = path === null ? ok('') : readText(path)
  if (!file.ok) return badUsage(io, file.error)
  const lines = [...args.positional, ...file.value.split('\n')].map((line) => line.trim())
  const graded = await Promise.all(
    lines.filter((line) => line !== '').map((line) => gradeLine(line, gradeOf)),
  )
  const solutions = graded.map(rowOf)
  if (solutions.length === 0) return badUsage(io, 'grade needs links, or --file with one a line')
  const { flags } = args
  if (flags.has('json')) io.out(`${JSON.stringify({ solutions })}\n`)
  else if (flags.has('csv')) io.out(gradesCsv(graded))
  else io.out(graded.map(humanRow).join(''))
  return solutions.some(({ problem }) => problem !== null) ? 1 : 0
}

function gradeOf(source: StorySource, run: AttemptedRun | null): Result<Grade> {
  const page = source.kind === 'story' ? linkedText(source) : findPage(readGuide('en'), source)
  return page.ok ? gradeAttempt(page.value.text, run) : page
}

function rowOf({ attempt: { who, link, task }, grade }: Graded): Row {
  const judged = grade.ok ? grade.value : null
  const { solved = false, at = null, actions = 0, differs = [] } = judged ?? {}
  return {
    who,
    link,
    exercise: task === '' ? null : task,
    solved,
    at: at === null ? null : printPos(at),
    seconds: judged && secondsTaken(judged),
    actions,
    differs,
    parts: judged?.closest?.parts ?? [],
    problem: grade.ok ? null : grade.error,
  }
}

function humanRow({ attempt: { who, link, task }, grade }: Graded): string {
  const name = who === '' ? `${link.slice(0, 36)}…` : who
  const said =
    grade.ok && grade.value.differs.length === 0
      ? outcomeOf(grade.value)
      : `${grade.ok ? 'does not count: ' : ''}${whyUncounted(grade)}`
  return `${printable(`${name.padEnd(38)} ${task.padEnd(24)} ${said}`)}\n`
}

function outcomeOf(grade: Grade): string {
  const actions = `${grade.actions} ${grade.actions === 1 ? 'action' : 'actions'}`
  if (grade.solved) return `solved after ${secondsTaken(grade)?.toFixed(1)} s in ${actions}`
  const met = grade.goals.filter((_, place) => grade.closest?.parts[place] === true).map(({ text }) => text)
  return `not solved (${actions})${met.length === 0 ? '' : `; met: ${met.join(', ')}`}`
}
