/** Draws a countdown: an icon in a ring that fills up, with its state and its rule beside it. */
import { arcPath, circlePath, clamp, type Box, type Point } from '../../graphics/geometry.ts'
import { shapeMark, textBox, transformMarks, type Mark } from '../../graphics/mark.ts'
import { STROKE, WEIGHT } from '../../graphics/measures.ts'
import { presenceOf } from '../../storage/choreography.ts'
import { factLabel } from '../../storage/piece-marks.ts'
import type { LivePiece, WalPicture } from './picture.ts'

interface Dial {
  /** From 0 to 1: how far the ring is filled, and how far its ripple has spread. */
  readonly filled: number
  readonly ripple: number
  /** Marks around the origin, about 24 units high. */
  readonly icon: readonly Mark[]
  /** The texts of each line, longest first. */
  readonly state: readonly string[]
  readonly rule: readonly string[]
}

/** The pixels after the first line that are left for the page's button, which skips the wait for a purge. */
const SKIP_WIDTH = 92

/** Returns the center of the ring in a dial's box. */
export function locateDial({ x, y, height }: Box): Point {
  return { x: x + height / 2, y: y + height / 2 }
}

export function dialMarks(
  piece: LivePiece<'purge' | 'countdown'>,
  { filled, ripple, icon, state, rule }: Dial,
  { geometry: { font, labelSize } }: WalPicture,
): readonly Mark[] {
  const { id, kind, pose } = piece
  const radius = pose.height / 2 - 3
  const [x, room] = [radius + 10, pose.width - pose.height - 10]
  const headline = factLabel(`${id}:state`, state, room - (kind === 'purge' ? SKIP_WIDTH : 0), {
    x,
    y: -3,
    size: labelSize > font.small ? font.title : font.body,
    weight: WEIGHT.bold,
    fill: 'i1',
  })
  const box = headline.flatMap((mark) => (mark.kind === 'text' ? textBox(mark) : []))[0]
  const ring = { width: STROKE.highlight, stroke: 'i1' } as const
  const item = kind === 'purge' ? box && ({ kind: 'timer', box } as const) : undefined
  const marks = [
    shapeMark(id, circlePath(radius), { ...ring, stroke: 'l1', item }),
    shapeMark(`${id}:arc`, arcPath(radius, 0, clamp(360 * filled, 0.1, 359.9)), ring),
    shapeMark(`${id}:ripple`, circlePath(radius), { stroke: 'i1', scale: 1 + ripple, opacity: 1 - ripple }),
    ...transformMarks(icon, { x: 0, y: 0, scale: radius / 22 }),
    ...headline,
    ...factLabel(`${id}:rule`, rule, room, { x, y: labelSize + 2, size: labelSize, fill: 'i2' }),
  ]
  return transformMarks(marks, { ...locateDial(pose), opacity: presenceOf(piece) })
}
