import { STORY_KINDS, storyKey, type StorySource } from '../../../model/story/source.ts'
import { writeStored, readStored } from './browser-storage.ts'

/** The user's progress through the guide, stored only in this browser. */
export interface GuideProgress {
  /** Names of finished stories and solved exercises, such as `scene:figure-8`. */
  readonly seen: readonly string[]
  /** The story and step that the user last viewed, or null if that story was finished. */
  readonly last: { readonly source: StorySource; readonly step: number } | null
}

export const NO_PROGRESS: GuideProgress = { seen: [], last: null }

export function loadGuideProgress(): GuideProgress {
  try {
    const stored = JSON.parse(readStored('progress') ?? 'null') as {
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
    return NO_PROGRESS
  }
}

/** Stores the user's current story step. `ended` means it is the last step or the exercise is solved. */
export function saveGuideProgress(source: StorySource, step: number, ended: boolean): void {
  const { seen } = loadGuideProgress()
  const name = storyKey(source)
  const next: GuideProgress = {
    seen: ended && !seen.includes(name) ? [...seen, name] : seen,
    last: ended ? null : { source, step },
  }
  writeStored(
    'progress',
    JSON.stringify({ seen: next.seen, last: next.last === null ? null : { ...next.last.source, step } }),
  )
}
