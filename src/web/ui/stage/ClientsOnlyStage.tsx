import { clientDisplayName } from '../../../i18n/translator.ts'
import { useT } from '../kit/use-t.ts'
import { useSession, useWorldWithoutTimers } from '../../session/session-context.tsx'
import styles from './ClientsOnlyStage.module.css'
import { formatCommand, formatRequestState } from '../../../renderer/shared/request-text.ts'

/**
 * Replaces the stage while it would give away the answer to a question, and shows only the clients' requests and
 * responses.
 */
export function ClientsOnlyStage() {
  const t = useT()
  const texts = useT('picture')
  const session = useSession()
  const activeClients = useWorldWithoutTimers()?.clients.filter(({ requests }) => requests.length > 0) ?? []
  return (
    <section className={styles.only}>
      <h2>{t('stage.allThatIsKnown')}</h2>
      {activeClients.map(({ name, requests }) => (
        <dl key={name} data-drawn="client" aria-label={clientDisplayName(name, t.lang)}>
          {requests.slice(-3).map((request) => (
            <div key={request.request}>
              <dt translate="no">
                <b>{clientDisplayName(name, t.lang)}</b> {formatCommand(request)}
              </dt>
              <dd>{formatRequestState({ ...request, status: undefined }, session.playhead(), texts)}</dd>
            </div>
          ))}
        </dl>
      ))}
    </section>
  )
}
