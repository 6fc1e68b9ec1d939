import { sha256 } from '@noble/hashes/sha2.js'

import { formatSeconds } from '../../../base/text.ts'
import { parseHashParams } from '../../../base/hash-params.ts'
import { encodeUtf8 } from '../../../base/bytes.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import { VARIANT_VERSION } from '../../../migrations/student-variant.ts'
import { parsePos, comparePos, posAtEndOfInstant, MAX_RUN_MICROS } from '../../../model/position.ts'
import { regenerateStudentVariant } from '../../../model/raft-logs/exercise.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { formatUrlError } from '../../../model/errors/user-error-text.ts'
import { decodeRecording } from '../../../model/recording/recording-link.ts'
import { parseLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import { decodeStoryFromUrl } from '../../../story/guide/guide.ts'
import {
  type StoryUrlRef,
  getStoryVersion,
  MAX_STUDENT_NAME_LENGTH,
  withExerciseVersion,
} from '../../../story/story-ref.ts'
import type { ExerciseGrade, SubmissionGrade, SubmittedRun } from '../../../story/exercise.ts'
import type { ClassListEntry } from './class-list.ts'
import { isSameName } from './student-names.ts'

/** How long to keep simulating after the last input, since a solution may take time to reach the goal. */
const AFTER_LAST_INPUT = 10_000_000
/** Two students can hit the same microsecond once, in slow motion, but not twice. */
const MIN_FREELY_TIMED_ACTIONS = 2
/** Byte order mark, without which Excel does not read a CSV file as UTF-8. */
const UTF8_BOM = '\ufeff'
const FAULTS = {
  'no-link': 'has no submission link',
  'split-link': 'has a link that is split by a space or a line break: join its parts',
  'unknown-owner': 'has a further link in one message, and no name: write its student’s name before it',
}
const VERSION = /^[1-9]\d{0,8}$/

/** A student's submission, parsed from an entry of the class list. */
export interface StudentSubmission extends Pick<ClassListEntry, 'line' | 'fault'> {
  /** The name to show, followed by `signedAs` in parentheses if there is one. */
  readonly studentName: string
  /** The name inside the link if the list gives another, or else null. */
  readonly signedAs: string | null
  readonly link: string
  readonly source: StoryUrlRef | null
  /**
   * The assignment's ID: its name if built in, or else a hash of its text, so that an edited assignment counts as a
   * different one. All students' tables from one class link share an ID. '' for none.
   */
  readonly task: string
  /** The version of the built-in exercise, or of a class's tables, that it is graded against. Null for another assignment. */
  readonly version: number | null
  /** Whether that version is not today's. */
  readonly isEarlierVersion: boolean
  /** The submitted run, or null if the link holds only the assignment and no actions. */
  readonly run: Result<SubmittedRun | null>
}

/** A submission with its grade, shared by the page and the CLI. */
export interface GradedSubmission {
  readonly attempt: StudentSubmission
  readonly grade: Result<SubmissionGrade>
}

/**
 * Returns whether the teacher has to decide: the replay does not solve the exercise, but it is not the run that the link
 * describes either.
 */
export function needsReview({ grade }: GradedSubmission): boolean {
  return grade.ok && grade.value.replayDiffers && !grade.value.solved
}

/** Returns whether a link names an assignment, but has no recording. */
export function holdsNoRun({ attempt: { run }, grade }: GradedSubmission): boolean {
  return grade.ok && run.ok && run.value === null
}

export function parseStudentSubmission({ line, name, link, fault }: ClassListEntry): StudentSubmission {
  const keys = parseHashParams(link)
  const kind = (['exercise', 'story'] as const).find((key) => keys.has(key))
  const version = keys.get('version')
  const run: StudentSubmission['run'] =
    fault !== null
      ? err(`line ${line} ${FAULTS[fault]}`)
      : kind === undefined
        ? err('the link names no exercise')
        : version === null || VERSION.test(version)
          ? runOf(keys)
          : err('the link’s version is not a number from 1')
  const source =
    kind === undefined
      ? null
      : withExerciseVersion(
          { kind, id: keys.get(kind) ?? '' },
          run.ok && version !== null ? Number(version) : null,
          run.ok ? (run.value?.recording ?? null) : null,
        )
  return resolveOwner({
    line,
    fault,
    studentName: sanitizeText(name.slice(0, MAX_STUDENT_NAME_LENGTH)),
    signedAs: null,
    link,
    source,
    task: source === null ? '' : assignmentId(source),
    version: source && getStoryVersion(source),
    isEarlierVersion: source?.version !== undefined,
    run,
  })
}

/**
 * Adds the name in a submission's link, if it came under another. If it is for one student's table of logs, replaces
 * its assignment with the regenerated one.
 */
function resolveOwner(submission: StudentSubmission): StudentSubmission {
  const { source, studentName, link } = submission
  const page = source?.kind === 'story' ? decodeStoryFromUrl(source) : null
  const variant = page?.ok === true ? regenerateStudentVariant(page.value.text) : null
  const signed = parseHashParams(link).get('by')?.slice(0, MAX_STUDENT_NAME_LENGTH) ?? ''
  const owner = sanitizeText(variant?.student ?? signed)
  const isOwner = studentName === '' || isSameName(studentName, owner)
  const both = `${studentName} (${owner})`
  if (variant === null) {
    const isNamed = isOwner || owner === '' || studentName.split(': ').includes(owner)
    return isNamed ? submission : { ...submission, studentName: both, signedAs: owner }
  }
  return {
    ...submission,
    studentName: isOwner ? owner : both,
    signedAs: isOwner ? null : owner,
    source: { kind: 'story', id: compressTextForUrl(variant.page) },
    task: `logs-${variant.classSeed}`,
    version: variant.version,
    isEarlierVersion: variant.version < VARIANT_VERSION,
  }
}

/**
 * Replaces control characters, line separators and bidi overrides with spaces, so that student text is safe to print.
 */
export function sanitizeText(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/gu, ' ')
}

/** Parses and grades one entry of a class list. If `grade` throws, only this submission gets an error. */
export async function gradeClassListEntry(
  entry: ClassListEntry,
  grade: (
    source: StoryUrlRef,
    run: SubmittedRun | null,
  ) => Promise<Result<SubmissionGrade>> | Result<SubmissionGrade>,
): Promise<GradedSubmission> {
  const attempt = parseStudentSubmission(entry)
  const { source, run } = attempt
  if (!run.ok || source === null) return { attempt, grade: run.ok ? err('no link') : run }
  try {
    return { attempt, grade: await grade(source, run.value) }
  } catch (error) {
    return { attempt, grade: err(String(error)) }
  }
}

function runOf(keys: URLSearchParams): StudentSubmission['run'] {
  const [r, t] = [keys.get('r'), keys.get('t')]
  if (r === null) return ok(null)
  const decoded = decodeRecording(r)
  if (!decoded.ok) return err(formatUrlError(decoded.error))
  const at = t === null ? ok(null) : parsePos(t)
  if (!at.ok) return at
  const recording = decoded.value
  const last = recording.inputs.at(-1)?.pos ?? posAtEndOfInstant(0)
  // Grade up to the position at which the link was copied, unless the student had rewound before the last input.
  const until =
    at.value !== null && comparePos(at.value, last) > 0
      ? at.value
      : posAtEndOfInstant(last.at + AFTER_LAST_INPUT)
  const fingerprint = parseLinkFingerprint(keys.get('expect') ?? '')
  return ok({
    recording,
    until: until.at > MAX_RUN_MICROS ? posAtEndOfInstant(MAX_RUN_MICROS) : until,
    ...(at.value !== null && fingerprint.ok && { expect: { at: at.value, fingerprint: fingerprint.value } }),
  })
}

function assignmentId(source: StoryUrlRef): string {
  if (source.kind !== 'story') return sanitizeText(source.id.slice(0, MAX_STUDENT_NAME_LENGTH))
  const page = decodeStoryFromUrl(source)
  const mark = sha256(encodeUtf8(page.ok ? page.value.text : source.id)).subarray(0, 10)
  return `own-${Array.from(mark, (byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

/** Returns the simulated seconds from the start of an assignment to its goal, or null if it was not solved. */
export function secondsToSolve({ at, begins }: ExerciseGrade): number | null {
  return at === null ? null : Number(formatSeconds(at.at - begins.at))
}

const INVALID_REASONS: Readonly<Record<string, string>> = {
  start: 'it does not start from the assignment’s setup',
  after: 'the scripted events are missing',
}

/** Returns why a submission is invalid or could not be graded, or '' if it counts. */
export function describeInvalidSubmission(grade: GradedSubmission['grade']): string {
  if (!grade.ok) return sanitizeText(grade.error)
  return grade.value.differs
    .map((key) => INVALID_REASONS[key] ?? `${sanitizeText(key)} differs from the assignment’s`)
    .join(', ')
}

/** Returns what the teacher should know about how a submission was graded, or '' if there is nothing. */
export function describeGradingNotes(row: GradedSubmission): string {
  if (!row.grade.ok) return ''
  const { version, isEarlierVersion, signedAs } = row.attempt
  const reasons = describeInvalidSubmission(row.grade)
  const notes = [
    needsReview(row) && (reasons === '' ? 'needs review' : `needs review: ${reasons}`),
    row.grade.value.replayDiffers &&
      'the replay differs from what the link recorded, as it can after an update of etcdscope',
    signedAs !== null && `the name inside the link is ${signedAs}`,
    holdsNoRun(row) && 'the link holds no run: it is the assignment itself, or was cut off',
    isEarlierVersion &&
      `graded against version ${version} of the exercise, which has since changed or been removed`,
  ]
  return notes.filter((note) => note !== false).join('; ')
}

/**
 * Maps each submission to an earlier one with the same cluster and the same actions, to the microsecond, if that is too
 * detailed to be a coincidence.
 */
export function findDuplicateSubmissions(
  all: readonly GradedSubmission[],
): ReadonlyMap<GradedSubmission, GradedSubmission> {
  const first = new Map<string, GradedSubmission>()
  const same = new Map<GradedSubmission, GradedSubmission>()
  for (const one of all) {
    const {
      attempt: { task, run },
      grade,
    } = one
    if (!run.ok || run.value === null || !grade.ok) continue
    const { given, actions, freelyTimedActions } = grade.value
    if (freelyTimedActions < MIN_FREELY_TIMED_ACTIONS) continue
    const { seed, config, inputs } = run.value.recording
    const key = JSON.stringify([task, seed, config, inputs.slice(given, given + actions)])
    const earlier = first.get(key)
    if (earlier === undefined) first.set(key, one)
    else same.set(one, earlier)
  }
  return same
}

/** Formats grades as CSV, with one row per submission and one column per goal condition. `solved` is empty if it needs review. */
export function formatGradesCsv(all: readonly GradedSubmission[]): string {
  const conditions = [
    ...new Set(all.flatMap(({ grade }) => (grade.ok ? grade.value.goals.map(({ text }) => text) : []))),
  ]
  const same = findDuplicateSubmissions(all)
  const rows = all.map((row) => {
    const {
      attempt: { studentName, link, task },
      grade: result,
    } = row
    const earlier = same.get(row)
    const grade = result.ok ? result.value : null
    const met = (condition: string): boolean | undefined =>
      grade?.closest?.parts[grade.goals.findIndex(({ text }) => text === condition)]
    return [
      studentName,
      grade?.title ?? '',
      needsReview(row) ? '' : (grade?.solved ?? false),
      (grade && secondsToSolve(grade)) ?? '',
      grade?.actions ?? 0,
      ...conditions.map((condition) => met(condition) ?? ''),
      needsReview(row) ? '' : describeInvalidSubmission(result),
      earlier === undefined ? '' : earlier.attempt.studentName || `line ${earlier.attempt.line}`,
      task,
      link,
      row.attempt.version ?? '',
      describeGradingNotes(row),
    ]
  })
  const head = [
    'name',
    'task',
    'solved',
    'seconds',
    'actions',
    ...conditions,
    'not counted because',
    'same run as',
    'task id',
    'link',
    'version',
    'note',
  ]
  return (
    UTF8_BOM + [head, ...rows].map((row) => `${row.map((value) => cell(String(value))).join()}\n`).join('')
  )
}

function cell(text: string): string {
  // Prevent formula injection, including in spreadsheets that split cells on semicolons.
  const plain = sanitizeText(text).replaceAll(/(^|;)(?=[ "]{0,9}[=+@-]|[ "]{10})/g, "$1'")
  return /[",;]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain
}
