import type { Result } from '../../../base/result.ts'
import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { gradeClassListEntry, sanitizeText, type GradedSubmission } from '../model/attempts.ts'
import { CLASS_LIST_LIMITS, MAX_CLASS_LIST_BYTES, parseClassList } from '../model/class-list.ts'
import { formatGradeLine, formatGradesCsv, toGradeJson } from '../model/grade-formats.ts'
import { buildGradeRows, type GradeStatus } from '../model/grade-rows.ts'
import { findStoryMarkdown, decodeStoryFromUrl } from '../../../story/guide/guide.ts'
import { loadArchivedExercise } from '../../../story/guide/exercise-archive.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import type { SubmissionGrade, SubmittedRun } from '../../../story/exercise.ts'
import { type ParsedArgs, usageError, type CommandIo } from '../../../node/cli/args.ts'
import { readGuide } from '../../../node/read-guide.ts'
import { readTextFile } from '../../../node/read-text-file.ts'

const BROKEN_MAIL_ERROR =
  'this looks like the source of a mail, but cannot be read as one: give each mail its own --file, or copy the text from your mail program'
const MAX_PRINTED_SKIPPED = 10

/**
 * Runs `etcdscope grade`: reports which of the submitted links solve their exercise. Exits with 1 if any needs
 * review, or a student has no link.
 */
export async function gradeCommand(args: ParsedArgs, io: CommandIo): Promise<number> {
  const texts = [args.positional.join('\n')]
  for (const path of args.flags.get('file') ?? []) {
    const file = readTextFile(path, MAX_CLASS_LIST_BYTES)
    if (!file.ok) return usageError(io, file.error)
    texts.push(file.value)
  }
  const list = await parseClassList(...texts)
  if (!list.ok)
    return usageError(
      io,
      list.error === 'broken-mail'
        ? BROKEN_MAIL_ERROR
        : `a class list has at most ${CLASS_LIST_LIMITS[list.error]} ${list.error}: grade it in parts`,
    )
  const { entries, skipped } = list.value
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
  const rows = buildGradeRows(graded)
  const count = (status: GradeStatus): number => rows.filter((row) => row.status === status).length
  const { flags } = args
  if (flags.has('json')) io.out(`${JSON.stringify({ solutions: rows.map(toGradeJson), skipped })}\n`)
  else if (flags.has('csv')) io.out(formatGradesCsv(rows))
  else {
    io.out(rows.map(formatGradeLine).join(''))
    const toReview = count('review') === 0 ? '' : `, ${count('review')} to review`
    if (rows.length > 1) io.err(`${count('solved')} of ${rows.length} solved${toReview}\n`)
  }
  return count('review') + count('missing') > 0 ? 1 : 0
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
