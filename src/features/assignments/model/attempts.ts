import { sha256 } from '@noble/hashes/sha2.js'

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
import type { SubmissionGrade, SubmittedRun } from '../../../story/exercise.ts'
import type { ClassListEntry } from './class-list.ts'

/** How long to keep simulating after the last input, since a solution may take time to reach the goal. */
const AFTER_LAST_INPUT = 10_000_000
const VERSION = /^[1-9]\d{0,8}$/

/** A student's submission, parsed from an entry of the class list. */
export interface StudentSubmission extends ClassListEntry {
  /** The names inside the link: the one that its table of logs was generated for, and then `by`. An older link may have none. */
  readonly names: readonly string[]
  /** Whether a part of the link is missing or damaged. */
  readonly isCutOff: boolean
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

/** A submission with the result of its replay. */
export interface GradedSubmission {
  readonly attempt: StudentSubmission
  readonly grade: Result<SubmissionGrade>
}

export function parseStudentSubmission(entry: ClassListEntry): StudentSubmission {
  const keys = parseHashParams(entry.link)
  const kind = (['exercise', 'story'] as const).find((key) => keys.has(key))
  const version = keys.get('version')
  const run: StudentSubmission['run'] =
    kind === undefined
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
  const page = source?.kind === 'story' ? decodeStoryFromUrl(source) : null
  const variant = page?.ok === true ? regenerateStudentVariant(page.value.text) : null
  const names = [variant?.student, keys.get('by')]
    .map((name) => sanitizeText(name?.slice(0, MAX_STUDENT_NAME_LENGTH) ?? '').trim())
    .filter((name) => name !== '')
  const submission = { ...entry, names, isCutOff: isCutOff(entry.link), run }
  if (variant === null)
    return {
      ...submission,
      source,
      task: source === null ? '' : assignmentId(source),
      version: source && getStoryVersion(source),
      isEarlierVersion: source?.version !== undefined,
    }
  // One student's table is regenerated from the name, so that editing the link cannot make it easier.
  return {
    ...submission,
    source: { kind: 'story', id: compressTextForUrl(variant.page) },
    task: `logs-${variant.classSeed}`,
    version: variant.version,
    isEarlierVersion: variant.version < VARIANT_VERSION,
  }
}

/** Returns whether a link has lost its start, all its parameters, a part of its recording, or all of a recording that its other keys describe. */
function isCutOff(link: string): boolean {
  const keys = parseHashParams(link)
  const recording = keys.get('r')
  if (link !== '' && !/=|%3D/i.test(link)) return true
  if (recording === null) return ['inputs', 't', 'expect'].some((key) => keys.has(key))
  const decoded = decodeRecording(recording)
  return !link.includes('#') || (!decoded.ok && decoded.error.is === 'broken-link')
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
