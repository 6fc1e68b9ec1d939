import { useEffect, useState } from 'react'

import { useGuide } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import type { Still } from '../../../model/protocol/view/guide.ts'
import { useSession, useStory } from '../../session/session-context.tsx'
import { linksOf } from '../../../model/story/guide.ts'
import type { Prose } from '../../../model/story/page.ts'
import { pageName } from '../../../model/story/source.ts'
import type { PlayedStory } from '../../../model/story/story.ts'

/** One story on paper. */
export interface Sheet {
  /** Of its page. */
  readonly name: string
  readonly story: PlayedStory
  /** One for each stop. */
  readonly stills: readonly Still[]
  /** In a lecture: what leads on to the next story. */
  readonly leadsOn: Prose | null
}

/** The stories of a lecture, or without one the story that is open: null until all of them are drawn. */
export function useSheets(list: string | null): {
  readonly title: string
  readonly sheets: readonly Sheet[] | 'failed' | null
} {
  const { lang } = useT()
  const session = useSession()
  const guide = useGuide(list === null ? null : lang)
  const open = useStory(({ context }) => (list === null ? context.story : null))
  const page = useStory(({ context: { source } }) =>
    source === null || list !== null ? '' : pageName(source),
  )
  const [sheets, setSheets] = useState<readonly Sheet[] | 'failed' | null>(null)
  useEffect(() => {
    if (open === null && guide === null) return
    let gone = false
    const drawn = async (
      name: string,
      story: PlayedStory | undefined,
      leadsOn: Prose | null,
    ): Promise<Sheet> => {
      const stills =
        story === undefined ? undefined : (await session.askGuide({ about: 'stills', story }))?.stills
      if (story === undefined || stills === undefined) throw new Error('it cannot be played')
      return { name, story, stills, leadsOn }
    }
    const all =
      guide === null || list === null
        ? [drawn(page, open ?? undefined, null)]
        : linksOf(guide, list).map(async ({ name, below }) => {
            const text = guide.cards.get(name)?.text ?? ''
            return drawn(name, (await session.askGuide({ about: 'story', text, seed: 1 }))?.story, below)
          })
    void Promise.all(all).then(
      (made) => !gone && setSheets(made),
      () => !gone && setSheets('failed'),
    )
    return () => void (gone = true)
  }, [session, page, open, guide, list])
  return { title: open?.title ?? guide?.cards.get(list ?? '')?.title ?? '', sheets }
}
