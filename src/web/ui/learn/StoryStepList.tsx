import { useEffect, useState } from 'react'

import { partsToPlainText } from '../../../i18n/text-part.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { loadRecordedSession, loadStoryMarkdown } from '../../../story/load-guide.ts'
import { storyRefToPageName, type StoryUrlRef } from '../../../story/source.ts'
import styles from './StoryRow.module.css'

/** Step captions by language and page name, so that a list has its full height at once when the user returns to it. */
const captionCache = new Map<string, readonly string[]>()

/**
 * Lists the caption of each story step, so that the user can jump to one. Captions include values from the run, so the
 * story is simulated first.
 */
export function StoryStepList({ source }: { readonly source: StoryUrlRef }) {
  const { kind, id } = source
  const t = useT('guide')
  const { lang } = t
  const session = useSession()
  const name = storyRefToPageName(source)
  const cacheKey = `${lang} ${name}`
  const [captions, setCaptions] = useState(captionCache.get(cacheKey) ?? null)
  useEffect(() => {
    let isMounted = true
    const play = async (): Promise<readonly string[]> => {
      const found = await loadStoryMarkdown({ kind, id }, lang)
      const played = found.ok
        ? await session.query({
            kind: 'play-story',
            text: found.value.text,
            seed: 1,
            session: await loadRecordedSession(found.value.text),
          })
        : null
      if (played?.ok !== true) return []
      return played.value.steps.map(({ headline, values }) =>
        partsToPlainText(proseToTextParts(headline, values, lang)),
      )
    }
    void play()
      .catch(() => [])
      .then((texts) => {
        captionCache.set(cacheKey, texts)
        if (isMounted) setCaptions(texts)
      })
    return () => void (isMounted = false)
  }, [session, kind, id, lang, cacheKey])
  return (
    <ol className={styles.steps}>
      {(captions?.length ?? 0) === 0 && <li>{t(captions === null ? 'staging' : 'failed')}</li>}
      {captions?.map((caption, step) => (
        <li key={step}>
          <button
            type="button"
            className={styles.row}
            data-opens={name}
            onClick={() => session.openStory(source, step)}
          >
            <small>{step + 1}</small>
            <span>{caption}</span>
          </button>
        </li>
      ))}
    </ol>
  )
}
