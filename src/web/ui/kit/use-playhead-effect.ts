import { useEffect, useEffectEvent } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { subscribeToAnimationFrame } from './frame-loop.ts'

/**
 * Interval in milliseconds at which elements that follow the playhead update during playback, all in the same frame.
 */
export const PLAYHEAD_UPDATE_MS = 250

/**
 * Calls `paint` when the playhead has moved: every `beats` update intervals during playback, and at once on a seek. For
 * elements such as the clock that follow it without React state.
 */
export function usePlayheadEffect(paint: (at: number) => void, beats = 1): void {
  const session = useSession()
  const painted = useEffectEvent(paint)
  useEffect(() => {
    let last = Number.NaN
    let lastBeat = -1
    return subscribeToAnimationFrame((nowMs) => {
      const beat = Math.floor(nowMs / (beats * PLAYHEAD_UPDATE_MS))
      const at = session.playhead()
      if (at === last || (beat === lastBeat && session.clock().isAdvancing)) return
      last = at
      lastBeat = beat
      painted(at)
    })
  }, [session, beats])
}
