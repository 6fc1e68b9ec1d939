import { HANDHELD_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { useT } from '../kit/use-t.ts'
import styles from './StepDots.module.css'

/** A step that the user can go to. */
export interface StepDot {
  /** Its name, or null to call it by its number. */
  readonly name: string | null
  /** Null while the step is out of reach. */
  readonly go: (() => void) | null
}

/** Shows a dot for each step of a story or a demo, filled up to the `current` index. */
export function StepDots({
  steps,
  current,
}: {
  readonly steps: readonly StepDot[]
  readonly current: number
}) {
  const t = useT('guide')
  // Too small to tap, or too many for the width. Back and Next reach the same steps.
  const isCompact = useMediaQuery(`(pointer: coarse), ${HANDHELD_MEDIA_QUERY}`)
  if (steps.length === 0) return null
  return (
    <ol className={styles.dots} aria-label={t('steps')} data-compact={isCompact || undefined}>
      {steps.map(({ name, go }, index) => (
        <li key={index}>
          <button
            type="button"
            data-position={index === current ? 'here' : index < current ? 'before' : 'after'}
            aria-current={index === current ? 'step' : undefined}
            aria-label={name ?? t('step', { n: index + 1, of: steps.length })}
            title={name ?? undefined}
            disabled={go === null || isCompact}
            onClick={go ?? undefined}
          />
        </li>
      ))}
    </ol>
  )
}
