import { STORY_KINDS, storyName, type StorySource } from '../../../model/story/source.ts'
import { remember, remembered } from './stored.ts'

/** How far a reader has come in the guide, kept in this browser only. */
export interface GuideProgress {
  /** Stories that were walked through to their last step, as `scene:figure-8`, and exercises that were solved. */
  readonly seen: readonly string[]
  /** Where the reader was last, unless that story was ended. */
  readonly last: { readonly source: StorySource; readonly step: number } | null
}

export const NO_PROGRESS: GuideProgress = { seen: [], last: null }

export function readProgress(): GuideProgress {
  try {
    const kept = JSON.parse(remembered('progress') ?? 'null') as {
      seen?: unknown
      last?: { kind?: unknown; id?: unknown; list?: unknown; step?: unknown } | null
    } | null
    const seen = Array.isArray(kept?.seen) ? kept.seen.filter((one) => typeof one === 'string') : []
    const { id, list, step } = kept?.last ?? {}
    const kind = STORY_KINDS.find((one) => one === kept?.last?.kind)
    const source =
      kind === undefined || typeof id !== 'string'
        ? null
        : { kind, id, ...(typeof list === 'string' && { list }) }
    return { seen, last: source === null || typeof step !== 'number' ? null : { source, step } }
  } catch {
    return NO_PROGRESS
  }
}

/** The reader stands at a step; `ended`: it is the last one, or the exercise is solved. */
export function keepProgress(source: StorySource, step: number, ended: boolean): void {
  const { seen } = readProgress()
  const name = storyName(source)
  const next: GuideProgress = {
    seen: ended && !seen.includes(name) ? [...seen, name] : seen,
    last: ended ? null : { source, step },
  }
  remember(
    'progress',
    JSON.stringify({ seen: next.seen, last: next.last === null ? null : { ...next.last.source, step } }),
  )
}
