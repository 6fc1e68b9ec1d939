import type { Lang } from '../base/lang.ts'
import type { PlayedStory } from '../story/story.ts'
import { getTranslator } from './translator.ts'

/** Says which real programs a story was recorded from, and what is simulated. Undefined for any other story. */
export function formatRecordingNote(story: PlayedStory | null, lang: Lang): string | undefined {
  const release = story?.runs[0]?.recording.config.release
  if (story?.session === undefined || release === undefined) return undefined
  return getTranslator(lang)('guide.recordedFrom', { programs: story.session.programs, release })
}
