import type { Session } from '../../session/session.ts'
import { listSlotComponents } from '../../session/features.ts'

/** Enters or leaves presentation mode, including browser fullscreen where allowed. Does nothing if no feature provides it. */
export function setPresentationMode(session: Session, on: boolean): void {
  if (listSlotComponents('presentation').length === 0) return
  session.setView({ present: on })
  const { documentElement } = document
  if (on && document.fullscreenEnabled) void documentElement.requestFullscreen().catch(() => undefined)
  if (!on && document.fullscreenElement !== null) void document.exitFullscreen().catch(() => undefined)
}
