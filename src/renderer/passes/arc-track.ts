/** The tracks of messages between members that stand in a line: in the Logs view, and beside a close-up. */
import type { Flight } from '../../model/frames/world.ts'
import { clamp, lerpPoint, type Box, type Point } from '../graphics/geometry.ts'
import { arcBetween, type Arc } from '../layout/lineup.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import type { Track } from '../shared/message-style.ts'

/** Returns the arc of a message between two members, or null if one of its ends is not a member on the stage. */
export function findMemberArc(flight: Flight, glyph: Box, context: DrawContext): Arc | null {
  const { lineup, positions } = context.layout
  const [from, to] = [positions.get(flight.from), positions.get(flight.to)]
  if (lineup === undefined || from === undefined || to === undefined) return null
  const arc = arcBetween(lineup, context.disc.radius, from, to)
  const lift = ({ x, y }: Point): Point => ({ x, y: y - glyph.height / 4 })
  if (lineup.isRow) return { ...arc, start: lift(arc.start), end: lift(arc.end) }
  const shift = ({ x, y }: Point): Point => keepOnStage({ x: x - glyph.width / 2, y }, glyph, context)
  const [start, end] = [shift(arc.start), shift(arc.end)]
  // A quadratic curve reaches halfway to its control point.
  const apex = keepOnStage(lerpPoint(arc.control, lerpPoint(arc.start, arc.end, 0.5), 0.5), glyph, context)
  return { start, end, control: { x: 2 * Math.min(apex.x, start.x) - start.x, y: arc.control.y } }
}

/** Moves the center of a glyph sideways until the glyph is on the stage. */
export function keepOnStage({ x, y }: Point, { width }: Box, { size }: DrawContext): Point {
  return { x: clamp(x, width / 2 + 2, size.width - width / 2 - 2), y }
}

export function arcToTrack(arc: Arc | null, { to }: Flight, { layout }: DrawContext): Track | null {
  return arc && { ...arc, origin: arc.start, destination: layout.positions.get(to) ?? arc.end }
}
