import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { selectKeyToRead, sendRevisionLine } from './revision-line.ts'
import styles from '../Stage.module.css'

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
