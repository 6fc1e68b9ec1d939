import { useEffect, useState } from 'react'

import { useGuide } from '../../../../web/ui/shared/use-guide.ts'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import type { StillFrame } from '../../../../story/queries.ts'
import { useSession, useStorySelector } from '../../../../web/session/session-context.tsx'
import { findPlaylistStory, getPlaylistLinks } from '../../../../story/guide/guide.ts'
import type { StoryProse } from '../../../../story/page/page.ts'
import { isOwnStory } from '../../../../story/story-ref.ts'
import type { PlayedStory } from '../../../../story/story.ts'
import { tryLoadTranslations } from '../../../../i18n/translator.ts'
import { loadRecordedSession } from '../../../../story/guide/load-guide.ts'
import { loadPictures } from '../../../../web/session/pages/features.ts'
import { buildLecture, type Lecture } from '../lecture/lecture.ts'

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
  readonly lecture: Lecture | null
  readonly stories: readonly HandoutStory[] | 'failed' | null
} {
  const t = useT('lecture')
  const session = useSession()
  const guide = useGuide(list === null ? null : t.lang)
  const open = useStorySelector(({ context }) => (list === null ? context.story : null))
  const [stories, setStories] = useState<readonly HandoutStory[] | 'failed' | null>(null)
  useEffect(() => {
    if (open === null && guide === null) return
    let isCanceled = false
    const prepare = async (
      story: PlayedStory | undefined,
      transition: StoryProse | null,
    ): Promise<HandoutStory> => {
      if (story === undefined) throw new Error('the story could not be simulated')
      const stills = await session.query({ kind: 'story-stills', story })
      if (!stills.ok) throw new Error('the story could not be drawn')
      if (story.session !== undefined) await loadPictures()
      await tryLoadTranslations(story.lang)
      return { story, stills: stills.value, transition }
    }
    const all =
      guide === null || list === null
        ? [prepare(open ?? undefined, null)]
        : getPlaylistLinks(guide, list).map(async ({ name, below }) => {
            const text = findPlaylistStory(guide, name)?.text ?? ''
            const played = await session.query({
              kind: 'play-story',
              text,
              seed: 1,
              untrusted: isOwnStory(name),
              findsMistakes: isOwnStory(name),
              session: await loadRecordedSession(text),
            })
            return prepare(played.ok ? played.value : undefined, below)
          })
    void Promise.all(all).then(
      (made) => !isCanceled && setStories(made),
      () => !isCanceled && setStories('failed'),
    )
    return () => void (isCanceled = true)
  }, [session, open, guide, list])
  const page = guide?.cards.get(list ?? '')
  return { title: open?.title ?? page?.title ?? '', lecture: buildLecture(page, t), stories }
}
