import type { Session } from '../../session/session.ts'

/** Enters or leaves presentation mode, including browser fullscreen where allowed. */
export function setPresentationMode(session: Session, on: boolean): void {
  session.setView({ present: on })
  const { documentElement } = document
  if (on && document.fullscreenEnabled) void documentElement.requestFullscreen().catch(() => undefined)
  if (!on && document.fullscreenElement !== null) void document.exitFullscreen().catch(() => undefined)
}
