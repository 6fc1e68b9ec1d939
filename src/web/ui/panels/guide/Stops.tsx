import { useEffect, useState } from 'react'

import { plain } from '../../../i18n/part.ts'
import { proseParts } from '../../../i18n/prose-parts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import { loadPage } from '../../../../model/story/load-guide.ts'
import type { StorySource } from '../../../../model/story/source.ts'
import { GUIDE } from '../../kit/guide-texts.ts'
import styles from './GuideLens.module.css'

/** What a story says at each stop, for whoever looks for one of them. Its sentences have numbers of the run, so it is played first. */
export function Stops({
  source: { kind, id },
  open,
}: {
  readonly source: StorySource
  readonly open: (step: number) => void
}) {
  const t = useT(GUIDE)
  const { lang } = t
  const session = useSession()
  const [said, setSaid] = useState<readonly string[] | null>(null)
  useEffect(() => {
    let isShown = true
    const play = async (): Promise<readonly string[]> => {
      const found = await loadPage({ kind, id }, lang)
      const played = found.ok
        ? await session.askGuide({ about: 'story', text: found.value.text, seed: 1 })
        : null
      return played?.story.stops.map(({ say, facts }) => plain(proseParts(say, facts, lang))) ?? []
    }
    void play()
      .catch(() => [])
      .then((sentences) => isShown && setSaid(sentences))
    return () => void (isShown = false)
  }, [session, kind, id, lang])
  return (
    <ol className={styles.listed} data-searching>
      {(said?.length ?? 0) === 0 && <li>{t(said === null ? 'staging' : 'failed')}</li>}
      {said?.map((sentence, step) => (
        <li key={step}>
          <button type="button" className={styles.row} onClick={() => open(step)}>
            <small>{step + 1}</small>
            <span>{sentence}</span>
          </button>
        </li>
      ))}
    </ol>
  )
}
