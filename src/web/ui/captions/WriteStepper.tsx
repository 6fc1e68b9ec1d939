import { useEffect, useEffectEvent, useRef } from 'react'

import { useT } from '../kit/use-t.ts'
import controls from '../kit/controls.module.css'
import { isOverlayOpen } from '../kit/overlay.ts'
import styles from './CaptionBar.module.css'
import type { FollowedWrite } from './use-followed-write.ts'
import { useBorrowedFocus } from '../kit/use-borrowed-focus.ts'

/** Steps through the stages of one write with buttons or the arrow keys. Escape closes it. */
export function WriteStepper({ write: { stages, current, goTo, close } }: { readonly write: FollowedWrite }) {
  const t = useT('why')
  const next = useRef<HTMLButtonElement>(null)
  useBorrowedFocus(next)
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const { key, target } = event
    const isTaken =
      target instanceof Element &&
      target.closest('input, textarea, select, dialog, [role=tablist], [role=slider], [role=toolbar]') !==
        null
    if (isTaken || isOverlayOpen() || event.altKey || event.ctrlKey || event.metaKey) return
    if (key === 'Escape') close()
    else if (key === 'ArrowLeft' || key === 'ArrowRight') goTo(current + (key === 'ArrowLeft' ? -1 : 1))
    else return
    event.preventDefault()
    event.stopPropagation()
  })
  useEffect(() => {
    // Capturing gets the keys before the page's own shortcuts do.
    addEventListener('keydown', onKeyDown, { capture: true })
    return () => removeEventListener('keydown', onKeyDown, { capture: true })
  }, [])
  const step = stages[current]
  if (step === undefined) return null
  const { stage, member, entry, revision = 0 } = step
  const label = t(`stage.${stage}`, { member, index: entry?.index ?? 0, revision })
  const button = `${controls.quiet} ${styles.stepButton}`
  return (
    <div className={styles.stepper} role="group" aria-label={t('follow')}>
      <button
        type="button"
        className={button}
        aria-label={t('previousStage')}
        aria-disabled={current === 0}
        onClick={() => goTo(current - 1)}
      >
        ←
      </button>
      <button
        type="button"
        ref={next}
        className={button}
        aria-label={t('nextStage')}
        aria-disabled={current === stages.length - 1}
        onClick={() => goTo(current + 1)}
      >
        →
      </button>
      <span role="status">{t('stageOf', { number: current + 1, count: stages.length, label })}</span>
      <button type="button" className={button} aria-label={t('stopFollowing')} onClick={close}>
        ×
      </button>
    </div>
  )
}
