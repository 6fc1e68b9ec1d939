/**
 * The versions of the built-in exercises. A version counts from 1, and is raised when a change could alter a grade.
 * Every link reads this file, so the old texts are in `exercise-texts.ts`.
 */
import { getOwn } from '../base/get-own.ts'

/** The exercises that are past version 1. Deleting an exercise raises its version too. */
const RAISED_VERSIONS: Readonly<Record<string, number>> = { 'rejected-vote': 2, 'wal-name': 2 }

/** Returns the version of an exercise's text in today's guide. */
export function getExerciseVersion(id: string): number {
  return getOwn(RAISED_VERSIONS, id) ?? 1
}

/**
 * Returns the version of the exercise that a submission without the key `version` attempts. Releases that wrote no such
 * key had version 1 of every exercise, and then version 2 of `rejected-vote`, whose cluster runs with `paper=true`.
 * The grader still verifies the whole setup against that version's text.
 * @param config The cluster configuration of the submission's recording.
 */
export function inferExerciseVersion(id: string, config: { readonly paper?: boolean | undefined }): number {
  return id === 'rejected-vote' && config.paper === true ? 2 : 1
}
