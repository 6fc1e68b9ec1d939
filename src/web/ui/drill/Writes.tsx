import { useT } from '../../i18n/use-t.ts'
import type { DrillView } from '../../../model/protocol/view/drill.ts'
import type { SimMicros } from '../../../model/position.ts'
import { ON_CALL } from './drill-texts.ts'
import styles from './OnCall.module.css'

/** After so long a client of etcd gives up. */
const PATIENCE: SimMicros = 5_000_000

/** Outside the cover: what the app hears of its writes, each that waits as a bar that grows towards the end of its patience. */
export function Writes({
  look,
  isWell,
  now,
  clock,
}: {
  readonly look: DrillView
  readonly isWell: boolean | null
  readonly now: SimMicros
  readonly clock: (at: SimMicros) => string
}) {
  const t = useT(ON_CALL)
  const { waiting, failed, since, took } = look
  return (
    <section className={styles.writes}>
      <p>
        <b>{isWell === true ? t('answered') : t('writes', { n: waiting.length })}</b>
        {isWell === true && took !== null && <span>{t('took', { seconds: (took / 1e6).toFixed(2) })}</span>}
        {failed > 0 && <span>{t('failed', { n: failed })}</span>}
        {since !== null && <span>{t('since', { at: clock(since) })}</span>}
      </p>
      {isWell === false && (
        <div aria-hidden>
          {waiting.slice(0, 10).map((sentAt) => (
            <i key={sentAt} style={{ width: `${Math.min(100, (100 * (now - sentAt)) / PATIENCE)}%` }} />
          ))}
        </div>
      )}
    </section>
  )
}
