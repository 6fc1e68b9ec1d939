import type { Result } from '../../../base/result.ts'
import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { formatPos } from '../../../model/position.ts'
import {
  gradeClassListEntry,
  formatGradesCsv,
  sanitizeText,
  secondsToSolve,
  describeInvalidSubmission,
  describeGradingNotes,
  holdsNoRun,
  needsReview,
  type GradedSubmission,
} from '../model/attempts.ts'
import {
  CLASS_LIST_LIMITS,
  MAX_CLASS_LIST_BYTES,
  parseClassList,
  type ClassListEntry,
} from '../model/class-list.ts'
import type { SourceLine } from '../model/mail-source.ts'
import { findStoryMarkdown, decodeStoryFromUrl } from '../../../story/guide/guide.ts'
import { loadArchivedExercise } from '../../../story/guide/exercise-archive.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import type { ExerciseGrade, SubmissionGrade, SubmittedRun } from '../../../story/exercise.ts'
import { type ParsedArgs, usageError, type CommandIo } from '../../../node/cli/args.ts'
import { readGuide } from '../../../node/read-guide.ts'
import { readTextFile } from '../../../node/read-text-file.ts'

const BROKEN_MAIL_ERROR =
  'this looks like the source of a mail, but cannot be read as one: give each mail its own --file, or copy the text from your mail program'
const MAX_PRINTED_SKIPPED = 10

interface GradeRow extends Pick<SubmissionGrade, 'solved' | 'actions' | 'differs' | 'replayDiffers'> {
  /** For each condition of the goal, whether the submission had earned it when it came closest to solving it. */
  readonly parts: readonly boolean[]
  /** The student's name: the one that the list gives, or else the one in the link. */
  readonly who: string
  /** The name inside the link if it differs from `who`, or else null. */
  readonly signedAs: string | null
  readonly link: string
  readonly exercise: string | null
  /** The version of the built-in exercise or the class's tables that it was graded against, or else null. */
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
  const texts = [args.positional.join('\n')]
  for (const path of args.flags.get('file') ?? []) {
    const file = readTextFile(path, MAX_CLASS_LIST_BYTES)
    if (!file.ok) return usageError(io, file.error)
    texts.push(file.value)
  }
  const entries: ClassListEntry[] = []
  const skipped: SourceLine[] = []
  for (const text of texts) {
    const list = await parseClassList(text)
    if (!list.ok)
      return usageError(
        io,
        list.error === 'broken-mail'
          ? BROKEN_MAIL_ERROR
          : `a class list has at most ${CLASS_LIST_LIMITS[list.error]} ${list.error}: grade it in parts`,
      )
    for (const entry of list.value.entries) entries.push(entry)
    for (const line of list.value.skipped) skipped.push(line)
  }
  for (const { line, text } of skipped.slice(0, MAX_PRINTED_SKIPPED))
    io.err(`line ${line} has no submission link and was skipped: ${sanitizeText(text)}\n`)
  if (skipped.length > MAX_PRINTED_SKIPPED)
    io.err(`${skipped.length} such lines were skipped in all: --json lists them\n`)
  if (entries.length === 0) return usageError(io, 'grade needs links, or --file with a list of them')
  const graded: GradedSubmission[] = []
  for (const entry of entries) {
    io.progress?.(`${graded.length} of ${entries.length} graded`)
    graded.push(await gradeClassListEntry(entry, gradeRun))
  }
  const solutions = graded.map(toGradeRow)
  const { flags } = args
  if (flags.has('json')) io.out(`${JSON.stringify({ solutions, skipped })}\n`)
  else if (flags.has('csv')) io.out(formatGradesCsv(graded))
  else {
    io.out(graded.map(formatRow).join(''))
    if (graded.length > 1)
      io.err(`${solutions.filter(({ solved }) => solved).length} of ${graded.length} solved\n`)
  }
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
  const { studentName, signedAs, link, task } = attempt
  const note = describeGradingNotes(row) || null
  const result = grade.ok ? grade.value : null
  const { solved = false, at = null, actions = 0, differs = [], replayDiffers = false } = result ?? {}
  return {
    who: signedAs === null ? studentName : studentName.slice(0, -` (${signedAs})`.length),
    signedAs,
    link,
    exercise: task === '' ? null : task,
    solved,
    at: at === null ? null : formatPos(at),
    seconds: result && secondsToSolve(result),
    actions,
    differs,
    parts: result?.closest?.parts ?? [],
    problem: grade.ok ? (needsReview(row) ? note : null) : grade.error,
    version: attempt.version,
    replayDiffers,
    note,
  }
}

function formatRow(row: GradedSubmission): string {
  const {
    attempt: { studentName, link, task },
    grade,
  } = row
  const name = studentName || (link === '' ? '' : `${link.slice(0, 36)}…`)
  const outcome =
    grade.ok && grade.value.differs.length === 0
      ? formatOutcome(grade.value)
      : `${grade.ok ? 'does not count: ' : ''}${describeInvalidSubmission(grade)}`
  const result = [needsReview(row) || holdsNoRun(row) ? '' : outcome, describeGradingNotes(row)]
    .filter(Boolean)
    .join('; ')
  return `${sanitizeText(`${name.padEnd(38)} ${task.padEnd(24)} ${result}`)}\n`
}

function formatOutcome(grade: ExerciseGrade): string {
  const actions = `${grade.actions} ${grade.actions === 1 ? 'action' : 'actions'}`
  if (grade.solved) return `solved after ${secondsToSolve(grade)?.toFixed(1)} s in ${actions}`
  const met = grade.goals.filter((_, index) => grade.closest?.parts[index] === true).map(({ text }) => text)
  return `not solved (${actions})${met.length === 0 ? '' : `; met: ${met.join(', ')}`}`
}
