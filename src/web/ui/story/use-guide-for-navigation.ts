import { useGuide } from '../kit/story-texts.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useStorySelector } from '../../session/session-context.tsx'
import type { Guide } from '../../../story/guide.ts'

/**
 * Returns the guide if the open story can lead to other stories. Null in embeds, for user-written stories and while
 * loading.
 */
export function useGuideForNavigation(): Guide | null {
  const { lang } = useT()
  const isEmbedded = useApp(({ view }) => view.embed !== null)
  const isBuiltIn = useStorySelector(({ context: { source } }) => source !== null && source.kind !== 'story')
  // A single scene links onward only at its end, so do not load the guide for its first step.
  const needsGuide = useStorySelector(
    ({ context: { source, story, step } }) =>
      source?.kind !== 'scene' || source.list !== undefined || step > 0 || story?.steps.length === 1,
  )
  const guide = useGuide(isBuiltIn && !isEmbedded && needsGuide ? lang : null)
  return isBuiltIn ? guide : null
}
