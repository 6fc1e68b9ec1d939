import type { Session } from '../../session/session.ts'
import { writeBrowserStorage } from '../../session/store/browser-storage.ts'

/** Expands the timeline along with Details, or collapses it, and saves the choice for the next visit. */
export function setTimelineOpen(session: Session, open: boolean): void {
  session.setView({ isTimelineOpen: open, ...(open && { isDetailsOpen: true }) })
  writeBrowserStorage('timeline', open ? 'open' : 'folded')
}
