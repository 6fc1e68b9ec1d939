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
    stroke: 'bad',
    width: STROKE.highlight,
  })
}

/** A crown 22 units wide, with the middle of its base at the origin. */
export const CROWN = 'M-11 0V-12L-5.5-5.5L0-14L5.5-5.5L11-12V0Z'

/** A cross 8 units wide, to be stroked. It always means failure. */
export const CROSS = 'M-4-4L4 4M4-4L-4 4'
/** A heartbeat, `HEART_SIZE` units wide. */
export const HEART = 'M0 9C-14-1-8-13 0-5C8-13 14-1 0 9Z'
export const HEART_SIZE = 18
/** A database cylinder, 14 units wide, to be stroked. */
export const CYLINDER = 'M-7-6a7 3 0 0 0 14 0a7 3 0 0 0-14 0V6a7 3 0 0 0 14 0V-6M-7 0a7 3 0 0 0 14 0'
/** A five-pointed star of radius 1, which marks the user's write. */
export const STAR = `M${Array.from({ length: 10 }, (_, i) => {
  const [radius, angle] = [i % 2 === 0 ? 1 : 0.48, (i * Math.PI) / 5]
  return `${(radius * Math.sin(angle)).toFixed(3)} ${(-radius * Math.cos(angle)).toFixed(3)}`
}).join('L')}Z`

/** A check mark around the origin, about 10 units wide. */
export const CHECK = 'M-4.6 0.4l3.4 4 6-8'
