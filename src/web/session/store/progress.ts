import { migrateProgress, PROGRESS_VERSION, type StoredProgress } from '../../../migrations/kept-items.ts'
import { STORY_KINDS, storyKey, type StoryUrlRef } from '../../../story/story-ref.ts'
import { writeBrowserStorage, readStoredJson } from './browser-storage.ts'

/** The user's progress through the guide, stored only in this browser. */
export interface GuideProgress {
  /** Names of finished stories and solved exercises, such as `scene:figure-8`. */
  readonly seen: readonly string[]
  /** The story and step that the user last viewed, or null if that story was finished. */
  readonly last: StoryBookmark | null
}

export interface StoryBookmark {
  readonly source: StoryUrlRef
  /** Counts from 0. */
  readonly step: number
}

export function loadGuideProgress(): GuideProgress {
  const { seen, last } = readStoredProgress()
  const kind = STORY_KINDS.find((one) => one === last?.kind)
  if (last === null || kind === undefined) return { seen, last: null }
  const { id, list, step } = last
  return { seen, last: { source: { kind, id, ...(list !== undefined && { list }) }, step } }
}

/** Returns the furthest step to which the user has gone through a story. */
export function getReachedStep(source: StoryUrlRef): number {
  return readStoredProgress().reached[storyKey(source)] ?? 0
}

function readStoredProgress(): StoredProgress {
  return migrateProgress(readStoredJson('progress'))
}

/**
 * Stores the user's current story step. `ended` means that the story is finished or the exercise is solved.
 * @param reached The step up to which the user has skipped none.
 */
export function saveGuideProgress(source: StoryUrlRef, step: number, ended: boolean, reached = step): void {
  const { seen, last } = loadGuideProgress()
  const name = storyKey(source)
  // A story with one step, such as a FAQ entry, ends at once, and must not erase the place in another.
  const other = last !== null && storyKey(last.source) !== name ? last : null
  const next: GuideProgress = {
    seen: ended && !seen.includes(name) ? [...seen, name] : seen,
    last: ended ? other : { source, step },
  }
  writeBrowserStorage(
    'progress',
    JSON.stringify({
      version: PROGRESS_VERSION,
      seen: next.seen,
      reached: { ...readStoredProgress().reached, [name]: Math.max(getReachedStep(source), reached) },
      last: next.last === null ? null : { ...next.last.source, step: next.last.step },
    } satisfies StoredProgress),
  )
}

/** Returns whether the user has begun or finished a lesson. */
export function hasStartedCourse(): boolean {
  const { seen, last } = loadGuideProgress()
  return last?.source.kind === 'lesson' || seen.some((key) => key.startsWith('lesson:'))
}
