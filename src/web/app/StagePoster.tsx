import { useEffect, useState } from 'react'

import { loadStoryPoster, type StoryPoster } from '../boot/story-poster.ts'
import { useT } from '../ui/kit/use-t.ts'
import { useStorySelector } from '../session/session-context.tsx'
import { PHONE_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import { useMediaQuery } from '../ui/kit/use-media.ts'

/** Shows the prebuilt image of the requested step while a built-in story is still being simulated. */
export function StagePoster() {
  const { lang } = useT()
  const isPhone = useMediaQuery(PHONE_MEDIA_QUERY)
  const id = useStorySelector(({ context: { source } }) =>
    source?.kind === 'scene' || source?.kind === 'lesson' ? source.id : '',
  )
  const step = useStorySelector(({ context }) => context.step)
  const [poster, setPoster] = useState<StoryPoster | null>(null)
  useEffect(() => {
    // If the story was opened by URL, the boot script's poster already covers the page.
    if (id === '' || document.getElementById('poster') !== null) return
    let isCurrent = true
    void loadStoryPoster(lang, id, step + 1).then((loaded) => isCurrent && setPoster(loaded))
    return () => {
      isCurrent = false
      setPoster(null)
    }
  }, [lang, id, step])
  const svg = (isPhone ? poster?.phone : poster?.desktop) ?? ''
  return <div className="poster" aria-hidden dangerouslySetInnerHTML={{ __html: svg }} />
}
