import { ChevronDown, ChevronUp } from 'lucide-react'
import { useId, useState } from 'react'

import { useT } from '../../ui/kit/use-t.ts'
import { EventFeed } from '../../ui/captions/EventFeed.tsx'
import styles from './EventsDrawer.module.css'
import { writeBrowserStorage, readBrowserStorage } from '../../session/store/browser-storage.ts'

/** Collapsible drawer below the side panel that shows the event log. Closed by default. */
export function EventsDrawer() {
  const t = useT()
  const id = useId()
  const [open, setOpen] = useState(() => readBrowserStorage('events') === 'open')
  const toggle = (): void => {
    setOpen(!open)
    writeBrowserStorage('events', open ? 'closed' : 'open')
  }
  return (
    <div className={`${styles.drawer} ${open ? styles.open : ''}`}>
      <button className={styles.bar} type="button" aria-expanded={open} aria-controls={id} onClick={toggle}>
        {t('shell.allEvents')}
        {open ? <ChevronDown size={16} aria-hidden /> : <ChevronUp size={16} aria-hidden />}
      </button>
      <div id={id} className={styles.body} hidden={!open}>
        {open && <EventFeed />}
      </div>
    </div>
  )
}
