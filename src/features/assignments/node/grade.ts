import { ok, type Result } from '../../../base/result.ts'
import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { formatPos } from '../../../model/position.ts'
import {
  gradeSubmissionLine,
  formatGradesCsv,
  sanitizeText,
  secondsToSolve,
  describeInvalidSubmission,
  describeGradingNotes,
  getGradedVersion,
  needsReview,
  type GradedSubmission,
} from '../model/attempts.ts'
import { findStoryMarkdown, decodeStoryFromUrl } from '../../../story/guide/guide.ts'
import { loadArchivedExercise } from '../../../story/guide/exercise-archive.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import type { ExerciseGrade, SubmissionGrade, SubmittedRun } from '../../../story/exercise.ts'
import { getFlag, type ParsedArgs, usageError, type CommandIo } from '../../../node/cli/args.ts'
import { readGuide } from '../../../node/read-guide.ts'
import { readTextFile } from '../../../node/read-text-file.ts'

interface GradeRow extends Pick<SubmissionGrade, 'solved' | 'actions' | 'differs' | 'replayDiffers'> {
  /** For each condition of the goal, whether the submission had earned it when it came closest to solving it. */
  readonly parts: readonly boolean[]
  /** The student's name: the text before the link on its line. */
  readonly who: string
  readonly link: string
  readonly exercise: string | null
  /** The version of the built-in exercise that it was graded against, or null for an assignment. */
  readonly version: number | null
  readonly at: string | null
  /** Simulated seconds from the start of the assignment to `at`, or null if it was not solved. */
  readonly seconds: number | null
  /** Why the submission could not be graded or needs review, or null if its grade is final. */
  readonly problem: string | null
  /** What the teacher should know about how it was graded, or null. */
  readonly note: string | null
}

/**
 * Runs `etcdscope grade`: reports which of the submitted links solve their exercise. Exits with 1 if any cannot be
 * graded or needs review.
 */
export async function gradeCommand(args: ParsedArgs, io: CommandIo): Promise<number> {
  const path = getFlag(args, 'file')
  const file = path === null ? ok('') : readTextFile(path)
  if (!file.ok) return usageError(io, file.error)
  const lines = [...args.positional, ...file.value.split('\n')].map((line) => line.trim())
  const graded = await Promise.all(
    lines.filter((line) => line !== '').map((line) => gradeSubmissionLine(line, gradeRun)),
  )
  const solutions = graded.map(toGradeRow)
  if (solutions.length === 0) return usageError(io, 'grade needs links, or --file with one link per line')
  const { flags } = args
  if (flags.has('json')) io.out(`${JSON.stringify({ solutions })}\n`)
  else if (flags.has('csv')) io.out(formatGradesCsv(graded))
  else io.out(graded.map(formatRow).join(''))
  return solutions.some(({ problem }) => problem !== null) ? 1 : 0
}

async function gradeRun(source: StoryUrlRef, run: SubmittedRun | null): Promise<Result<SubmissionGrade>> {
  const page =
    source.version !== undefined
      ? await loadArchivedExercise(source, 'en')
      : source.kind === 'story'
        ? decodeStoryFromUrl(source)
        : findStoryMarkdown(readGuide('en'), source)
  return page.ok ? gradeExerciseAttempt(page.value.text, run) : page
}

function toGradeRow(row: GradedSubmission): GradeRow {
  const { attempt, grade } = row
  const { studentName, link, task } = attempt
  const note = describeGradingNotes(row) || null
  const result = grade.ok ? grade.value : null
  const { solved = false, at = null, actions = 0, differs = [], replayDiffers = false } = result ?? {}
  return {
    who: studentName,
    link,
    exercise: task === '' ? null : task,
    solved,
    at: at === null ? null : formatPos(at),
    seconds: result && secondsToSolve(result),
    actions,
    differs,
    parts: result?.closest?.parts ?? [],
    problem: grade.ok ? (needsReview(row) ? note : null) : grade.error,
    version: getGradedVersion(attempt),
    replayDiffers,
    note,
  }
}

function formatRow(row: GradedSubmission): string {
  const {
    attempt: { studentName, link, task },
    grade,
  } = row
  const name = studentName === '' ? `${link.slice(0, 36)}…` : studentName
  const outcome =
    grade.ok && grade.value.differs.length === 0
      ? formatOutcome(grade.value)
      : `${grade.ok ? 'does not count: ' : ''}${describeInvalidSubmission(grade)}`
  const result = [needsReview(row) ? '' : outcome, describeGradingNotes(row)].filter(Boolean).join('; ')
  return `${sanitizeText(`${name.padEnd(38)} ${task.padEnd(24)} ${result}`)}\n`
}

function formatOutcome(grade: ExerciseGrade): string {
  const actions = `${grade.actions} ${grade.actions === 1 ? 'action' : 'actions'}`
  if (grade.solved) return `solved after ${secondsToSolve(grade)?.toFixed(1)} s in ${actions}`
  const met = grade.goals.filter((_, index) => grade.closest?.parts[index] === true).map(({ text }) => text)
  return `not solved (${actions})${met.length === 0 ? '' : `; met: ${met.join(', ')}`}`
}
