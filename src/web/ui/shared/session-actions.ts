import type { Session } from '../../session/session.ts'
import { selectSelectedMember } from '../../session/store/app-state.ts'
import { listSlotComponents } from '../../session/pages/features.ts'
import { HANDHELD_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { readCapabilities } from '../../session/capabilities.ts'

/**
 * Starts an action and plays what it causes, unless the user has paused. With reduced motion, the user steps through it instead, except in an
 * embedded playground, which has no buttons for that, and on the tour, which waits for the outcome.
 */
export function playAction(session: Session, start: () => Promise<unknown>, endsPause = false): void {
  const { motion, selection } = session.store.getState().view
  // On a phone, a member's card holds playback.
  if (selection?.kind === 'member' && matchMedia(HANDHELD_MEDIA_QUERY).matches) session.select(null)
  // Playback resumes first, because an instant at which it stands paused is drawn already finished.
  if (
    motion === 'full' ||
    readCapabilities(session).figurePlayground !== null ||
    session.tour.getState().isActive
  )
    session.playFreely({ endsPause })
  void start()
}

/** Starts the action of a caption's link. It offers to show something, so it ends the user's pause too. */
export function playOffer(session: Session, start: () => Promise<unknown>): void {
  playAction(session, start, true)
}

/** Writes or reads at the selected member, if any. Its card makes way for the request's, unless the user is watching its state. */
export function sendSample(session: Session, method: 'writeSample' | 'readSample'): void {
  const state = session.store.getState()
  const { selection } = state.view
  if (selection?.kind === 'member' && selection.showsState !== true) session.select(null)
  playAction(session, () => session[method](selectSelectedMember(state)))
}

/** Heals the network if it `isFaulty`. Otherwise, cuts off the selected member or the leader. */
export function togglePartition(session: Session, isFaulty: boolean): void {
  const member = selectSelectedMember(session.store.getState())
  session.select(null)
  playAction(session, () => (isFaulty ? session.act({ kind: 'heal' }) : session.isolate(member)))
}

/** Enters or leaves presentation mode, including browser fullscreen where allowed. Does nothing if no feature provides it. */
export function setPresentationMode(session: Session, on: boolean): void {
  if (listSlotComponents('presentation').length === 0) return
  session.setView({ present: on })
  const { documentElement } = document
  if (on && document.fullscreenEnabled) void documentElement.requestFullscreen().catch(() => undefined)
  if (!on && document.fullscreenElement !== null) void document.exitFullscreen().catch(() => undefined)
}
