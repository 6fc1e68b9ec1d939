import { lerpPoint, distance } from '../../../renderer/graphics/geometry.ts'
import type { StageLayout } from '../../../renderer/layout/layout.ts'
import { useIsInTour } from '../../session/session-context.tsx'
import styles from './TourGuide.module.css'

/** How far the suggested line extends beyond the ring at each end, as a share of its length within it. */
const OVERSHOOT = 0.2

/** Suggests a line that cuts off the first two members. It is visible only during the step that asks for one. */
export function TourLineHint({ positions }: Pick<StageLayout, 'positions'>) {
  const seats = [...positions.values()]
  const [first, second, third, last] = [seats[0], seats[1], seats[2], seats.at(-1)]
  if (!useIsInTour() || !first || !second || !third || !last) return null
  const [from, to] = [lerpPoint(last, first, 0.5), lerpPoint(second, third, 0.5)]
  const { x, y } = lerpPoint(from, to, -OVERSHOOT)
  const style = {
    left: x,
    top: y,
    width: (1 + 2 * OVERSHOOT) * distance(from, to),
    rotate: `${Math.atan2(to.y - from.y, to.x - from.x)}rad`,
  }
  return <div className={styles.line} style={style} />
}
