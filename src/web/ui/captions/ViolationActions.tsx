import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { applySettingChange, ENABLE_ALL_RULES } from '../../../model/recording/setting-change.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import controls from '../kit/controls.module.css'
import styles from './CaptionBar.module.css'
import { useCommands } from '../kit/use-commands.ts'

/**
 * Actions shown under an invariant violation: seek to where the disabled safety rule first mattered, or compare with a
 * run that has it enabled.
 */
export function ViolationActions() {
  const t = useT()
  const session = useSession()
  const hasDisabledRules = useApp(
    ({ run, view }) => view.embed === null && run.recording?.config.rulesOff.length !== 0,
  )
  const commands = useCommands('violation')
  if (!hasDisabledRules) return null
  const rewind = async (): Promise<void> => {
    session.showNotice('info', t((await seekToViolationCause(session)) ? 'why.causeHere' : 'why.noCause'))
  }
  return (
    <p className={styles.note}>
      <button type="button" className={controls.link} onClick={() => void rewind()}>
        {t('why.toCause')}
      </button>
      {commands.map(({ label, run }) => (
        <span key={label}>
          {' · '}
          <button type="button" className={controls.link} onClick={run}>
            {label}
          </button>
        </span>
      ))}
    </p>
  )
}

/**
 * Pauses at the point where the run first diverges from one with all safety rules enabled. Returns false if they do not
 * diverge.
 */
export async function seekToViolationCause(session: Session): Promise<boolean> {
  const a = session.recording()
  const withAllRules = applySettingChange(a, ENABLE_ALL_RULES)
  if (!withAllRules.ok) return false
  const comparison = await session.query({
    kind: 'compare-runs',
    a,
    b: withAllRules.value,
    until: session.playhead(),
  })
  const divergence = comparison.ok ? comparison.value.divergence : null
  if (divergence === null) return false
  session.pause()
  await session.seek(posAtEndOfInstant(divergence.at))
  return true
}
