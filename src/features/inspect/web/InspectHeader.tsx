import { Plus } from 'lucide-react'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'

import controls from '../../../web/ui/kit/controls.module.css'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/** Header of the Inspect page: names the open files, with controls to switch, close or open more. */
export function InspectHeader({
  inspector,
  children,
}: {
  readonly inspector: InspectSession
  readonly children?: ReactNode
}) {
  const t = useT(inspectTexts)
  const { documents, current } = useStore(inspector.store)
  return (
    <div className={styles.head}>
      {documents.length === 1 ? (
        <strong className={styles.names} title={current?.title}>
          {current?.title}
        </strong>
      ) : (
        <select
          className={`${controls.select} ${styles.names}`}
          aria-label={t('openChoice')}
          value={current?.id}
          onChange={({ target }) => inspector.show(Number(target.value))}
        >
          {documents.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      )}
      <button type="button" className={controls.button} onClick={() => inspector.close()}>
        {t('close')}
      </button>
      <button type="button" className={controls.button} onClick={() => inspector.show(null)}>
        <Plus size={16} aria-hidden /> {t('another')}
      </button>
      <p className={styles.note}>{t('stays')}</p>
      {children}
    </div>
  )
}

/** Buttons that lead from the file picker back to the files that are already open. */
export function OpenDocumentsNav({ inspector }: { readonly inspector: InspectSession }) {
  const t = useT(inspectTexts)
  const { documents } = useStore(inspector.store)
  if (documents.length === 0) return null
  return (
    <nav className={styles.head} aria-label={t('openChoice')}>
      {t('stillOpen')}
      {documents.map(({ id, title }) => (
        <button
          key={id}
          type="button"
          className={`${controls.button} ${styles.names}`}
          title={title}
          onClick={() => inspector.show(id)}
        >
          {title}
        </button>
      ))}
    </nav>
  )
}
