import { useEffect, useState } from 'react'

import type { StageLayout } from '../../../renderer/layout/layout.ts'
import type { LayoutTween } from '../../../renderer/stage-drawing.ts'

/** Milliseconds of a glide, and of one in which the view changes. */
const [TWEEN_MS, OPEN_MS] = [320, 600]

interface TweenState {
  readonly to: StageLayout
  readonly cause: unknown
  readonly tween: LayoutTween | null
}

/**
 * Animates, in real time, the changes of layout that playback does not: a resize, or one that comes with a new `cause`,
 * such as an action while paused. Returns null when there is none, and always with reduced motion.
 */
export function useLayoutTween(
  layout: StageLayout,
  cause: unknown,
  isReducedMotion: boolean,
): LayoutTween | null {
  const [state, setState] = useState<TweenState>({ to: layout, cause, tween: null })
  if (state.to !== layout) {
    // When only the playhead has moved, the renderer's own glide applies, in either direction.
    const isPlayback =
      state.cause === cause &&
      viewKey(state.to) === viewKey(layout) &&
      state.to.size.width === layout.size.width &&
      state.to.size.height === layout.size.height
    // While the window is being dragged to a new size, follow it directly.
    const isInstant = isReducedMotion || isPlayback || state.tween !== null || !fitsStage(state.to, layout)
    setState({ to: layout, cause, tween: isInstant ? null : { from: state.to, share: 0 } })
  } else if (state.cause !== cause) setState({ ...state, cause })
  const from = state.tween?.from
  const ms = from === undefined || viewKey(from) === viewKey(layout) ? TWEEN_MS : OPEN_MS
  useEffect(() => {
    if (from === undefined) return
    const startMs = performance.now()
    let frame = requestAnimationFrame(function next(nowMs) {
      const share = Math.max(0, (nowMs - startMs) / ms)
      setState((now) =>
        now.tween?.from === from ? { ...now, tween: share < 1 ? { from, share } : null } : now,
      )
      if (share < 1) frame = requestAnimationFrame(next)
    })
    return () => cancelAnimationFrame(frame)
  }, [from, ms])
  return state.tween
}

function viewKey({ closeUps = [], logs }: StageLayout): string {
  if (logs !== undefined) return 'logs'
  return closeUps.map(({ member, kind, partPresence }) => `${member} ${kind} ${partPresence}`).join()
}

/** Returns whether a layout was for a stage of about the same size, so that gliding from it keeps the members in view. */
function fitsStage({ size: before }: StageLayout, { size }: StageLayout): boolean {
  return (
    Math.abs(before.width - size.width) < 0.25 * size.width && Math.abs(before.height - size.height) < 160
  )
}
