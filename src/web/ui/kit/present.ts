import type { Session } from '../../session/session.ts'

/** The page for a whole room, with all of the screen if the browser gives it; or for one reader again. */
export function present(session: Session, on: boolean): void {
  session.show({ present: on })
  const { documentElement } = document
  if (on && document.fullscreenEnabled) void documentElement.requestFullscreen().catch(() => undefined)
  if (!on && document.fullscreenElement !== null) void document.exitFullscreen().catch(() => undefined)
}
