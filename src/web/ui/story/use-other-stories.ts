import { useGuide } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useStory } from '../../session/session-context.tsx'
import type { Guide } from '../../../model/story/guide.ts'

/** The guide, where the story that is open may lead on to others: not in somebody's page, and not from a stranger's story. */
export function useOtherStories(): Guide | null {
  const { lang } = useT()
  const isFramed = useApp(({ view }) => view.embed !== null)
  const isOurs = useStory(({ context: { source } }) => source !== null && source.kind !== 'story')
  // A single scene leads on only at its end: who just looks at its first picture loads no other.
  const mayLeadOn = useStory(
    ({ context: { source, story, step } }) =>
      source?.kind !== 'scene' || source.list !== undefined || step > 0 || story?.stops.length === 1,
  )
  const guide = useGuide(isOurs && !isFramed && mayLeadOn ? lang : null)
  return isOurs ? guide : null
}
