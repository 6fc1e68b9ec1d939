import type { Session } from '../../session/session.ts'

/** Closes a demo from a button that goes with it, so the focus moves to the *Show me* list. */
export function closeDemo(session: Session): void {
  document.querySelector<HTMLElement>('[data-current-demo]')?.focus()
  session.closeStory()
}
