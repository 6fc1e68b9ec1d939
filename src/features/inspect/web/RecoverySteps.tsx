import { Play } from 'lucide-react'

import { formatRecoveryCommands, describeRecoveryPlan } from '../i18n/inspect-report.ts'
import { groupRecoveryStepsByMachine, usesMarkCompacted } from '../model/recovery-plan.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { DryRunStatus } from './DryRunStatus.tsx'
import { type AdviceStep, stepsBeforeRecovery } from '../model/advice.ts'
import { AdviceSteps, CopyableShellCommands, CopyButton } from './AdviceSection.tsx'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/**
 * Shows the recovery plan for a cluster that cannot recover on its own: the commands for each machine, tested in the
 * simulator before they are shown.
 */
export function RecoverySteps({
  inspector,
  advice = [],
}: {
  readonly inspector: InspectSession
  /** The advice that the plan details. Its less destructive steps are shown first. */
  readonly advice?: readonly AdviceStep[]
}) {
  const t = useT(inspectTexts)
  const response = useWorkerQuery({ about: 'recovery' }, (query) => inspector.query(query)).data
  if (response === null) return <p role="status">{t('planPending')}</p>
  if (!response.ok) return <p role="alert">{t('planFails', { problem: response.error })}</p>
  const { recovery } = response.value
  if (recovery === null) return null
  const { plan, trial } = recovery
  return (
    <section aria-label={t('planSteps')}>
      {plan.strategy !== 'start' && <AdviceSteps steps={stepsBeforeRecovery(advice)} />}
      {describeRecoveryPlan(recovery, t).map((text) => (
        <p key={text}>{text}</p>
      ))}
      <p className={styles.labRow}>
        {!('problem' in trial) && (
          <button
            type="button"
            className={`${controls.button} ${controls.solid}`}
            onClick={() => void inspector.playDryRun(trial, { to: null, recovers: true })}
          >
            <Play size={16} aria-hidden /> {t('planPlay')}
          </button>
        )}
        <CopyButton
          text={formatRecoveryCommands(plan, t)}
          className={controls.button ?? ''}
          label="copyAll"
        />
      </p>
      <DryRunStatus inspector={inspector} hasCommands />
      <p>{t('ownFlags')}</p>
      {groupRecoveryStepsByMachine(plan).map(({ on, steps }, machineIndex) => (
        <section key={machineIndex}>
          <h4 className={styles.machine}>{t('onMachine', { name: on })}</h4>
          <ol className={styles.points}>
            {steps.map(({ action, member, command }, i) => (
              <li key={i}>
                {t(`does-${action}`, { member })}
                <CopyableShellCommands text={command} quiet />
              </li>
            ))}
          </ol>
        </section>
      ))}
      {usesMarkCompacted(plan) && <p>{t('lossWarning')}</p>}
    </section>
  )
}
