import type { Name } from '../../model/input/input.ts'
import {
  crossing,
  discDepth,
  distanceToLine,
  grown,
  inside,
  lineInBox,
  linePath,
  overlap,
  polar,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { OVER, shape, text, type Mark } from './mark.ts'
import { textWidth } from './text-width.ts'

/** A place on a member's dial, at k = 1. `angle` null: anywhere on that circle. `mirrors`: it has a twin on the other side. `spread`: so many degrees to either side will do, too. */
export interface Root {
  readonly member: Name
  readonly r: number
  readonly angle: number | null
  readonly mirrors?: true
  readonly spread?: number
}

/** A label covers no dial and nothing that is `taken`; it keeps off `lines`, where messages fly, if it can. */
export interface LabelRoom {
  readonly layout: StageLayout
  readonly taken: readonly Box[]
  readonly lines: readonly Line[]
}

export interface Label {
  readonly marks: readonly Mark[]
  readonly box: Box
  readonly line: Line
  /** Messages may fly through it. */
  readonly isInTheWay: boolean
}

/** Where a line may end: in degrees round its dial, and how far from its middle at k = 1. */
const ANGLES = Array.from({ length: 36 }, (_, i) => i * 10)
const REACHES = [92, 108, 130, 160, 200]
/** A line leaves its dial at most so many degrees from its root: it does not run across the dial. */
const TURN = 60
/** What it costs, as px of line: to stand at a later root, and in the way of messages. */
const LATER = { meaning: 70, name: 40 }
const IN_THE_WAY = 400
/** On a narrower stage no label lies across their way, and one that is near it has its word alone. */
const NARROW = 360

/** A word, and a smaller line under it if there is room, with a line to one of the roots: the earlier the better. null: there is no room. */
export function placeLabel(
  id: string,
  [word, more]: readonly [string, string],
  roots: readonly Root[],
  room: LabelRoom,
  mono = false,
): Label | null {
  const size = Math.min(22, Math.max(15, (mono ? 13 : 15) * room.layout.k))
  const small = Math.max(14, size * 0.78)
  const rows = more === '' ? [] : more.split('\n')
  const width = Math.max(textWidth(word, size, 680, mono), ...rows.map((row) => textWidth(row, small))) + 4
  const found =
    word === ''
      ? null
      : bestPlace(
          width,
          size * 1.3,
          rows.length * small * 1.3,
          roots,
          room,
          mono ? LATER.name : LATER.meaning,
        )
  const short =
    more !== '' && found?.isInTheWay !== false ? placeLabel(id, [word, ''], roots, room, mono) : null
  if (found === null || (short !== null && (!short.isInTheWay || room.layout.size.width < NARROW)))
    return short
  const { box, line } = found
  const isRight = box.x >= line.x2
  const x = isRight ? box.x : box.x + box.width
  const look = { x, anchor: isRight ? 'start' : 'end', z: OVER + 4, halo: 'bg0' } as const
  const marks = [
    shape(`${id}:line`, linePath(line), { z: OVER + 3, stroke: 'i1', width: mono ? 1.2 : 1.8, round: true }),
    text(`${id}:word`, word, { ...look, y: box.y + size, size, weight: mono ? 600 : 680, mono }),
    ...rows.map((row, i) =>
      text(`${id}:more:${i}`, row, {
        ...look,
        y: box.y + size * 1.3 + small * (1.3 * i + 1),
        size: small,
        fill: 'i2',
      }),
    ),
  ]
  return { ...found, marks }
}

/** `head`: the height of the word, at whose middle the line ends; `rest`: of what stands under it. */
function bestPlace(
  width: number,
  head: number,
  rest: number,
  roots: readonly Root[],
  room: LabelRoom,
  later: number,
): Omit<Label, 'marks'> | null {
  const { spots, k, size } = room.layout
  let [best, least]: [Omit<Label, 'marks'> | null, number] = [null, Infinity]
  for (const [place, { member, r, angle: own, mirrors, spread = 0 }] of roots.entries()) {
    const spot = spots.get(member)
    if (spot === undefined) continue
    const at = (radius: number, angle: number): Point => {
      const { x, y } = polar(radius * k, angle)
      return { x: spot.x + x, y: spot.y + y }
    }
    for (const angle of ANGLES) {
      const isOn = own === null || apart(angle, own) <= spread
      const from = isOn ? angle : mirrors === true && angle > 180 ? 360 - own : own
      if (apart(angle, from) > TURN) continue
      for (const reach of REACHES) {
        const [root, end] = [at(r, from), at(reach, angle)]
        const line = { x1: root.x, y1: root.y, x2: end.x, y2: end.y }
        const x = end.x >= root.x ? end.x + 6 : end.x - 6 - width
        const box = { x, y: end.y - head / 2, width, height: head + rest }
        // Level lines read best.
        const long = Math.abs(end.x - root.x) + 1.3 * Math.abs(end.y - root.y) + place * later
        if (long >= least || !isFree(box, line, member, room)) continue
        if (size.width < NARROW && room.lines.some((way) => lineInBox(way, grown(box, 8)) > 0)) continue
        const hit = room.lines.some(
          (way) => lineInBox(way, grown(box, 20)) > 0 || crossing(way, line) !== null,
        )
        const cost = long + (hit ? IN_THE_WAY : 0)
        if (cost < least) [best, least] = [{ box, line, isInTheWay: hit }, cost]
      }
    }
  }
  return best
}

/** Degrees between two angles. */
function apart(a: number, b: number): number {
  return Math.abs(((a - b + 900) % 360) - 180)
}

function isFree(box: Box, line: Line, member: Name, { layout, taken }: LabelRoom): boolean {
  const { spots, k, size, walls } = layout
  return (
    inside(box, size, 4) &&
    taken.every((other) => overlap(grown(box, 7), other) === 0 && lineInBox(line, other) < 4) &&
    walls.every((wall) => lineInBox(wall, grown(box, 6)) === 0 && crossing(wall, line) === null) &&
    [...spots].every(
      ([name, spot]) =>
        discDepth(box, spot, 78 * k) <= 0 && (name === member || distanceToLine(spot, line) > 76 * k),
    )
  )
}
