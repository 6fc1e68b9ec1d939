import { useEffect, useEffectEvent, useLayoutEffect } from 'react'

import { useApp, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { subscribeToAnimationFrame } from '../kit/frame-loop.ts'
import { animateTimelineElements, type TimelineElementPosition } from './slide.ts'

/** How often the playhead's path is recomputed during playback. Each animation covers twice this time. */
const UPDATE_INTERVAL_MS = 1000
/**
 * Shorter interval used when the simulated part of the run ends within the animation, because more will be known soon.
 */
const NEAR_END_INTERVAL_MS = 300
/** Number of keyframes per animation. The compositor interpolates linearly between them. */
const KEYFRAME_COUNT = 4

/**
 * Keeps elements in sync with the playhead. `positionsAt` returns their positions for a playhead time, always with the
 * same elements in the same order. `onUpdate` is called on each update, including after every render.
 */
export function useFollowPlayhead(
  positionsAt: (at: number) => readonly TimelineElementPosition[],
  onUpdate: (at: number) => void,
): void {
  const session = useSession()
  const isReducedMotion = useApp(({ view: { motion } }) => motion === 'reduced')
  const update = (): void => {
    const { at } = session.clock()
    onUpdate(at)
    const moves = !isReducedMotion && session.clock().isAdvancing
    const ahead = moves
      ? KEYFRAME_OFFSETS.map((part) => session.playheadIn(part * 2 * UPDATE_INTERVAL_MS))
      : []
    animateTimelineElements([at, ...ahead].map(positionsAt), 2 * UPDATE_INTERVAL_MS)
  }
  const updateLatest = useEffectEvent(update)
  useEffect(() => {
    let [last, lastMs, lastClockKey, ends] = [Number.NaN, -Infinity, '', false]
    return subscribeToAnimationFrame((nowMs) => {
      const { at, isAdvancing, speed, tempo, limit } = session.clock()
      const now = `${isAdvancing} ${speed} ${tempo} ${session.store.getState().run.epoch}`
      const everyMs = ends ? NEAR_END_INTERVAL_MS : UPDATE_INTERVAL_MS
      if (now === lastClockKey && (isAdvancing ? nowMs - lastMs < everyMs : at === last)) return
      ends = isAdvancing && session.playheadIn(2 * UPDATE_INTERVAL_MS) >= limit
      ;[last, lastMs, lastClockKey] = [at, nowMs, now]
      updateLatest()
    })
  }, [session])
  useLayoutEffect(update)
}

const KEYFRAME_OFFSETS = Array.from({ length: KEYFRAME_COUNT }, (_, i) => (i + 1) / KEYFRAME_COUNT)

/** Returns the furthest simulated time that has been played, given that the playhead is at `at`. */
export function furthestPlayedTime(session: Session, at: number): number {
  return Math.max(at, session.store.getState().run.seenTo)
}
