import { easeCubicOut } from 'd3'
import { useEffect, useMemo, useState } from 'react'

import { interpolateLayout, type StageLayout } from '../../scene/layout.ts'
import type { StageSize } from '../../scene/layout-constraints.ts'
import { interpolateStagePlan, type StageLayoutPlan } from '../../scene/stage-scene.ts'

const TRANSITION_MS = 180
/** Duration of the transition between the simplified stage and full detail, which have different layouts. */
const DETAIL_CHANGE_MS = 400

interface LayoutTransition {
  readonly from: StageLayout
  readonly to: StageLayout
  /** Progress of the transition, from 0 to 1. */
  readonly progress: number
  /** Whether the detail level has changed, in which case the stage is about to be resized. */
  readonly changesDetail: boolean
  readonly ms: number
}

/**
 * Returns the stage plan with members animated from the previous layout to the new one. Jumps immediately after a
 * window resize or with reduced motion.
 */
export function useLayoutTransition(plan: StageLayoutPlan, isReducedMotion: boolean): StageLayoutPlan {
  const [transition, setTransition] = useState<LayoutTransition>({
    from: plan.layout,
    to: plan.layout,
    progress: 1,
    changesDetail: false,
    ms: TRANSITION_MS,
  })
  if (transition.to !== plan.layout) {
    const changesDetail = transition.to.size.isSimplified !== plan.layout.size.isSimplified
    const resized =
      !changesDetail && !transition.changesDetail && isResize(transition.to.size, plan.layout.size)
    const from = resized ? plan.layout : currentLayout(transition)
    const ms = changesDetail || transition.changesDetail ? DETAIL_CHANGE_MS : TRANSITION_MS
    setTransition({ from, to: plan.layout, progress: isReducedMotion || resized ? 1 : 0, changesDetail, ms })
  }
  const { to, ms } = transition
  useEffect(() => {
    const startMs = performance.now()
    let frame = requestAnimationFrame(function next(nowMs) {
      const progress = Math.min(1, Math.max(0, (nowMs - startMs) / ms))
      setTransition((now) => (now.to === to && now.progress < 1 ? { ...now, progress } : now))
      if (progress < 1) frame = requestAnimationFrame(next)
    })
    return () => cancelAnimationFrame(frame)
  }, [to, ms])
  return useMemo(
    () =>
      transition.to === plan.layout
        ? interpolateStagePlan(transition.from, plan, easeCubicOut(transition.progress))
        : plan,
    [transition, plan],
  )
}

/**
 * Returns whether a size change is a real resize. A small change in height only makes room for a toolbar or a form, and
 * is animated.
 */
function isResize(one: StageSize, other: StageSize): boolean {
  return one.width !== other.width || Math.abs(one.height - other.height) > 160
}

/** Returns the interpolated layout at the current point of a transition. */
function currentLayout({ from, to, progress }: LayoutTransition): StageLayout {
  return progress >= 1 ? to : interpolateLayout(from, to, easeCubicOut(progress))
}
