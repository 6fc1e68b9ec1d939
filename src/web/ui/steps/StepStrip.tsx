import { ArrowRight } from 'lucide-react'
import type { ReactNode } from 'react'

import { formatStepCaption } from '../../../i18n/captions.ts'
import { useT } from '../kit/use-t.ts'
import { isAtLastStep } from '../../session/steps/step-machine.ts'
import { useSession, useStepSelector } from '../../session/session-context.tsx'
import { splitCaption } from '../captions/split-caption.ts'
import { RichText } from '../shared/RichText.tsx'
import { BackButton, NextButton, ReplayButton } from './StepButtons.tsx'
import { StepDots } from './StepDots.tsx'
import styles from './StepStrip.module.css'

/** Shows the caption of the step that the player is at, above Back, the dots, Next, Replay and `children`. */
export function StepStrip({
  label,
  className = '',
  children,
}: {
  readonly label: string
  readonly className?: string | undefined
  readonly children: ReactNode
}) {
  const t = useT('guide')
  const session = useSession()
  const { context, value } = useStepSelector((now) => now)
  const { sequence, index } = context
  const caption = sequence?.steps[index]?.caption
  if (sequence === null || caption == null) return null
  const { headline, detail } = splitCaption(formatStepCaption(caption, t.lang))
  const isLast = isAtLastStep(context)
  return (
    <section
      className={`${styles.strip} ${className}`}
      aria-label={label}
      data-player={value}
      data-last={isLast || undefined}
    >
      <p className={styles.caption} data-narration="" aria-live="polite">
        <span key={`${index} headline`} className={styles.headline}>
          <RichText parts={headline} />
        </span>
        <span key={`${index} detail`} className={styles.detail}>
          <RichText parts={detail} />
        </span>
      </p>
      <div className={styles.controls}>
        {/* A disabled button would lose the focus. */}
        <BackButton
          className={styles.arrow}
          aria-disabled={index === 0}
          onClick={() => session.sendToPlayer({ type: 'BACK' })}
        />
        <StepDots
          steps={sequence.steps.map((_, i) => ({
            name: null,
            go: () => session.sendToPlayer({ type: 'GO', index: i }),
          }))}
          current={index}
        />
        <NextButton
          className={`${styles.arrow} ${styles.next}`}
          aria-label={t('next')}
          title={t('next')}
          aria-disabled={isLast}
          onClick={() => !isLast && session.sendToPlayer({ type: 'NEXT' })}
        >
          <ArrowRight size="1.2em" aria-hidden />
        </NextButton>
        <ReplayButton className={styles.replay} onClick={() => session.sendToPlayer({ type: 'REPLAY' })} />
        {children}
      </div>
    </section>
  )
}
