import { ChevronLeft, ChevronRight } from 'lucide-react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { moveRevisionLine, selectKeyToRead, sendRevisionLine } from './revision-line.ts'
import styles from '../Stage.module.css'

/** Buttons that move the line without dragging. */
const STEPS = [
  [-1, 'earlierRevision', ChevronLeft],
  [1, 'laterRevision', ChevronRight],
] as const

/** While the user places the read line or the compaction line, says how, in place of the caption. */
export function LinePrompt() {
  const t = useT('stage')
  const session = useSession()
  const line = useApp(({ view }) => view.line)
  const key = useApp(selectKeyToRead)
  if (line === null) return null
  return (
    <div className={`${styles.hint} ${styles.linePrompt}`}>
      <span>{t(`drag ${line.kind}`)}</span>
      {STEPS.map(([by, label, Icon]) => (
        <button
          key={by}
          type="button"
          className={styles.act}
          aria-label={t(label)}
          title={t(label)}
          onClick={() => moveRevisionLine(session, line.kind, line.revision + by)}
        >
          <Icon size={16} aria-hidden />
        </button>
      ))}
      <button
        type="button"
        className={`${styles.act} ${styles.solid}`}
        onClick={() => sendRevisionLine(session, line)}
      >
        {t(`confirm ${line.kind}`, { ...line, key })}
      </button>
      <button type="button" className={styles.act} onClick={() => session.setView({ line: null })}>
        {t('cancel')}
      </button>
    </div>
  )
}
