import type { Session } from '../../session/session.ts'

/** Interrupts the story where it is, so that the user can look around. */
export function exploreStory(session: Session): void {
  session.pause()
  session.sendToPlayer({ type: 'CLOSE' })
}
