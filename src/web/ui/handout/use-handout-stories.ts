import { useEffect, useState } from 'react'

import { useGuide } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import type { StillFrame } from '../../../model/protocol/view/guide.ts'
import { useSession, useStorySelector } from '../../session/session-context.tsx'
import { getPlaylistLinks } from '../../../model/story/guide.ts'
import type { StoryProse } from '../../../model/story/page.ts'
import type { PlayedStory } from '../../../model/story/story.ts'

/** One story of a handout, with its still frames. */
export interface HandoutStory {
  readonly story: PlayedStory
  /** One still frame per step. */
  readonly stills: readonly StillFrame[]
  /** In a playlist, the text that introduces the next story, or null. */
  readonly transition: StoryProse | null
}

/** Simulates the stories of a playlist, or the open story if `list` is null. `stories` is null until all are ready. */
export function useHandoutStories(list: string | null): {
  readonly title: string
  readonly stories: readonly HandoutStory[] | 'failed' | null
} {
  const { lang } = useT()
  const session = useSession()
  const guide = useGuide(list === null ? null : lang)
  const open = useStorySelector(({ context }) => (list === null ? context.story : null))
  const [stories, setStories] = useState<readonly HandoutStory[] | 'failed' | null>(null)
  useEffect(() => {
    if (open === null && guide === null) return
    let isCanceled = false
    const prepare = async (
      story: PlayedStory | undefined,
      transition: StoryProse | null,
    ): Promise<HandoutStory> => {
      const stills =
        story === undefined ? undefined : (await session.queryGuide({ about: 'stills', story }))?.stills
      if (story === undefined || stills === undefined) throw new Error('the story could not be simulated')
      return { story, stills, transition }
    }
    const all =
      guide === null || list === null
        ? [prepare(open ?? undefined, null)]
        : getPlaylistLinks(guide, list).map(async ({ name, below }) => {
            const text = guide.cards.get(name)?.text ?? ''
            return prepare((await session.queryGuide({ about: 'story', text, seed: 1 }))?.story, below)
          })
    void Promise.all(all).then(
      (made) => !isCanceled && setStories(made),
      () => !isCanceled && setStories('failed'),
    )
    return () => void (isCanceled = true)
  }, [session, open, guide, list])
  return { title: open?.title ?? guide?.cards.get(list ?? '')?.title ?? '', stories }
}
