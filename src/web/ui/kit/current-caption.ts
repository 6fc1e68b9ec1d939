import type { TextPart } from '../../i18n/text-part.ts'
import { proseToTextParts } from '../../i18n/prose-parts.ts'
import { getCaptionAt, type StoryContext } from '../../session/machines/story-state.ts'
import type { Prose } from '../../../model/story/page.ts'
import type { StoryCaption } from '../../../model/story/story.ts'

/** The story caption at the user's position, with its placeholders filled from the run. */
export interface CurrentCaption {
  readonly source: StoryCaption
  readonly text: readonly TextPart[]
  /** Smaller text shown below the caption, or null. */
  readonly note: readonly TextPart[] | null
  /** Fills other prose with the same placeholder values. */
  readonly format: (prose: Prose) => readonly TextPart[]
}

/**
 * Returns the story caption that matches the stage, or null if no story step is displayed yet. A caption stays until
 * the next step is reached.
 */
export function getCurrentCaption({
  story,
  captionAt: at,
}: Pick<StoryContext, 'story' | 'captionAt'>): CurrentCaption | null {
  const source = at === null ? null : getCaptionAt(story, at)
  if (story === null || source === null) return null
  const format = (prose: Prose): readonly TextPart[] => proseToTextParts(prose, source.values, story.lang)
  return { source, text: format(source.say), note: source.note === null ? null : format(source.note), format }
}
