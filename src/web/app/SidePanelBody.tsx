import { use } from 'react'

import { useApp, useSession } from '../session/session-context.tsx'
import { useWhyCard } from '../ui/kit/why-context.tsx'
import { LazyClientForm } from '../ui/stage/lazy-controls.ts'
import { StageFooter } from '../ui/stage/StageFooter.tsx'
import { LazyWhyCard } from '../ui/explain/LazyWhyCard.tsx'
import { EventsDrawer } from './EventsDrawer.tsx'
import { PanelSlotContext } from './PanelHost.tsx'
import styles from './MainLayout.module.css'

/**
 * Content of the side panel: the panel tabs above the event log. On small screens an open why-card or the client form
 * replaces them.
 */
export function SidePanelBody({
  coverable,
  events,
  form = false,
  showsActions = false,
}: {
  readonly coverable: boolean
  readonly events: boolean
  readonly form?: boolean
  /** Whether to dock the actions for the current selection above the panel. */
  readonly showsActions?: boolean
}) {
  const why = useWhyCard()
  const slotRef = use(PanelSlotContext)
  const session = useSession()
  const hasMoment = useApp((state) => state.moment !== null)
  const showsWhyCard = coverable && why.target !== null
  const covered = showsWhyCard || form
  return (
    <div className={styles.panel}>
      {showsActions && <StageFooter docked />}
      {hasMoment && covered && (
        <div className={styles.why}>
          {showsWhyCard ? <LazyWhyCard /> : <LazyClientForm onSent={() => session.select(null)} />}
        </div>
      )}
      {hasMoment && !covered && <div className={styles.panelSlot} ref={slotRef} />}
      {hasMoment && !covered && events && <EventsDrawer />}
    </div>
  )
}
