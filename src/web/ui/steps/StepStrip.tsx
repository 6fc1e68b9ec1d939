import { ArrowRight } from 'lucide-react'
import type { ReactNode } from 'react'

import { formatStepCaption } from '../../../i18n/captions.ts'
import { useT } from '../kit/use-t.ts'
import { isAtLastStep } from '../../session/steps/step-machine.ts'
import { allowsNavigation } from '../../session/methods/embed-locks.ts'
import { useApp, useSession, useStepSelector } from '../../session/session-context.tsx'
import { splitCaption } from '../captions/split-caption.ts'
import { RichText } from '../shared/RichText.tsx'
import { BackButton, NextButton, ReplayButton } from './StepButtons.tsx'
import { StepDots } from './StepDots.tsx'
import styles from './StepStrip.module.css'

/** Shows the caption of the step that the player is at, above Back, the dots, Next, Replay and `children`. */
export function StepStrip({
  label,
  className = '',
  prompt,
  children,
}: {
  readonly label: string
  readonly className?: string | undefined
  /** Something for the reader to do, beside or below the caption. */
  readonly prompt?: ReactNode
  readonly children: ReactNode
}) {
  const t = useT('guide')
  const { player } = useSession()
  const { context, value } = useStepSelector((now) => now)
  const hasControls = useApp(({ view }) => view.embed === null || allowsNavigation(view.embed))
  const { sequence, index } = context
  const caption = sequence?.steps[index]?.caption
  if (sequence === null || caption == null) return null
  const { headline, detail } = splitCaption(formatStepCaption(caption, t.lang))
  const isLast = isAtLastStep(context)
  const count = sequence.kind === 'tour' ? sequence.count : sequence.steps.length
  return (
    <section
      className={`${styles.strip} ${className}`}
      aria-label={label}
      data-player={value}
      data-last={index + 1 === count || undefined}
    >
      <p className={styles.caption} data-narration="" aria-live="polite">
        <span key={`${index} headline`} className={styles.headline}>
          <RichText parts={headline} />
        </span>
        <span key={`${index} detail`} className={styles.detail}>
          <RichText parts={detail} />
        </span>
      </p>
      {prompt && <div className={styles.prompt}>{prompt}</div>}
      {hasControls && (
        <div className={styles.controls}>
          {/* A disabled button would lose the focus. */}
          <BackButton
            className={styles.arrow}
            aria-disabled={index === 0}
            onClick={() => player.send({ type: 'BACK' })}
          />
          <StepDots
            steps={Array.from({ length: count }, (_, i) => ({
              name: null,
              go: i < sequence.steps.length ? () => player.send({ type: 'GO', index: i }) : null,
            }))}
            current={index}
          />
          <NextButton
            className={`${styles.arrow} ${styles.next}`}
            aria-label={t('next')}
            title={t('next')}
            aria-disabled={isLast}
            onClick={() => !isLast && player.send({ type: 'NEXT' })}
          >
            <ArrowRight size="1.2em" aria-hidden />
          </NextButton>
          <ReplayButton className={styles.replay} onClick={() => player.send({ type: 'REPLAY' })} />
          {children}
        </div>
      )}
    </section>
  )
}
