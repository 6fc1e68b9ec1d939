import { useState } from 'react'

import { getStoryMode } from '../session/story/story-state.ts'
import { useApp, useStorySelector, useIsInTour } from '../session/session-context.tsx'

/** Returns whether the open story leaves out layers at any step, and so supports the simplified layout. */
export function useSupportsSimpleLayout(): boolean {
  return useStorySelector(
    ({ context }) => context.story?.steps.some(({ layers }) => layers !== null) === true,
  )
}

/** Returns whether the simplified layout (stage, caption and step navigation only) is active. */
export function useIsSimpleLayout(): boolean {
  const isStoryOpen = useStorySelector(({ context }) => getStoryMode(context) !== null)
  return useApp(({ view }) => view.detail.arrangement !== undefined) && isStoryOpen
}

/** Returns whether the tour is running, and whether it has ended while the calling layout was mounted. */
export function useTourPhase(): { readonly isInTour: boolean; readonly hasLeftTour: boolean } {
  const isInTour = useIsInTour()
  const [wasInTour, setWasInTour] = useState(isInTour)
  if (isInTour && !wasInTour) setWasInTour(true)
  return { isInTour, hasLeftTour: wasInTour && !isInTour }
}
