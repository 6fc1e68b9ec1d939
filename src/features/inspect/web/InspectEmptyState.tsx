import { type ChangeEvent, useEffect, useRef } from 'react'

import controls from '../../../web/ui/kit/controls.module.css'
import { collectPickedFiles } from './collect-files.ts'
import styles from './InspectPanel.module.css'
import type { InspectSession, InspectorState } from './inspect-session.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/**
 * The Inspect page while nothing is open: file pickers, a privacy note and the error from the last
 * attempt.
 */
export function InspectEmptyState({
  inspector,
  state: { problem },
}: {
  readonly inspector: InspectSession
  readonly state: InspectorState
}) {
  const t = useT(inspectTexts)
  const files = useRef<HTMLInputElement>(null)
  const dir = useRef<HTMLInputElement>(null)
  // React does not support the `webkitdirectory` attribute.
  useEffect(() => dir.current?.setAttribute('webkitdirectory', ''), [])
  const handleFiles = (event: ChangeEvent<HTMLInputElement>): void => {
    const { files: chosen } = event.target
    if (chosen !== null && chosen.length > 0) void inspector.open(collectPickedFiles(chosen))
    event.target.value = ''
  }
  return (
    <div className={styles.open}>
      <h2 className={styles.title}>{t('openTitle')}</h2>
      <p>{t('openWhat')}</p>
      <div className={styles.drop}>
        <p>{t('openDrop')}</p>
        <div className={styles.row}>
          <button
            type="button"
            className={`${controls.button} ${controls.solid}`}
            onClick={() => dir.current?.click()}
          >
            {t('chooseDir')}
          </button>
          <button type="button" className={controls.button} onClick={() => files.current?.click()}>
            {t('chooseFiles')}
          </button>
        </div>
        <input ref={dir} type="file" hidden multiple aria-label={t('chooseDir')} onChange={handleFiles} />
        <input ref={files} type="file" hidden multiple aria-label={t('chooseFiles')} onChange={handleFiles} />
      </div>
      {problem !== null && (
        <p role="alert" className={styles.problem}>
          {t(problem.kind)}
          {problem.reason !== '' && <code>{problem.reason}</code>}
        </p>
      )}
      <p className={styles.note}>{t('staysHere')}</p>
    </div>
  )
}
