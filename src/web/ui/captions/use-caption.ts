import { useCallback, useSyncExternalStore } from 'react'

import type { Lang } from '../../../base/lang.ts'
import { selectPlaybackMode } from '../../session/machines/modes.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { subscribeToAnimationFrame } from '../kit/frame-loop.ts'
import type { EventCaption } from './event-caption.ts'
import { describeFrame, selectEventCaption, type CaptionFrame, type FrameCaption } from './frame-caption.ts'

/** The current event caption, or null when there is none and the cluster's state is described instead. */
export type CurrentEventCaption = EventCaption | null

/** Returns the caption of the event that the displayed frame is about. */
export function useCaption(lang: Lang): CurrentEventCaption {
  const session = useSession()
  const subscribe = useCallback(
    (update: () => void) => {
      // A caption also expires between two steps, when the store does not change.
      const unsubscribers = [session.store.subscribe(update), subscribeToAnimationFrame(update)]
      return () => unsubscribers.forEach((stop) => stop())
    },
    [session],
  )
  return useSyncExternalStore(subscribe, () => {
    const frame = captionFrameOf(session)
    return frame === null ? null : selectEventCaption(frame, lang)
  })
}

/** Returns the session's current caption as plain text, with its event. The text is empty until a run has loaded. */
export function computeCaption(session: Session, lang: Lang): FrameCaption {
  const frame = captionFrameOf(session)
  return frame === null ? { text: '', event: null } : describeFrame(frame, lang)
}

/** Returns everything that a session's caption depends on, or null until a run has loaded. */
export function captionFrameOf(session: Session): CaptionFrame | null {
  const { moment, run, view } = session.store.getState()
  if (moment === null) return null
  return {
    moment,
    segments: run.segments,
    inside: view.inside,
    at: session.clock().at,
    isPaused: selectPlaybackMode(session.modes.getSnapshot()) !== 'playing',
    viewMs: (at) => session.viewMs(at),
  }
}
