import { useMemo } from 'react'

import { useApp, useStorySelector } from '../../session/session-context.tsx'
import type { StoryMachineState } from '../../session/machines/story-machine.ts'
import { createEmphasis, type Emphasis } from '../../../model/frames/emphasis.ts'
import { buildCaptionEmphasis } from '../../../renderer/caption-emphasis.ts'
import { getCurrentStoryCaption } from './current-caption.ts'

/** Returns the emphasis of the story's caption, the demo's step or free play. It keeps its identity until it changes. */
export function useEmphasis(): Emphasis {
  const context = useStorySelector(selectStoryContextIfAtStep)
  const [detail, ofStep] = useApp(({ view }) => [view.detail, view.emphasis] as const)
  return useMemo(() => {
    const caption = context === null ? null : getCurrentStoryCaption(context)
    return caption === null
      ? createEmphasis(detail, ofStep)
      : buildCaptionEmphasis(caption.source, caption.text, detail)
  }, [context, detail, ofStep])
}

/** Returns the story context while the story rests at a step, or null otherwise, such as during playback toward one. */
function selectStoryContextIfAtStep(now: StoryMachineState): StoryMachineState['context'] | null {
  return now.matches('here') ? now.context : null
}
