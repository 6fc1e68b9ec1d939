import { use, useEffect, useState } from 'react'

import { useApp, useIsInTour, useSession } from '../../session/session-context.tsx'
import { selectTourStep, TOUR_STEPS, type TourStep } from '../../session/tour.ts'
import controls from '../kit/controls.module.css'
import { focusPlayButton } from '../kit/focus.ts'
import { useT } from '../kit/use-t.ts'
import { ColumnContext } from '../shared/column-context.ts'
import styles from './TourGuide.module.css'
import { CaptionAnnouncer } from '../captions/CaptionBar.tsx'

/** Milliseconds for which the caption of the last action's outcome stays before the next step takes its place. */
const OUTCOME_MS = 3500

/** Returns the step to show, or null while the reader is watching, outside the cluster view, or not on the tour. */
export function useTourStep(): TourStep | null {
  const isInTour = useIsInTour()
  const step = useApp((state) =>
    isInTour && state.view.stage.kind === 'cluster' ? selectTourStep(state) : null,
  )
  const actions = useApp(({ run }) => run.userActions.length)
  const key = step === null ? null : `${step.kind} ${actions}`
  const [due, setDue] = useState<string | null>(null)
  useEffect(() => {
    const timer = setTimeout(() => setDue(key), key === null ? 0 : OUTCOME_MS)
    return () => clearTimeout(timer)
  }, [key])
  return actions === 0 || due === key ? step : null
}

/** Asks for the next gesture, in place of the caption. The style sheet makes the control for it pulse. */
export function TourGuide({ step }: { readonly step: TourStep }) {
  const t = useT('tour')
  const session = useSession()
  const { kind } = step
  const fact = kind === 'write' ? t('write fact', step) : t(`${kind} fact`)
  const facts = { ...step, hasColumn: use(ColumnContext) }
  const task = kind === 'partition' || kind === 'heal' ? t(`${kind} task`) : t(`${kind} task`, facts)
  useEffect(() => {
    if (kind === 'end') session.completeTour()
  }, [session, kind])
  return (
    <section className={styles.guide} aria-label={t('name')} data-tour-step={kind}>
      <p key={kind} data-narration="">
        <b>{fact}</b> <span>{task}</span>
      </p>
      <CaptionAnnouncer text={`${fact} ${task}`} />
      <div>
        <span>{t('progress', { n: TOUR_STEPS.indexOf(kind) + 1, of: TOUR_STEPS.length })}</span>
        <button
          type="button"
          className={controls.link}
          aria-keyshortcuts="e"
          onClick={() => {
            // The button is about to disappear.
            focusPlayButton()
            session.endTour()
          }}
        >
          {t(kind === 'end' ? 'finish' : 'skip')}
        </button>
      </div>
    </section>
  )
}
