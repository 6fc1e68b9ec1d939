import { useMemo } from 'react'

import { useStorySelector } from '../../session/session-context.tsx'
import type { StoryMachineState } from '../../session/machines/story-machine.ts'
import type { CaptionHighlights } from '../../../renderer/shared/highlights.ts'
import { buildCaptionHighlights } from './build-highlights.ts'
import { getCurrentStoryCaption } from './current-caption.ts'

/** Returns the highlights of the current story caption, or null if none is shown. */
export function useCaptionHighlights(): CaptionHighlights | null {
  const context = useStorySelector(selectStoryContextIfAtStep)
  return useMemo(() => {
    const caption = context === null ? null : getCurrentStoryCaption(context)
    return caption === null ? null : buildCaptionHighlights(caption.source, caption.text)
  }, [context])
}

/** Returns the story context while the story rests at a step, or null otherwise, such as during playback toward one. */
function selectStoryContextIfAtStep(now: StoryMachineState): StoryMachineState['context'] | null {
  return now.matches('here') ? now.context : null
}
