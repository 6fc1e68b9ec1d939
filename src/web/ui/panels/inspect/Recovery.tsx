import { Play } from 'lucide-react'

import { planLines, planWords } from '../../../i18n/inspect-words.ts'
import { useT } from '../../../i18n/use-t.ts'
import { byMachine, tellsOfLoss } from '../../../../model/data-dirs/recovery-plan.ts'
import controls from '../../kit/controls.module.css'
import { useWorkerQuery } from '../../kit/use-worker-query.ts'
import styles from './InspectLens.module.css'
import type { InspectSession } from './inspector.ts'
import { inspectTexts } from './inspect-texts.ts'
import { Rehearsed } from './Rehearsed.tsx'
import { Commands, CopyButton } from './Advised.tsx'

/** How a cluster comes back that cannot do so by itself: commands for its own machines, which were played before they are shown. */
export function Recovery({ inspector }: { readonly inspector: InspectSession }) {
  const t = useT(inspectTexts)
  const asked = useWorkerQuery({ about: 'recovery' }, (query) => inspector.ask(query)).data
  if (asked === null) return <p role="status">{t('planComes')}</p>
  if (!asked.ok) return <p role="alert">{t('planFails', { problem: asked.error })}</p>
  const { recovery } = asked.value
  if (recovery === null) return null
  const { plan, tried } = recovery
  return (
    <section aria-label={t('planSteps')}>
      {planWords(recovery, t).map((text) => (
        <p key={text}>{text}</p>
      ))}
      <p className={styles.labRow}>
        {!('problem' in tried) && (
          <button
            type="button"
            className={`${controls.button} ${controls.solid}`}
            onClick={() => void inspector.playRun(tried, { to: null, recovers: true })}
          >
            <Play size={16} aria-hidden /> {t('planPlay')}
          </button>
        )}
        <CopyButton text={planLines(plan, t)} look={controls.button ?? ''} label="copyAll" />
      </p>
      <Rehearsed inspector={inspector} hasCommands />
      <p>{t('ownFlags')}</p>
      {byMachine(plan).map(({ on, steps }, place) => (
        <section key={place}>
          <h4 className={styles.machine}>{t('onMachine', { name: on })}</h4>
          <ol className={styles.points}>
            {steps.map(({ does, member, command }, i) => (
              <li key={i}>
                {t(`does-${does}`, { member })}
                <Commands text={command} quiet />
              </li>
            ))}
          </ol>
        </section>
      ))}
      {tellsOfLoss(plan) && <p>{t('tellsOfLoss')}</p>}
    </section>
  )
}
