import { formatSeconds } from '../../../base/format-seconds.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import type { DrillSymptoms } from '../model/symptoms.ts'
import type { SimMicros } from '../../../model/position.ts'
import styles from './OnCallLayout.module.css'
import { drillTexts } from '../i18n/drill-texts.ts'

/** Time after which an etcd client gives up on a request. */
const CLIENT_TIMEOUT: SimMicros = 5_000_000

/**
 * Shows the application's view of its writes during a drill. Each pending write is a bar that grows toward its timeout.
 */
export function DrillWriteStatus({
  view,
  isHealthy,
  now,
  clock,
}: {
  readonly view: DrillSymptoms
  readonly isHealthy: boolean | null
  readonly now: SimMicros
  readonly clock: (at: SimMicros) => string
}) {
  const t = useT(drillTexts)
  const { waiting, failed, since, took } = view
  return (
    <section className={styles.writes}>
      <p>
        <b>{isHealthy === true ? t('answered') : t('writes', { n: waiting.length })}</b>
        {isHealthy === true && took !== null && <span>{t('took', { seconds: formatSeconds(took, 2) })}</span>}
        {failed > 0 && <span>{t('failed', { n: failed })}</span>}
        {since !== null && <span>{t('since', { at: clock(since) })}</span>}
      </p>
      {isHealthy === false && (
        <div aria-hidden>
          {waiting.slice(0, 10).map((sentAt) => (
            <i key={sentAt} style={{ width: `${Math.min(100, (100 * (now - sentAt)) / CLIENT_TIMEOUT)}%` }} />
          ))}
        </div>
      )}
    </section>
  )
}
