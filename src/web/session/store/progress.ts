import { STORY_KINDS, storyKey, type StoryUrlRef } from '../../../story/story-ref.ts'
import { writeBrowserStorage, readBrowserStorage } from './browser-storage.ts'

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

const EMPTY_GUIDE_PROGRESS: GuideProgress = { seen: [], last: null }

export function loadGuideProgress(): GuideProgress {
  try {
    const stored = JSON.parse(readBrowserStorage('progress') ?? 'null') as {
      seen?: unknown
      last?: { kind?: unknown; id?: unknown; list?: unknown; step?: unknown } | null
    } | null
    const seen = Array.isArray(stored?.seen) ? stored.seen.filter((one) => typeof one === 'string') : []
    const { id, list, step } = stored?.last ?? {}
    const kind = STORY_KINDS.find((one) => one === stored?.last?.kind)
    const source =
      kind === undefined || typeof id !== 'string'
        ? null
        : { kind, id, ...(typeof list === 'string' && { list }) }
    return { seen, last: source === null || typeof step !== 'number' ? null : { source, step } }
  } catch {
    return EMPTY_GUIDE_PROGRESS
  }
}

/** Stores the user's current story step. `ended` means it is the last step or the exercise is solved. */
export function saveGuideProgress(source: StoryUrlRef, step: number, ended: boolean): void {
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
      seen: next.seen,
      last: next.last === null ? null : { ...next.last.source, step: next.last.step },
    }),
  )
}

/** Returns whether the user has begun or finished a lesson. */
export function hasStartedCourse(): boolean {
  const { seen, last } = loadGuideProgress()
  return last?.source.kind === 'lesson' || seen.some((key) => key.startsWith('lesson:'))
}
