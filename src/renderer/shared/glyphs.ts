/** Symbols that mean the same in every view. */
import { pointOnCurve, type Point } from '../graphics/geometry.ts'
import { shapeMark, type Mark } from '../graphics/mark.ts'
import { STROKE } from '../graphics/measures.ts'

/** Draws a one-way cut as an arrowhead that runs into a bar. */
export function cutMark(id: string, from: Point, control: Point, to: Point): Mark {
  const rotate = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  return shapeMark(id, 'M0-9V9M-13-5L-6 0L-13 5', {
    ...pointOnCurve(from, control, to, 0.5),
    rotate,
    stroke: 'i1',
    width: STROKE.strong,
  })
}

/** A crown 22 units wide, with the middle of its base at the origin. */
export const CROWN = 'M-11 0V-12L-5.5-5.5L0-14L5.5-5.5L11-12V0Z'
