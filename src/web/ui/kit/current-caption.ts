import type { RichTextPart } from '../../../i18n/text-part.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { getStoryCaptionAt, type StoryMachineContext } from '../../session/machines/story-state.ts'
import type { StoryProse } from '../../../story/page.ts'
import type { PlayedStoryCaption } from '../../../story/story.ts'

/** The story caption at the user's position, with its placeholders filled from the run. */
export interface CurrentStoryCaption {
  readonly source: PlayedStoryCaption
  readonly text: readonly RichTextPart[]
  /** Smaller text shown below the caption, or null. */
  readonly note: readonly RichTextPart[] | null
  /** Fills other prose with the same placeholder values. */
  readonly format: (prose: StoryProse) => readonly RichTextPart[]
}

/**
 * Returns the story caption that matches the stage, or null if no story step is displayed yet. A caption stays until
 * the next step is reached.
 */
export function getCurrentStoryCaption({
  story,
  captionAt: at,
}: Pick<StoryMachineContext, 'story' | 'captionAt'>): CurrentStoryCaption | null {
  const source = at === null ? null : getStoryCaptionAt(story, at)
  if (story === null || source === null) return null
  const format = (prose: StoryProse): readonly RichTextPart[] =>
    proseToTextParts(prose, source.values, story.lang)
  return {
    source,
    text: format(source.headline),
    note: source.note === null ? null : format(source.note),
    format,
  }
}
