import { useState } from 'react'

import { getCaptionDetailLevel } from '../../story/story-layers.ts'
import { getStoryCaptionAt, getStoryMode } from '../session/story/story-state.ts'
import { useApp, useStorySelector, useIsInTour } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'

/** Keeps the stage's layers and annotation in sync with the open story's caption. */
export function syncStageLayersToStory(session: Session): void {
  const { store, story: storyActor } = session
  let wasOpen = false
  const sync = (): void => {
    const now = storyActor.getSnapshot()
    const { source, story, captionAt, problem } = now.context
    const { view } = store.getState()
    if (source === null && !wasOpen) return
    wasOpen = source !== null
    // Keep the layout while a story loads, so that it does not flicker between two lessons.
    if (source !== null && story === null && problem === null) return
    // A layer appears with its caption, and its annotation stays as long as that caption is shown.
    const caption = getStoryCaptionAt(story, captionAt ?? now.context)
    const detail = getCaptionDetailLevel({
      layers: view.simplifiesLessons ? (caption?.layers ?? null) : null,
      explains: now.matches('here') ? (caption?.explains ?? null) : null,
    })
    if (JSON.stringify(detail) !== JSON.stringify(view.detail)) session.setView({ detail })
  }
  storyActor.subscribe(sync)
  store.subscribe(({ view }, before) => {
    if (view.simplifiesLessons !== before.view.simplifiesLessons) sync()
  })
}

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
