import { useApp } from '../session/session-context.tsx'
import { LazyWhyCard } from '../ui/explain/LazyWhyCard.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { EventsDrawer } from './EventsDrawer.tsx'
import styles from './MainLayout.module.css'
import { PanelSlot } from './PanelHost.tsx'

const ClusterSummary = lazyComponent(async () => (await import('./ClusterSummary.tsx')).ClusterSummary)

/** Content of the side panel: the cluster summary, the panel tabs and the event log, or a why-card in their place. */
export function SidePanelBody({
  showsWhyCard,
  hasSummary,
  hasEvents,
}: {
  readonly showsWhyCard: boolean
  readonly hasSummary: boolean
  readonly hasEvents: boolean
}) {
  const hasMoment = useApp((state) => state.moment !== null)
  if (!hasMoment) return <div className={styles.panel} />
  return (
    <div className={styles.panel}>
      {showsWhyCard ? (
        <div className={styles.why}>
          <LazyWhyCard />
        </div>
      ) : (
        <>
          {hasSummary && (
            <div className={styles.summary}>
              <ClusterSummary />
            </div>
          )}
          <PanelSlot />
          {hasEvents && <EventsDrawer />}
        </>
      )}
    </div>
  )
}
