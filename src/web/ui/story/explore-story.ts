import type { Session } from '../../session/session.ts'

/** Takes the story over where it is, so that the user can look around. */
export function exploreStory(session: Session): void {
  session.pause()
  void session.dispatch({ type: 'takeOverStory' })
}
