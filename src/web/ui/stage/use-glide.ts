import { easeCubicOut } from 'd3'
import { useEffect, useMemo, useState } from 'react'

import { layoutBetween, type StageLayout } from '../../scene/layout.ts'
import type { StageSize } from '../../scene/free-space.ts'
import { planBetween, type StagePlan } from '../../scene/stage-scene.ts'

const GLIDE_MS = 180
/** From discs with lists to the whole stage, and back: another room for other signs. */
const GROWS_MS = 400

interface Glide {
  readonly from: StageLayout
  readonly to: StageLayout
  /** Share of the way, 0 to 1. */
  readonly share: number
  /** The stage is about to change its size, for what it shows has changed. */
  readonly grows: boolean
  readonly ms: number
}

/** The plan with members on their way from the last layout to this one; at once when the size changed or motion is unwanted. */
export function useGlide(plan: StagePlan, still: boolean): StagePlan {
  const [glide, setGlide] = useState<Glide>({
    from: plan.layout,
    to: plan.layout,
    share: 1,
    grows: false,
    ms: GLIDE_MS,
  })
  if (glide.to !== plan.layout) {
    const grows = glide.to.size.bare !== plan.layout.size.bare
    const resized = !grows && !glide.grows && isOther(glide.to.size, plan.layout.size)
    const from = resized ? plan.layout : standing(glide)
    const ms = grows || glide.grows ? GROWS_MS : GLIDE_MS
    setGlide({ from, to: plan.layout, share: still || resized ? 1 : 0, grows, ms })
  }
  const { to, ms } = glide
  useEffect(() => {
    const startMs = performance.now()
    let frame = requestAnimationFrame(function next(nowMs) {
      const share = Math.min(1, Math.max(0, (nowMs - startMs) / ms))
      setGlide((now) => (now.to === to && now.share < 1 ? { ...now, share } : now))
      if (share < 1) frame = requestAnimationFrame(next)
    })
    return () => cancelAnimationFrame(frame)
  }, [to, ms])
  return useMemo(
    () => (glide.to === plan.layout ? planBetween(glide.from, plan, easeCubicOut(glide.share)) : plan),
    [glide, plan],
  )
}

/** Another screen, not one that makes room for a row or a form: there members go to their new places before your eyes. */
function isOther(one: StageSize, other: StageSize): boolean {
  return one.width !== other.width || Math.abs(one.height - other.height) > 160
}

/** Where members stand in the middle of an unfinished glide. */
function standing({ from, to, share }: Glide): StageLayout {
  return share >= 1 ? to : layoutBetween(from, to, easeCubicOut(share))
}
