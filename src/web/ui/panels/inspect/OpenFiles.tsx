import { type ChangeEvent, useEffect, useRef } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { PastedRefusal } from '../../../../model/diagnose/read-pasted.ts'
import controls from '../../kit/controls.module.css'
import { filesOf } from './chosen-files.ts'
import styles from './InspectLens.module.css'
import type { InspectSession, InspectorState, Problem } from './inspector.ts'
import { inspectTexts, pastedTexts } from './inspect-texts.ts'
import { PasteText } from './PasteText.tsx'

/** Nothing is open: what can be, what becomes of it, and what was wrong with the last attempt. */
export function OpenFiles({
  inspector,
  state: { problem, draft },
}: {
  readonly inspector: InspectSession
  readonly state: InspectorState
}) {
  const t = useT(inspectTexts)
  const words = useT(pastedTexts)
  const files = useRef<HTMLInputElement>(null)
  const dir = useRef<HTMLInputElement>(null)
  // React knows no such attribute.
  useEffect(() => dir.current?.setAttribute('webkitdirectory', ''), [])
  const take = (event: ChangeEvent<HTMLInputElement>): void => {
    const { files: chosen } = event.target
    if (chosen !== null && chosen.length > 0) void inspector.open(filesOf(chosen))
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
        <input ref={dir} type="file" hidden multiple aria-label={t('chooseDir')} onChange={take} />
        <input ref={files} type="file" hidden multiple aria-label={t('chooseFiles')} onChange={take} />
      </div>
      <PasteText inspector={inspector} text={draft} />
      {problem !== null && (
        <p role="alert" className={styles.problem}>
          {isOfText(problem.kind) ? words(problem.kind) : t(problem.kind)}
          {problem.reason !== '' && <code>{problem.reason}</code>}
        </p>
      )}
      <p className={styles.note}>{t('staysHere')}</p>
    </div>
  )
}

function isOfText(kind: Problem['kind']): kind is PastedRefusal {
  return kind === 'unknown' || kind === 'cut' || kind === 'tooLong'
}
