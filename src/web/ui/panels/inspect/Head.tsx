import { Plus } from 'lucide-react'
import type { ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import controls from '../../kit/controls.module.css'
import styles from './InspectLens.module.css'
import type { InspectSession } from './inspector.ts'
import { inspectTexts } from './inspect-texts.ts'

/** What is open, and the way to the others and to more. */
export function Head({
  inspector,
  note,
  children,
}: {
  readonly inspector: InspectSession
  /** Who sees it. */
  readonly note: string
  readonly children?: ReactNode
}) {
  const t = useT(inspectTexts)
  const { openings, shown } = inspector.state
  return (
    <div className={styles.head}>
      {openings.length === 1 ? (
        <strong className={styles.names} title={shown?.names}>
          {shown?.names}
        </strong>
      ) : (
        <select
          className={`${controls.select} ${styles.names}`}
          aria-label={t('openChoice')}
          value={shown?.id}
          onChange={({ target }) => inspector.show(Number(target.value))}
        >
          {openings.map(({ id, names }) => (
            <option key={id} value={id}>
              {names}
            </option>
          ))}
        </select>
      )}
      <button type="button" className={controls.button} onClick={() => inspector.close()}>
        {t(shown?.found.kind === 'text' ? 'closeText' : 'close')}
      </button>
      <button type="button" className={controls.button} onClick={() => inspector.show(null)}>
        <Plus size={16} aria-hidden /> {t('another')}
      </button>
      <p className={styles.note}>{note}</p>
      {children}
    </div>
  )
}

/** Where something else can be opened: the way back to what is. */
export function StillOpen({ inspector }: { readonly inspector: InspectSession }) {
  const t = useT(inspectTexts)
  const { openings } = inspector.state
  if (openings.length === 0) return null
  return (
    <nav className={styles.head} aria-label={t('openChoice')}>
      {t('stillOpen')}
      {openings.map(({ id, names }) => (
        <button
          key={id}
          type="button"
          className={`${controls.button} ${styles.names}`}
          title={names}
          onClick={() => inspector.show(id)}
        >
          {names}
        </button>
      ))}
    </nav>
  )
}
