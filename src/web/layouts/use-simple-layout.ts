import { useStorySelector, useDetailLevel } from '../session/session-context.tsx'
import { selectDemoId } from '../session/story/story-state.ts'

/** Returns whether the open story leaves out layers at any step, and so supports the simplified layout. */
export function useSupportsSimpleLayout(): boolean {
  return useStorySelector(
    ({ context }) => context.story?.steps.some(({ layers }) => layers !== null) === true,
  )
}

/** Returns whether the simplified layout (stage, caption and step navigation only) is active. */
export function useIsSimpleLayout(): boolean {
  const isStoryOpen = useStorySelector((now) => now.phase !== 'closed' && selectDemoId(now) === null)
  return useDetailLevel().arrangement !== undefined && isStoryOpen
}
