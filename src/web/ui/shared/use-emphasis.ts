import { useMemo } from 'react'

import { useApp, useStorySelector, useDetailLevel } from '../../session/session-context.tsx'
import { createEmphasis, type Emphasis, listFreePlayParts } from '../../../model/frames/emphasis.ts'
import { buildCaptionEmphasis } from '../../../renderer/caption-emphasis.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { getStoryCaptionAt } from '../../session/story/story-position.ts'
import { type StoryContext, isStoryNarrating } from '../../session/story/story-state.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import type { PlayedStoryCaption } from '../../../story/story.ts'
import { hasLayer } from '../../../model/frames/layers.ts'

/** Returns the emphasis of the story's step or of free play. It keeps its identity until it changes. */
export function useEmphasis(): Emphasis {
  const story = useStorySelector((now) => (isStoryNarrating(now) ? now : null))
  const detail = useDetailLevel()
  const isFreePlay = story === null && hasLayer(detail, 'menu')
  const parts = useApp(({ moment }) => (isFreePlay && moment !== null ? listFreePlayParts(moment.world) : []))
  return useMemo(() => {
    const caption = story && getCurrentStoryCaption(story.context)
    return caption !== null && story?.phase === 'here'
      ? buildCaptionEmphasis(caption.source, caption.text, detail)
      : createEmphasis({ parts }, detail, caption?.source.emphasis ?? null)
  }, [story, detail, parts])
}

/** The story caption at the user's position, with its placeholders filled from the run. */
interface CurrentStoryCaption {
  readonly source: PlayedStoryCaption
  readonly text: readonly RichTextPart[]
  /** Smaller text shown below the caption, or null. */
  readonly note: readonly RichTextPart[] | null
  /** Fills other prose with the same placeholder values. */
  readonly format: (prose: StoryProse) => readonly RichTextPart[]
}

/** Returns the caption of the step that is playing or resting, or null if the story is not on screen yet. */
export function getCurrentStoryCaption(context: StoryContext): CurrentStoryCaption | null {
  const { story, hasAppeared } = context
  const source = hasAppeared ? getStoryCaptionAt(story, context) : null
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
