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
  if (steps.length === 0) return null
  return (
    <ol className={styles.dots} aria-label={t('steps')}>
      {steps.map(({ name, go }, index) => (
        <li key={index}>
          <button
            type="button"
            data-position={index === current ? 'here' : index < current ? 'before' : 'after'}
            aria-current={index === current ? 'step' : undefined}
            aria-label={name ?? t('step', { n: index + 1, of: steps.length })}
            title={name ?? undefined}
            disabled={go === null}
            onClick={go ?? undefined}
          />
        </li>
      ))}
    </ol>
  )
}
