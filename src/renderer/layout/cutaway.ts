import type { Name } from '../../model/name.ts'
import type { CloseUp } from '../../model/frames/storage.ts'
import { minCloseUpHeight } from './close-up-layout.ts'
import { boxAround, clamp, lerp, lerpPoint, type Box, type Point } from '../graphics/geometry.ts'
import { DISC_RADIUS, measureTopBar, type StageLayoutParams } from './layout-constraints.ts'

/** The half of a narrow cutaway that is in view: the Raft log and the WAL, or the key index and the db. */
export type CutawayHalf = 'log' | 'store'

/** An opened member on the stage. All boxes are in stage pixels. */
export interface Cutaway {
  readonly member: Name
  /** The box that it fills when it is fully open. */
  readonly box: Box
  /** Whether only one half fits. The peers are then above it, and otherwise to its left. */
  readonly isNarrow: boolean
  /** Set if it fills the stage, and has both halves side by side even though it is narrow. */
  readonly isBare?: true
  /** The top of the area for the clients and peers, below any controls and a wide cutaway's name. */
  readonly rimY: number
  /** How far it has grown out of its disc, `seat`, from 0 to 1. */
  readonly openness: number
  readonly seat: Box
  /** The half that the user or a story chose, from 0 (log) to 1 (store), and how far that overrides the caption's half. */
  readonly pan: number
  readonly panWeight: number
}

/** A narrower stage, in pixels, has no room for both halves. */
const MIN_WIDE_WIDTH = 1000
/** The least pixels above a wide cutaway, and those at its left for its name, the clients and the peers. */
const [TOP, RIM] = [56, 176]
const TITLE_HEIGHT = 44

/** Returns the least height in pixels that the overview or a close-up needs, on a stage of this width. */
export function minInsideHeight(
  width: number,
  reserved: readonly Box[],
  { focus, canAct = false }: { readonly focus: CloseUp | null; readonly canAct?: boolean },
): number {
  if (focus !== null) return minCloseUpHeight(width, reserved, canAct)
  return width < MIN_WIDE_WIDTH ? 364 + measureTopBar(reserved) : 350
}

/** Opens `member`, and lines up the other members beside or above it. Its own position is where its messages arrive. With `both` halves, it is bare. */
export function layoutCutaway(
  { members, size: { width, height }, reserved }: StageLayoutParams,
  member: Name,
  half: CutawayHalf | 'both' | null,
): { readonly k: number; readonly positions: ReadonlyMap<Name, Point>; readonly cutaway: Cutaway } {
  const isBare = half === 'both'
  const peers = members.filter((name) => name !== member && !isBare)
  const isNarrow = width < MIN_WIDE_WIDTH || isBare
  const barBottom = measureTopBar(reserved)
  const hasControls = barBottom > 0
  const rimY = isNarrow ? barBottom : Math.max(8, barBottom) + TITLE_HEIGHT
  // The clients' cards are above the peers, or on a narrow stage to their right.
  const start = isNarrow
    ? 6
    : Math.max(rimY + clamp((hasControls ? 0.18 : 0.34) * height, 90, 170), height - 40 - 128 * peers.length)
  const pitch = Math.min(
    isNarrow ? (hasControls ? 72 : 46) : 128,
    ((isNarrow ? width - 6 : height - 8) - start) / Math.max(1, peers.length),
  )
  const radius = clamp(pitch / 2 - (isNarrow ? 3 : 8), 12, isNarrow ? (hasControls ? 20 : 18) : 44)
  const top = isBare ? rimY + 4 : isNarrow ? rimY + Math.max(54, 2 * radius + 14) : Math.max(TOP, barBottom)
  const box = isNarrow
    ? { x: 4, y: top, width: width - 8, height: height - top - 4 }
    : { x: RIM, y: top, width: width - RIM - 20, height: height - top - 10 }
  const port = isNarrow
    ? { x: 0.8 * width, y: box.y }
    : { x: box.x, y: box.y + clamp(0.22 * box.height, 90, 140) }
  const seatOf = (name: Name): Point => {
    const along = start + (peers.indexOf(name) + 0.5) * pitch
    return isNarrow
      ? { x: along, y: top - radius - (hasControls ? 10 : 5) }
      : { x: 12 + Math.max(radius, 30), y: along }
  }
  return {
    k: radius / DISC_RADIUS,
    positions: new Map([[member, port], ...peers.map((name) => [name, seatOf(name)] as const)]),
    cutaway: {
      member,
      box,
      isNarrow,
      ...(isBare && { isBare }),
      rimY,
      openness: 1,
      seat: box,
      pan: Number(half === 'store'),
      panWeight: Number(half !== null),
    },
  }
}

interface Seats {
  readonly k: number
  readonly positions: ReadonlyMap<Name, Point>
  readonly cutaways?: readonly Cutaway[]
}

/** Returns the cutaways between two layouts: one closes into its disc while another grows. `share` runs from 0 to 1. */
export function blendCutaways(from: Seats, to: Seats, share: number): readonly Cutaway[] {
  const [before, after] = [from.cutaways?.at(-1), to.cutaways?.at(-1)]
  if (before !== undefined && before.member === after?.member) {
    const pan = lerp(
      before.panWeight > 0 ? before.pan : after.pan,
      after.panWeight > 0 ? after.pan : before.pan,
      share,
    )
    return [{ ...after, pan, panWeight: lerp(before.panWeight, after.panWeight, share) }]
  }
  const partly = (
    cutaway: Cutaway | undefined,
    { k, positions }: Seats,
    openness: number,
  ): readonly Cutaway[] => {
    const center = positions.get(cutaway?.member ?? '')
    if (cutaway === undefined || center === undefined) return []
    return [{ ...cutaway, openness, seat: boxAround(center, 2 * DISC_RADIUS * k, 2 * DISC_RADIUS * k) }]
  }
  return [...partly(before, to, 1 - share), ...partly(after, from, share)]
}

/** Returns the box of an opened member's name, which stands for the member as its disc does. */
export function titleBox({ box, isNarrow, rimY }: Cutaway): Box {
  return isNarrow
    ? { x: box.x, y: box.y, width: 200, height: TITLE_HEIGHT }
    : { x: 0, y: rimY - TITLE_HEIGHT, width: RIM - 4, height: TITLE_HEIGHT }
}

/** Returns the box that a cutaway has in this frame. */
export function currentCutawayBox({ box, seat, openness }: Cutaway): Box {
  return {
    ...lerpPoint(seat, box, openness),
    width: lerp(seat.width, box.width, openness),
    height: lerp(seat.height, box.height, openness),
  }
}

/**
 * Returns the control point of the quadratic curve that links two points. Beside a cutaway it bends around the peers,
 * which are in a line. Elsewhere the link is straight.
 */
export function linkControlPoint({ cutaways = [] }: Pick<Seats, 'cutaways'>, a: Point, b: Point): Point {
  const middle = lerpPoint(a, b, 0.5)
  const cutaway = cutaways.at(-1)
  if (cutaway === undefined) return middle
  const { box, isNarrow } = cutaway
  const isBetweenPeers = Math.abs(isNarrow ? a.y - b.y : a.x - b.x) < 1
  const bent = isNarrow
    ? { x: isBetweenPeers ? middle.x : (a.y < b.y ? a : b).x, y: box.y + (isBetweenPeers ? 6 : 2) }
    : { x: box.x - (isBetweenPeers ? -10 : 34), y: isBetweenPeers ? middle.y : (a.x < b.x ? a : b).y }
  return lerpPoint(middle, bent, clamp(cutaways.reduce((sum, { openness }) => sum + openness, 0)))
}
