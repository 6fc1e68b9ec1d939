import type { Flight } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import {
  boxAround,
  distanceToLine,
  isBoxInside,
  overlapArea,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import { delayBadgeMarks, messageGlyphExtent, messageGlyphMarks, messageColor } from './message-glyphs.ts'
import type { StageSize } from './layout-constraints.ts'
import { transformMarks, shapeMark, textMark, type Mark } from './mark.ts'
import type { StageAnimationTexts } from './scene-texts.ts'
import { estimateTextWidth } from './text-width.ts'
import {
  flightPosition,
  flightPositionOnTrack,
  messageGlyphScale,
  isPointHiddenByMember,
  messageTrackOffset,
  visibleMessageTrackPath,
  getMessageTrack,
} from './tracks.ts'

/** A message in flight for less playback time than this flashes its track instead of being drawn as a glyph. */
const SHORT_MS = 120
const FLASH_MS = 150
/** With more flashes per second than this, a link stays tinted instead. */
const MAX_FLASHES_PER_SECOND = 3
/** Timing of a dropped message's animation: it falls, rests long enough to be read, and fades. */
const FALL_MS = 200
const REST_MS = 900
/** Playback milliseconds after a message's end by which it has completely left the stage. */
export const FLIGHT_FADE_OUT_MS = 1100
const FALL_PX = 28
/** Maximum number of visible messages for which labels avoid the other messages' glyphs. */
const MAX_LABELED_MESSAGES = 12

/** Stage geometry and timing needed to draw messages in flight. */
export interface FlightDrawParams {
  readonly at: SimMicros
  readonly k: number
  readonly positions: ReadonlyMap<Name, Point>
  readonly cards: ReadonlyMap<Name, Box>
  readonly partitionLines: readonly Line[]
  /** Boxes that message labels must not cover: member labels, client cards and buttons. */
  readonly taken: readonly Box[]
  readonly size: StageSize
  /** Converts simulated time to playback milliseconds. */
  readonly viewMs: (at: SimMicros) => number
  /** Ids of messages that are labeled however crowded the stage is. */
  readonly labeledIds: ReadonlySet<number>
  readonly texts: StageAnimationTexts
}

/** Returns whether any part of a message, including its flash or fade-out, is on the stage at `at`. */
export function isFlightVisible(
  flight: Flight,
  { at, viewMs }: Pick<FlightDrawParams, 'at' | 'viewMs'>,
): boolean {
  if (flight.sent.at > at) return false
  if (flight.dropped !== null)
    return viewMs(at) - viewMs(Math.min(flight.dropped.at, flight.arrivesAt)) < FLIGHT_FADE_OUT_MS
  return at < flight.arrivesAt || viewMs(at) - viewMs(flight.sent.at) < FLASH_MS
}

/** Returns whether a message is in flight at `at` and drawn as a glyph, which makes it selectable. */
export function isFlightSelectable(
  flight: Flight,
  { at, viewMs }: Pick<FlightDrawParams, 'at' | 'viewMs'>,
): boolean {
  const end = flight.dropped === null ? flight.arrivesAt : Math.min(flight.dropped.at, flight.arrivesAt)
  return flight.sent.at <= at && at < end && viewMs(flight.arrivesAt) - viewMs(flight.sent.at) >= SHORT_MS
}

export function inFlightMessageMarks(flights: readonly Flight[], input: FlightDrawParams): readonly Mark[] {
  const tints = busyTracks(flights, input)
  const seen = flights.filter((flight) => isFlightVisible(flight, input))
  const labelCount = seen.filter((flight) => input.texts.flight(flight) !== '').length
  const occupancy: Occupancy = { labelCount, taken: [...input.taken], glyphs: new Map() }
  // Reserve every glyph's box first, so that no label covers another message.
  for (const flight of labelCount > 0 && seen.length <= MAX_LABELED_MESSAGES ? seen : []) {
    const point = isFlightSelectable(flight, input) ? flightPosition(flight, input) : null
    const [{ x, y }, scale] = [messageGlyphExtent(flight), messageGlyphScale(input.k)]
    if (point !== null) occupancy.taken.push(boxAround(point, 2 * x * scale, 2 * y * scale))
  }
  return [
    ...tints.values(),
    ...seen.flatMap((flight) => {
      const track = getMessageTrack(flight, input)
      if (track === null || (isShort(flight, input) && tints.has(pairOf(flight)))) return []
      return oneFlight(flight, track, occupancy, input)
    }),
  ]
}

/** Space used by the messages drawn so far in this frame. */
interface Occupancy {
  /** Number of visible messages that have a label text. */
  readonly labelCount: number
  /** Boxes that labels must not cover: those of the stage plus the labels placed so far. */
  readonly taken: Box[]
  /**
   * Positions of the glyphs drawn so far on each track. A message that would overlap one becomes a stroke across the
   * track.
   */
  readonly glyphs: Map<string, Point[]>
}

/**
 * Returns a tint, in the latest message's color, for each link with more than three flashes in the last second of
 * playback.
 */
function busyTracks(flights: readonly Flight[], input: FlightDrawParams): ReadonlyMap<string, Mark> {
  const { at, viewMs } = input
  const now = viewMs(at)
  const flashes = new Map<string, Flight[]>()
  for (const flight of flights) {
    if (flight.sent.at > at || now - viewMs(flight.sent.at) > 1000 || !isShort(flight, input)) continue
    const pair = pairOf(flight)
    flashes.set(pair, [...(flashes.get(pair) ?? []), flight])
  }
  const tints = new Map<string, Mark>()
  for (const [pair, all] of flashes) {
    const last = all.at(-1)
    const track =
      all.length > MAX_FLASHES_PER_SECOND && last !== undefined ? getMessageTrack(last, input) : null
    if (last === undefined || track === null) continue
    const paint = { layer: 'moving', z: 31, stroke: messageColor(last), width: 3, opacity: 0.5 } as const
    tints.set(pair, shapeMark(`tint:${pair}`, visibleMessageTrackPath(track, last, input), paint))
  }
  return tints
}

function pairOf({ from, to }: Flight): string {
  return from < to ? `${from}:${to}` : `${to}:${from}`
}

function isShort(flight: Flight, { viewMs }: Pick<FlightDrawParams, 'viewMs'>): boolean {
  return flight.dropped === null && viewMs(flight.arrivesAt) - viewMs(flight.sent.at) < SHORT_MS
}

/** Returns whether a glyph at `point` would overlap one already drawn. If not, reserves the position. */
function isCrowded(flight: Flight, point: Point, { glyphs }: Occupancy, input: FlightDrawParams): boolean {
  if (input.labeledIds.has(flight.id)) return false
  const track = `${flight.from}>${flight.to}:${messageTrackOffset(flight.type)}`
  const drawn = glyphs.get(track) ?? []
  const least = 15 * messageGlyphScale(input.k)
  if (drawn.some((other) => Math.hypot(other.x - point.x, other.y - point.y) < least)) return true
  glyphs.set(track, [...drawn, point])
  return false
}

function strokeMark(flight: Flight, point: Point, track: Line): Mark {
  const rotate = (Math.atan2(track.y2 - track.y1, track.x2 - track.x1) * 180) / Math.PI
  const paint = { layer: 'moving', z: 33, rotate, stroke: messageColor(flight), width: 2 } as const
  return shapeMark(`message:${flight.id}:stroke`, 'M0-6V6', { ...paint, ...point })
}

function oneFlight(
  flight: Flight,
  track: Line,
  occupancy: Occupancy,
  input: FlightDrawParams,
): readonly Mark[] {
  const id = `message:${flight.id}`
  const hue = messageColor(flight)
  const { at, viewMs } = input
  if (isShort(flight, input)) {
    const opacity = Math.max(0, 1 - (viewMs(at) - viewMs(flight.sent.at)) / FLASH_MS)
    return [
      shapeMark(`${id}:flash`, visibleMessageTrackPath(track, flight, input), {
        layer: 'moving',
        z: 32,
        stroke: hue,
        width: 2,
        opacity,
      }),
    ]
  }
  const point = flightPositionOnTrack(flight, track, input)
  const dead = flight.dropped !== null && at >= flight.dropped.at
  const sinceMs = dead && flight.dropped !== null ? viewMs(at) - viewMs(flight.dropped.at) : 0
  const fade = Math.min(1, Math.max(0, (FLIGHT_FADE_OUT_MS - sinceMs) / (FLIGHT_FADE_OUT_MS - REST_MS)))
  if (!dead && isCrowded(flight, point, occupancy, input)) {
    return isPointHiddenByMember(point, flight, input) ? [] : [strokeMark(flight, point, track)]
  }
  const traveled: Line = { ...track, x2: point.x, y2: point.y }
  const rest: Line = { ...track, x1: point.x, y1: point.y }
  return [
    shapeMark(`${id}:travelled`, visibleMessageTrackPath(traveled, flight, input), {
      layer: 'moving',
      z: 32,
      stroke: hue,
      width: 2,
      opacity: dead ? 0.45 * fade : 1,
    }),
    ...(dead
      ? droppedFlightMarks(flight, point, sinceMs, fade, occupancy, input)
      : [
          shapeMark(`${id}:rest`, visibleMessageTrackPath(rest, flight, input), {
            layer: 'moving',
            z: 31,
            stroke: 'l3',
            width: 1.2,
            dash: [2, 5],
          }),
          ...(isPointHiddenByMember(point, flight, input)
            ? []
            : [
                ...transformMarks(messageGlyphMarks(flight), point.x, point.y, messageGlyphScale(input.k)),
                ...(flight.delayed
                  ? transformMarks(delayBadgeMarks(id), point.x, point.y, messageGlyphScale(input.k))
                  : []),
                ...labelMarks(flight, input.texts.flight(flight), point, track, occupancy, input),
              ]),
        ]),
  ]
}

/** Draws a dropped message, with a "dropped" label if it is selected or highlighted. */
function droppedFlightMarks(
  flight: Flight,
  at: Point,
  sinceMs: number,
  fade: number,
  occupancy: Occupancy,
  input: FlightDrawParams,
): readonly Mark[] {
  const label = `message:${flight.id}:label`
  return [
    ...droppedMessageIcon(flight, at, messageGlyphScale(input.k), Math.min(1, sinceMs / FALL_MS), fade),
    ...(input.labeledIds.has(flight.id)
      ? placeMessageLabel(label, input.texts.dropped, at, 0, fade, flight, occupancy, input)
      : []),
  ]
}

/** Draws a cross where a message was dropped and its glyph falling from there. `fallen` is the progress from 0 to 1. */
export function droppedMessageIcon(
  flight: Flight,
  at: Point,
  scale: number,
  fallen: number,
  fade: number,
): readonly Mark[] {
  const id = `message:${flight.id}`
  const tilt = (flight.id % 2 === 0 ? 20 : -20) * fallen
  const glyph = transformMarks(messageGlyphMarks(flight), at.x, at.y + FALL_PX * fallen * scale, scale).map(
    (mark) => rotateAround(mark, { x: at.x, y: at.y + FALL_PX * fallen * scale }, tilt),
  )
  return [
    shapeMark(`${id}:died`, 'M-5-5L5 5M5-5L-5 5', {
      layer: 'moving',
      z: 44,
      ...at,
      stroke: 'i1',
      width: 2.2,
      opacity: fade,
    }),
    ...glyph.map((mark) => ({ ...mark, opacity: (1 - 0.5 * fallen) * fade })),
  ]
}

function rotateAround(mark: Mark, round: Point, degrees: number): Mark {
  const a = (degrees * Math.PI) / 180
  const [dx, dy] = [mark.x - round.x, mark.y - round.y]
  return {
    ...mark,
    x: round.x + dx * Math.cos(a) - dy * Math.sin(a),
    y: round.y + dx * Math.sin(a) + dy * Math.cos(a),
    rotate: mark.rotate + degrees,
  }
}

/** Labels a message if few others have labels, if it is selected or highlighted, or if it is a rejection. */
function labelMarks(
  flight: Flight,
  content: string,
  point: Point,
  track: Line,
  occupancy: Occupancy,
  input: FlightDrawParams,
): readonly Mark[] {
  const { labelCount } = occupancy
  const isForced = input.labeledIds.has(flight.id)
  if (
    content === '' ||
    (!isForced && (input.k < 0.55 || labelCount > 40 || (labelCount > 3 && !flight.reject)))
  )
    return []
  const steep = Math.abs(track.y2 - track.y1) > Math.abs(track.x2 - track.x1)
  return placeMessageLabel(
    `message:${flight.id}:label`,
    content,
    point,
    steep ? 0 : 1,
    1,
    flight,
    occupancy,
    input,
  )
}

/**
 * Places a label on the first free side of a glyph, if any. `first` is 0 to try left and right first, 1 for above and
 * below.
 */
function placeMessageLabel(
  id: string,
  content: string,
  point: Point,
  first: 0 | 1,
  opacity: number,
  flight: Flight,
  occupancy: Occupancy,
  input: FlightDrawParams,
): readonly Mark[] {
  const width = estimateTextWidth(content, 14, 560) + 4
  const extent = messageGlyphExtent(flight)
  const scale = messageGlyphScale(input.k)
  const [gx, gy] = [extent.x * scale + 7, extent.y * scale + 6]
  const boxes: readonly Box[] = [
    { x: point.x - gx - width, y: point.y - 9, width, height: 18 },
    { x: point.x + gx, y: point.y - 9, width, height: 18 },
    { x: point.x - width / 2, y: point.y - gy - 18, width, height: 18 },
    { x: point.x - width / 2, y: point.y + gy, width, height: 18 },
  ]
  const order = first === 0 ? [0, 1, 2, 3] : [2, 3, 0, 1]
  const box = order.map((i) => boxes[i]).find((spot) => spot !== undefined && isFree(spot, occupancy, input))
  if (box === undefined) return []
  occupancy.taken.push(box)
  return [
    textMark(id, content, {
      layer: 'moving',
      z: 45,
      x: box.x + width / 2,
      y: box.y + 14,
      size: 14,
      weight: 560,
      halo: 'bg0',
      opacity,
    }),
  ]
}

function isFree(box: Box, occupancy: Occupancy, input: FlightDrawParams): boolean {
  if (!isBoxInside(box, input.size, 2)) return false
  if (occupancy.taken.some((other) => overlapArea(box, other) > 0)) return false
  const reach = 80 * input.k
  for (const spot of input.positions.values()) {
    if (overlapArea(box, boxAround(spot, 2 * reach, 2 * reach)) > 0) return false
  }
  const center = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
  return input.partitionLines.every((divider) => distanceToLine(center, divider) > 8 + box.height / 2)
}
