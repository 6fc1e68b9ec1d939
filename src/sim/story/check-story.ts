import type { Lang } from '../../base/lang.ts'
import type { StoryFault } from '../../model/story/page.ts'
import { allSaid, type PlayedSaid } from '../../model/story/story.ts'
import { openStory, playOutline, type HowPlayed } from './play-story.ts'

/** What became of a story that was held against its runs. */
export interface StoryCheck {
  /** Empty where not even that can be read. */
  readonly title: string
  readonly lang: Lang
  /** null: everything that it says is true. */
  readonly fault: StoryFault | null
  /** What it says, in the order of its lines; of a broken story, as much as was true before. */
  readonly told: readonly PlayedSaid[]
  /** Seeds that told another story, before one told this one. */
  readonly seedsSkipped: number
  /** Which proofs it has. They were played, and have held where there is no fault. */
  readonly has: { readonly decidingLine: boolean; readonly nearMiss: boolean; readonly remedy: boolean }
}

/** Plays all of a story. Unless `proves` is false: with its solutions, its near misses, and once without each line that decides. */
export function checkStory(text: string, how: HowPlayed): StoryCheck {
  const opened = openStory(text)
  if (!opened.ok) {
    const has = { decidingLine: false, nearMiss: false, remedy: false }
    return { title: '', lang: 'en', fault: opened.error, told: [], seedsSkipped: 0, has }
  }
  const { page, outline } = opened.value
  const { title, lang, alert } = page
  const { routes } = outline
  const has = {
    decidingLine: routes.some(({ steps }) => steps.some((step) => step.kind === 'line' && step.decides)),
    nearMiss: routes.some(({ role }) => role === 'near-miss'),
    remedy: alert !== null && routes.some(({ role }) => role === 'solution'),
  }
  const played = playOutline(page, outline, { proves: true, ...how })
  if (!played.ok) return { title, lang, ...played.error, seedsSkipped: 0, has }
  const told = allSaid(played.value).toSorted((a, b) => a.line - b.line)
  return { title, lang, fault: null, told, seedsSkipped: played.value.seed - (outline.seed ?? how.seed), has }
}
