import { ErrorBoundary } from '../../ui/kit/ErrorBoundary.tsx'
import { useWhyCard } from '../../ui/shared/why-context.tsx'
import { WhyCard } from '../deferred.ts'
import styles from './WhyDock.module.css'

/** Holds the open why-card on a page without the column: beside the stage, below it, or as a phone's sheet. */
export function WhyDock({ place }: { readonly place: 'beside' | 'below' | 'sheet' }) {
  if (useWhyCard().target === null) return null
  return (
    <div className={styles.dock} data-why={place} data-sheet={place === 'sheet' || undefined}>
      <ErrorBoundary>
        <WhyCard />
      </ErrorBoundary>
    </div>
  )
}
