import type { Session } from '../../session/session.ts'
import { writeBrowserStorage } from '../../session/store/browser-storage.ts'

/** Expands or collapses the timeline at the user's request, and saves the choice for the next visit. */
export function setTimelineOpen(session: Session, open: boolean): void {
  session.setView({ isTimelineOpen: open })
  writeBrowserStorage('timeline', open ? 'open' : 'folded')
}
