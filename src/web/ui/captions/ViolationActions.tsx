import { useT } from '../kit/use-t.ts'
import { useApp, useSession, useCapabilities } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import controls from '../kit/controls.module.css'
import styles from './CaptionBar.module.css'

/** The action under an invariant violation: seek to where the disabled safety rule first mattered. */
export function ViolationActions() {
  const t = useT()
  const session = useSession()
  const { canNavigate } = useCapabilities()
  const hasDisabledRules = useApp(({ run }) => run.recording?.config.rulesOff.length !== 0)
  if (!hasDisabledRules || !canNavigate) return null
  const rewind = async (): Promise<void> => {
    session.showNotice('info', t((await seekToViolationCause(session)) ? 'why.causeHere' : 'why.noCause'))
  }
  return (
    <p className={styles.note}>
      <button type="button" className={controls.link} onClick={() => void rewind()}>
        {t('why.toCause')}
      </button>
    </p>
  )
}

/**
 * Pauses at the point where the run first diverges from one with all safety rules enabled. Returns false if they do not
 * diverge.
 */
export async function seekToViolationCause(session: Session): Promise<boolean> {
  const a = session.recording()
  const b = { ...a, config: { ...a.config, rulesOff: [] } }
  const divergence = await session.query({ kind: 'find-divergence', a, b, until: session.playhead() })
  if (!divergence.ok || divergence.value === null) return false
  session.pause()
  await session.seek(posAtEndOfInstant(divergence.value))
  return true
}
