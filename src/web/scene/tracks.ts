import type { Flight } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import { segmentIntersection, linePath, type Box, type Line, type Point } from './geometry.ts'
import { messageGlyphExtent } from './message-glyphs.ts'
import { MESSAGE_TRACK_END_RADIUS } from './layout-constraints.ts'

/** Radius in pixels of a member glyph including its ring, at scale 1. */
const GLYPH_RADIUS = 76

/** Positions of the members and client cards that message tracks connect. */
export interface MessageTrackEndpoints {
  readonly k: number
  readonly positions: ReadonlyMap<Name, Point>
  readonly cards: ReadonlyMap<Name, Box>
}

/** Input for computing a message's position along its track. */
export interface FlightPositionParams extends MessageTrackEndpoints {
  readonly at: SimMicros
  readonly partitionLines: readonly Line[]
}

/**
 * Returns the line along which a message travels, offset to the right so that opposite directions do not overlap. Null
 * if an endpoint is not on the stage.
 */
export function getMessageTrack(
  flight: Pick<Flight, 'from' | 'to' | 'type'>,
  input: MessageTrackEndpoints,
): Line | null {
  const from = trackEndAt(flight.from, flight.to, input)
  const to = trackEndAt(flight.to, flight.from, input)
  if (from === null || to === null) return null
  const dx = to.center.x - from.center.x
  const dy = to.center.y - from.center.y
  const d = Math.hypot(dx, dy)
  if (d < 1) return null
  const [ux, uy] = [dx / d, dy / d]
  const side = messageTrackOffset(flight.type) * Math.max(0.6, Math.min(1, input.k))
  return {
    x1: from.center.x + ux * from.reach - uy * side,
    y1: from.center.y + uy * from.reach + ux * side,
    x2: to.center.x - ux * to.reach - uy * side,
    y2: to.center.y - uy * to.reach + ux * side,
  }
}

/**
 * Returns a track's offset in pixels from the center of the link. Forwarded proposals and ReadIndex messages get their
 * own lane.
 */
export function messageTrackOffset(type: Flight['type']): number {
  return type === 'MsgProp' || type === 'MsgReadIndex' || type === 'MsgReadIndexResp' ? 34 : 6
}

/** Returns a message's position at `at`, or null if it has no track on this stage. */
export function flightPosition(flight: Flight, input: FlightPositionParams): Point | null {
  const track = getMessageTrack(flight, input)
  return track === null ? null : flightPositionOnTrack(flight, track, input)
}

/**
 * Returns a message's position, mapping its progress onto the part of the track where its glyph covers neither member.
 */
export function flightPositionOnTrack(
  flight: Flight,
  track: Line,
  input: Pick<FlightPositionParams, 'at' | 'k' | 'partitionLines'>,
  /** Half the width and height of the drawn glyph. */
  extent: Point = scaledExtent(flight, input.k),
): Point {
  const share = progressOf(flight, track, input)
  if (flight.dropped?.why === 'cut') return along(track, share)
  const length = Math.hypot(track.x2 - track.x1, track.y2 - track.y1)
  const [ux, uy] = [(track.x2 - track.x1) / length, (track.y2 - track.y1) / length]
  const half = Math.abs(ux) * extent.x + Math.abs(uy) * extent.y
  const pad = Math.min(0.45, Math.max(0, half - (MESSAGE_TRACK_END_RADIUS - GLYPH_RADIUS) * input.k) / length)
  return along(track, pad + share * (1 - 2 * pad))
}

function scaledExtent(flight: Flight, k: number): Point {
  const { x, y } = messageGlyphExtent(flight)
  return { x: x * messageGlyphScale(k), y: y * messageGlyphScale(k) }
}

/** Returns the SVG path of a track with gaps where it passes behind members other than its endpoints. */
export function visibleMessageTrackPath(
  line: Line,
  { from, to }: Pick<Flight, 'from' | 'to'>,
  { positions, k }: MessageTrackEndpoints,
): string {
  const gaps: (readonly [number, number])[] = []
  for (const [name, spot] of positions) {
    const gap = name === from || name === to ? null : chord(line, spot, GLYPH_RADIUS * k)
    if (gap !== null) gaps.push(gap)
  }
  if (gaps.length === 0) return linePath(line)
  let at = 0
  let d = ''
  for (const [start, end] of [...gaps.sort(([a], [b]) => a - b), [1, 1] as const]) {
    if (start > at) d += linePath(piece(line, at, start))
    at = Math.max(at, end)
  }
  return d
}

/** Returns whether a point on a track is hidden behind a member other than the sender or receiver. */
export function isPointHiddenByMember(
  point: Point,
  { from, to }: Pick<Flight, 'from' | 'to'>,
  { positions, k }: MessageTrackEndpoints,
): boolean {
  for (const [name, spot] of positions) {
    if (name !== from && name !== to && Math.hypot(spot.x - point.x, spot.y - point.y) < GLYPH_RADIUS * k)
      return true
  }
  return false
}

/** Returns the part of a line inside a circle, as start and end fractions, or null if they do not intersect. */
function chord({ x1, y1, x2, y2 }: Line, { x, y }: Point, r: number): readonly [number, number] | null {
  const [dx, dy] = [x2 - x1, y2 - y1]
  const length2 = dx * dx + dy * dy
  if (length2 < 1) return null
  const middle = ((x - x1) * dx + (y - y1) * dy) / length2
  const off = Math.hypot(x1 + dx * middle - x, y1 + dy * middle - y)
  if (off >= r) return null
  const half = Math.sqrt((r * r - off * off) / length2)
  const [start, end] = [Math.max(0, middle - half), Math.min(1, middle + half)]
  return end > start ? [start, end] : null
}

function piece(line: Line, from: number, to: number): Line {
  const [a, b] = [along(line, from), along(line, to)]
  return { x1: a.x, y1: a.y, x2: b.x, y2: b.y }
}

/**
 * Returns the fraction of its track that a message has covered. A message dropped by a partition stops at the partition
 * line.
 */
function progressOf(
  flight: Flight,
  track: Line,
  { at, partitionLines }: Pick<FlightPositionParams, 'at' | 'partitionLines'>,
): number {
  const span = Math.max(1, flight.arrivesAt - flight.sent.at)
  const died = flight.dropped
  if (died === null) return Math.min(1, Math.max(0, (at - flight.sent.at) / span))
  const divider = died.why === 'cut' ? firstPartitionCrossing(track, partitionLines) : null
  const end =
    divider ?? (died.why === 'cut' ? 0.5 : Math.min(1, Math.max(0.08, (died.at - flight.sent.at) / span)))
  const life = Math.max(1, died.at - flight.sent.at)
  return end * Math.min(1, Math.max(0, (at - flight.sent.at) / life))
}

function firstPartitionCrossing(track: Line, walls: readonly Line[]): number | null {
  const hits = walls.map((divider) => segmentIntersection(track, divider)).filter((share) => share !== null)
  return hits.length === 0
    ? null
    : Math.max(0, Math.min(...hits) - 6 / Math.hypot(track.x2 - track.x1, track.y2 - track.y1))
}

export function messageGlyphScale(k: number): number {
  return 1.2 * Math.max(0.62, Math.min(1.15, k))
}

function along({ x1, y1, x2, y2 }: Line, share: number): Point {
  return { x: x1 + (x2 - x1) * share, y: y1 + (y2 - y1) * share }
}

interface TrackEnd {
  readonly center: Point
  /** Distance in pixels from the center at which the track starts. */
  readonly reach: number
}

function trackEndAt(
  name: Name,
  other: Name,
  { k, positions, cards }: MessageTrackEndpoints,
): TrackEnd | null {
  const spot = positions.get(name)
  if (spot !== undefined) return { center: spot, reach: MESSAGE_TRACK_END_RADIUS * k }
  const card = cards.get(name)
  const toward = positions.get(other)
  if (card === undefined || toward === undefined) return null
  const center = {
    x: Math.min(Math.max(toward.x, card.x + 8), card.x + card.width - 8),
    y: Math.min(Math.max(toward.y, card.y + 8), card.y + card.height - 8),
  }
  const dx = Math.abs(toward.x - center.x)
  const dy = Math.abs(toward.y - center.y)
  const d = Math.max(1, Math.hypot(dx, dy))
  const edgeX = toward.x > center.x ? card.x + card.width - center.x : center.x - card.x
  const edgeY = toward.y > center.y ? card.y + card.height - center.y : center.y - card.y
  return {
    center,
    reach: Math.min(dx > 0 ? (edgeX * d) / dx : Infinity, dy > 0 ? (edgeY * d) / dy : Infinity) + 4,
  }
}
