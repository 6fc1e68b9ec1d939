import { useEffect, useState } from 'react'

import { loadPoster, type StoryPoster } from '../boot/story-poster.ts'
import { useT } from '../i18n/use-t.ts'
import { useStory } from '../session/session-context.tsx'
import { PHONE, useMedia } from '../ui/kit/use-media.ts'

/** While one of our stories is played for the first time, the build's picture of the stop that was asked for has the stage. */
export function Poster() {
  const { lang } = useT()
  const isPhone = useMedia(PHONE)
  const id = useStory(({ context: { source, drawn } }) =>
    drawn === null && (source?.kind === 'scene' || source?.kind === 'lesson') ? source.id : '',
  )
  const step = useStory(({ context }) => context.step)
  const [poster, setPoster] = useState<StoryPoster | null>(null)
  useEffect(() => {
    // An address has brought its own, which covers the page.
    if (id === '' || document.getElementById('poster') !== null) return
    let isShown = true
    void loadPoster(lang, id, step + 1).then((loaded) => isShown && setPoster(loaded))
    return () => {
      isShown = false
      setPoster(null)
    }
  }, [lang, id, step])
  const svg = (isPhone ? poster?.phone : poster?.desk) ?? ''
  return <div className="poster" aria-hidden dangerouslySetInnerHTML={{ __html: svg }} />
}
