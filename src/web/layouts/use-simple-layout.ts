import { getStoryMode } from '../session/story/story-state.ts'
import { useApp, useStorySelector } from '../session/session-context.tsx'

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
