import { useEffect, useState } from 'react'

import type { StageLayout } from '../../scene/layout.ts'
import type { LayoutTween } from '../../scene/stage-scene.ts'

const TWEEN_MS = 320

/**
 * Animates, in real time, the changes of layout that playback does not: a resize, a jump, or an action while paused.
 * Returns null when there is none, and always with reduced motion.
 */
export function useLayoutTween(layout: StageLayout, isReducedMotion: boolean): LayoutTween | null {
  const [state, setState] = useState<{ readonly to: StageLayout; readonly tween: LayoutTween | null }>({
    to: layout,
    tween: null,
  })
  if (state.to !== layout) {
    // While the window is being dragged to a new size, follow it directly.
    const isInstant = isReducedMotion || state.tween !== null || !fitsStage(state.to, layout)
    setState({ to: layout, tween: isInstant ? null : { from: state.to, share: 0 } })
  }
  const from = state.tween?.from
  useEffect(() => {
    if (from === undefined) return
    const startMs = performance.now()
    let frame = requestAnimationFrame(function next(nowMs) {
      const share = Math.max(0, (nowMs - startMs) / TWEEN_MS)
      setState((now) =>
        now.tween?.from === from ? { ...now, tween: share < 1 ? { from, share } : null } : now,
      )
      if (share < 1) frame = requestAnimationFrame(next)
    })
    return () => cancelAnimationFrame(frame)
  }, [from])
  return state.tween
}

/** Returns whether a layout was for a stage of about the same size, so that gliding from it keeps the members in view. */
function fitsStage({ size: before }: StageLayout, { size }: StageLayout): boolean {
  return (
    Math.abs(before.width - size.width) < 0.25 * size.width && Math.abs(before.height - size.height) < 160
  )
}
