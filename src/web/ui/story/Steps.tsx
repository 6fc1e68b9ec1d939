import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { GUIDE } from '../kit/guide-texts.ts'
import type { NamedPlace } from './places.ts'
import styles from './Steps.module.css'

/** How far the reader is: one segment for each stop of a story, or for each story of a lecture. Those that were seen lead back. */
export function Steps({ places }: { readonly places: readonly NamedPlace[] }) {
  const t = useT(GUIDE)
  const session = useSession()
  const here = places.findIndex(({ isHere }) => isHere)
  if (places.length === 0) return null
  return (
    <ol className={styles.steps} aria-label={t('steps')}>
      {places.map(({ id, name, isHere, go }, place) => (
        <li key={id}>
          <button
            type="button"
            data-place={isHere ? 'here' : place < here ? 'before' : 'after'}
            aria-current={isHere ? 'step' : undefined}
            aria-label={name ?? t('step', { n: place + 1, of: places.length })}
            title={name ?? undefined}
            disabled={name === null}
            onClick={() => go(session)}
          />
        </li>
      ))}
    </ol>
  )
}
