import { useMemo } from 'react'

import { useApp, useStorySelector } from '../../session/session-context.tsx'
import { type StoryMachineState, isStoryNarrating } from '../../session/story/story-machine.ts'
import { createEmphasis, type Emphasis, listFreePlayParts } from '../../../model/frames/emphasis.ts'
import { buildCaptionEmphasis } from '../../../renderer/caption-emphasis.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { getStoryCaptionAt, type StoryMachineContext } from '../../session/story/story-state.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import type { PlayedStoryCaption } from '../../../story/story.ts'
import { hasLayer } from '../../../model/frames/layers.ts'

/** Returns the emphasis of the story's caption, the demo's step or free play. It keeps its identity until it changes. */
export function useEmphasis(): Emphasis {
  const context = useStorySelector(selectStoryContextIfAtStep)
  const [detail, ofStep] = useApp(({ view }) => [view.detail, view.emphasis] as const)
  const isFreePlay = !useStorySelector(isStoryNarrating) && ofStep === null && hasLayer(detail, 'menu')
  const parts = useApp(({ moment }) => (isFreePlay && moment !== null ? listFreePlayParts(moment.world) : []))
  return useMemo(() => {
    const caption = context === null ? null : getCurrentStoryCaption(context)
    return caption === null
      ? createEmphasis({ parts }, detail, ofStep)
      : buildCaptionEmphasis(caption.source, caption.text, detail)
  }, [context, detail, parts, ofStep])
}

/** Returns the story context while the story rests at a step, or null otherwise, such as during playback toward one. */
function selectStoryContextIfAtStep(now: StoryMachineState): StoryMachineState['context'] | null {
  return now.matches('here') ? now.context : null
}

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
