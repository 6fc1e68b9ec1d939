import { use } from 'react'

import { useApp, useSession } from '../session/session-context.tsx'
import { useWhy } from '../ui/kit/why-context.tsx'
import { ClientForm } from '../ui/stage/late-parts.ts'
import { StageFoot } from '../ui/stage/StageFoot.tsx'
import { WhyCard } from '../ui/explain/why-cards.tsx'
import { EventsDrawer } from './EventsDrawer.tsx'
import { PlaceOfLenses } from './LensHome.tsx'
import styles from './Shell.module.css'

/** Lenses over the feed; where there is no room elsewhere, an open why-card or the client's form takes their place. */
export function LensBody({
  coverable,
  events,
  form = false,
  foot = false,
}: {
  readonly coverable: boolean
  readonly events: boolean
  readonly form?: boolean
  /** What can be done to the selection stands over it. */
  readonly foot?: boolean
}) {
  const why = useWhy()
  const place = use(PlaceOfLenses)
  const session = useSession()
  const shown = useApp((state) => state.moment !== null)
  const asked = coverable && why.target !== null
  const covered = asked || form
  return (
    <div className={styles.lens}>
      {foot && <StageFoot docked />}
      {shown && covered && (
        <div className={styles.why}>
          {asked ? <WhyCard /> : <ClientForm onSent={() => session.select(null)} />}
        </div>
      )}
      {shown && !covered && <div className={styles.lenses} ref={place} />}
      {shown && !covered && events && <EventsDrawer />}
    </div>
  )
}
