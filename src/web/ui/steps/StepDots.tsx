import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { StoryNavItem } from './nav-items.ts'
import styles from './StoryProgressBar.module.css'

/**
 * Progress bar with a segment for each story step, or for each story of a playlist. Segments already seen are
 * clickable.
 */
export function StoryProgressBar({ items }: { readonly items: readonly StoryNavItem[] }) {
  const t = useT('guide')
  const session = useSession()
  const here = items.findIndex(({ isCurrent }) => isCurrent)
  if (items.length === 0) return null
  return (
    <ol className={styles.steps} aria-label={t('steps')}>
      {items.map(({ id, name, isCurrent, event }, index) => (
        <li key={id}>
          <button
            type="button"
            data-position={isCurrent ? 'here' : index < here ? 'before' : 'after'}
            aria-current={isCurrent ? 'step' : undefined}
            aria-label={name ?? t('step', { n: index + 1, of: items.length })}
            title={name ?? undefined}
            disabled={name === null}
            onClick={() => event(session)}
          />
        </li>
      ))}
    </ol>
  )
}
