import { clamp, type Box } from '../graphics/geometry.ts'
import type { StageSize } from './layout-constraints.ts'

/** From this ratio of width to height, the ring has more room to spare at its side than below it. */
const MIN_WIDE_ASPECT = 1.8

/** Divides the stage between the ring and a featured quorum's card, which stays below the `reserved` controls at the top. */
export function splitStageForQuorum(
  size: StageSize,
  reserved: readonly Box[],
): { readonly ring: StageSize; readonly card: Box } {
  const { width, height } = size
  const x = Math.round(0.64 * width)
  const above = reserved.filter((box) => box.x + box.width > x && box.y < height / 3)
  const top = Math.max(0, ...above.map((box) => box.y + box.height))
  if (width >= MIN_WIDE_ASPECT * (height - top))
    return { ring: { ...size, width: x }, card: { x, y: top, width: width - x, height: height - top } }
  const y = height - Math.round(clamp(0.25 * height, 100, 200))
  return { ring: { ...size, height: y }, card: { x: 0, y, width, height: height - y } }
}
