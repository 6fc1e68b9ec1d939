import { useRef } from 'react'

import { useLiveMode } from '../kit/use-live-mode.ts'
import { useT } from '../kit/use-t.ts'
import controls from '../kit/controls.module.css'
import styles from './CaptionBar.module.css'
import { useBorrowedFocus } from '../kit/focus.ts'
import { KEYMAP } from '../../session/keymap.ts'
import { useShortcuts, isTargetIn } from '../shared/use-shortcuts.ts'
import { useShortNames, useSession, useStepSelector } from '../../session/session-context.tsx'

/** Moves the step player through the stages of a followed write, with buttons or the arrow keys. Escape closes it. */
export function WriteStepper() {
  const t = useShortNames(useT('why'))
  const live = useLiveMode()
  const session = useSession()
  const { sequence, index: current } = useStepSelector(({ context }) => context)
  const stages = sequence?.kind === 'write' ? sequence.stages : []
  const move = (by: number): void => session.sendToPlayer({ type: by < 0 ? 'BACK' : 'NEXT' })
  const close = (): void => session.sendToPlayer({ type: 'CLOSE' })
  const next = useRef<HTMLButtonElement>(null)
  useBorrowedFocus(next)
  useShortcuts(KEYMAP, (event) =>
    isTargetIn(event, '[role=tablist], [role=slider], [role=toolbar]')
      ? {}
      : { stepWrite: (key) => move(key === 'ArrowLeft' ? -1 : 1), closeWrite: close },
  )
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
        onClick={() => move(-1)}
      >
        ←
      </button>
      <button
        type="button"
        ref={next}
        className={button}
        aria-label={t('nextStage')}
        aria-disabled={current === stages.length - 1}
        onClick={() => move(1)}
      >
        →
      </button>
      <span role="status" aria-live={live}>
        {t('stageOf', { number: current + 1, count: stages.length, label })}
      </span>
      <button type="button" className={button} aria-label={t('stopFollowing')} onClick={close}>
        ×
      </button>
    </div>
  )
}
