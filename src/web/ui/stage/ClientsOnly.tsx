import { useMemo } from 'react'

import { clientName } from '../../i18n/part.ts'
import { useT } from '../../i18n/use-t.ts'
import { useSession, useStillWorld } from '../../session/session-context.tsx'
import styles from './ClientsOnly.module.css'
import { sceneTexts } from './scene-words.ts'

/** In the picture's place, while that would answer a question: what clients asked for, and what they have heard. */
export function ClientsOnly() {
  const t = useT()
  const texts = useMemo(() => sceneTexts(t), [t])
  const session = useSession()
  const asked = useStillWorld()?.clients.filter(({ requests }) => requests.length > 0) ?? []
  return (
    <section className={styles.only}>
      <h2>{t('stage.allThatIsKnown')}</h2>
      {asked.map(({ name, requests }) => (
        <dl key={name} aria-label={clientName(name, t.lang)}>
          {requests.slice(-3).map((request) => (
            <div key={request.request}>
              <dt>{texts.request(request)}</dt>
              <dd>{texts.state(request, session.playhead())}</dd>
            </div>
          ))}
        </dl>
      ))}
    </section>
  )
}
