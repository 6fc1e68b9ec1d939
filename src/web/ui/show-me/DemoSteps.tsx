import { useId } from 'react'

import { useSession, useStepSelector } from '../../session/session-context.tsx'
import { getStoryStep } from '../../session/steps/step-machine.ts'
import styles from '../activities/ActivityList.module.css'
import { RowSummary } from '../activities/RowSummary.tsx'
import { toHeadline } from '../captions/split-caption.ts'
import { useT } from '../kit/use-t.ts'

/** A demo's steps so far, in the place of *What happened*. A click goes to a step. */
export function DemoSteps() {
  const t = useT('showMe')
  const session = useSession()
  const titleId = useId()
  const steps = useStepSelector(({ context }) => context.sequence?.steps)
  const { first = 0, slot = -1 } = useStepSelector(({ context }) => getStoryStep(context)?.track) ?? {}
  return (
    <section className={styles.region} aria-labelledby={titleId}>
      <div className={styles.header}>
        <h2 id={titleId}>{t('steps')}</h2>
      </div>
      <ol className={`${styles.list} ${styles.steps}`}>
        {steps?.slice(first, first + slot + 1).map(({ caption }, i) => (
          <li key={i}>
            <button
              type="button"
              className={styles.line}
              aria-current={i === slot ? 'step' : undefined}
              onClick={() => session.sendToPlayer({ type: 'GO', index: first + i })}
            >
              <RowSummary text={{ title: toHeadline(caption).map((part) => ({ ...part, strong: false })) }} />
            </button>
          </li>
        ))}
      </ol>
    </section>
  )
}
