import { X } from 'lucide-react'

import { formatStepCaption } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { useT } from '../kit/use-t.ts'
import { isAtLastStep } from '../../session/steps/step-machine.ts'
import { useSession, useStepSelector } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { useWhyCard } from '../shared/why-context.tsx'
import { StepStrip } from '../steps/StepStrip.tsx'
import styles from './ShowMe.module.css'

/** Shows the caption and the controls of the demo that is playing. Its last frame offers the what-if. */
export function DemoStrip() {
  const t = useT()
  const session = useSession()
  const why = useWhyCard()
  const context = useStepSelector((now) => now.context)
  const { sequence, index } = context
  if (sequence?.kind !== 'demo') return null
  const whatIf = isAtLastStep(context) ? sequence.whatIf : null
  const event = sequence.steps[index]?.explains
  return (
    <StepStrip label={t('showMe.demo')}>
      {whatIf !== null && (
        <button
          type="button"
          className={`${controls.button} ${controls.solid} ${styles.whatIf}`}
          data-what-if=""
          onClick={({ currentTarget }) => {
            // This button is about to go, and would take the focus with it.
            currentTarget.parentElement?.querySelector<HTMLElement>('[aria-keyshortcuts=ArrowRight]')?.focus()
            void session.playWhatIf()
          }}
        >
          {partsToPlainText(formatStepCaption(whatIf, t.lang))}
        </button>
      )}
      {event !== undefined && (
        <button
          type="button"
          className={`${controls.link} ${styles.why}`}
          onClick={() => why.open({ kind: 'event', event })}
        >
          {t('why.why')}
        </button>
      )}
      <button
        type="button"
        className={`${controls.quiet} ${styles.end}`}
        aria-label={t('showMe.end')}
        aria-keyshortcuts="Escape"
        title={t('showMe.end')}
        onClick={() => {
          document.querySelector<HTMLElement>('[data-current-demo]')?.focus()
          void session.endDemo()
        }}
      >
        <X size={18} aria-hidden />
      </button>
    </StepStrip>
  )
}
