import type { Name } from '../../model/name.ts'
import { layoutCloseUp, type CloseUpLayout, type CloseUpParams } from './close-up-layout.ts'
import { clamp, type Box, type Line, type Point, distanceToLine, polarToPoint } from '../graphics/geometry.ts'
import { layoutTwoWayPartition, layoutPartitionInPlace } from './partition-layout.ts'
import { arrangeMembersInRing, fitEllipse, pointsOnEllipse } from './ring-layout.ts'
import {
  membersFitOnStage,
  memberRingTopOffsets,
  type MemberPlacement,
  type StageLayoutParams,
  type StageSize,
  MEMBER_CLEARANCE_RADIUS,
} from './layout-constraints.ts'
import { layoutLogRows, layoutWriteRows, type LogsLayout, type LogsLayoutParams } from './logs-layout.ts'
import type { Lineup } from './lineup.ts'

/** Positions and scale of the members and partition lines on the stage. A pure function of `StageLayoutParams`. */
export interface StageLayout {
  readonly size: StageSize
  /** Scale of the member glyphs. At 1, a glyph has a radius of 74 px. */
  readonly k: number
  readonly positions: ReadonlyMap<Name, Point>
  /** Partition lines, running from edge to edge, or from a central hub to an edge. */
  readonly partitionLines: readonly Line[]
  /** Boxes covered by the buttons that float over the stage. Nothing may be placed there. */
  readonly reserved: readonly Box[]
  /** Minimum font size in pixels for text inside a member glyph. */
  readonly minFontSize: number
  /** The close-up beside the members. While the view changes, there may be two. */
  readonly closeUps?: readonly CloseUpLayout[]
  /** Set in the Logs view, and while it opens or closes. */
  readonly logs?: LogsLayout | undefined
  /** Set in the Logs view and in a close-up, and while they open or close. */
  readonly lineup?: Lineup | undefined
  /** The area that the ring leaves to a featured quorum. */
  readonly quorumCard?: Box
}

/** Minimum font sizes in pixels. The presentation size becomes 26 px after zooming. */
const MIN_FONT_SIZE = { page: 11.5, presentation: 14 }

/** Pixels to leave free at the left and right of the ring, in order of preference, to avoid the floating controls. */
const SIDE_INSETS = [
  [0, 0],
  [0, 120],
  [160, 120],
] as const
const K_MIN = 0.2
const K_STEP = 0.025
/** Glyphs may shrink by up to this factor so that no link passes through a third member. */
const SHRINK_TO_UNCROSS = 0.82
/** Glyphs may shrink by up to this factor so that members keep their positions when partitioned. */
const SHRINK_TO_STAY = 0.78

/** Returns the maximum scale, which is 1 at 1000 × 520 and grows with the square root of the stage area. */
function maxScale({ width, height }: StageSize): number {
  const usual = Math.sqrt((width * height) / (1000 * 520))
  return clamp(usual, 1, 1.7)
}

export function layoutStage(input: StageLayoutParams): StageLayout {
  const groups = groupsOf(input)
  const line =
    input.size.arrangement === 'row' ? arrangeMembersInLine(input.members.length, groups, input.size) : null
  if (line !== null) return toStageLayout(input, line, line.k)
  let k = groups.length === 1 ? maxScale(input.size) : layoutStage({ ...input, groups: null }).k
  const still = groups.length === 2 ? inPlace(input, groups, k) : null
  if (still !== null) return still
  let found: MemberPlacement | null = null
  let foundAt = K_MIN
  for (; k > K_MIN; k -= K_STEP) {
    const placement = arrange(input, groups, k)
    if (placement !== null && (found === null || placement.crossed === 0)) [found, foundAt] = [placement, k]
    if (found !== null && (found.crossed === 0 || k < foundAt * SHRINK_TO_UNCROSS)) break
  }
  k = foundAt
  const placement = found ?? {
    positions: arrangeMembersInRing(input.members.length, input, K_MIN),
    partitionLines: [],
    crossed: 0,
  }
  return toStageLayout(input, placement, k)
}

/** Lays out a close-up and the members beside it. */
export function layoutCloseUpStage(input: CloseUpParams): StageLayout {
  const { closeUp, ...seats } = layoutCloseUp(input, groupsOf(input))
  const { size, reserved } = input
  return { ...seats, size, reserved, minFontSize: closeUp.space.minFontSize, closeUps: [closeUp] }
}

/** Lays out the Logs view. */
export function layoutLogs(input: LogsLayoutParams): StageLayout {
  const { k, ...rows } = (input.writes === undefined ? layoutLogRows : layoutWriteRows)(
    input,
    groupsOf(input),
  )
  return { ...toStageLayout(input, { positions: [], partitionLines: [], crossed: 0 }, k), ...rows }
}

function toStageLayout(
  { members, size, reserved }: StageLayoutParams,
  placement: MemberPlacement,
  k: number,
): StageLayout {
  const positions = new Map(members.map((name, i) => [name, placement.positions[i] ?? middle(size)]))
  const minFontSize = size.isPresenting === true ? MIN_FONT_SIZE.presentation : MIN_FONT_SIZE.page
  return {
    size,
    k,
    positions,
    partitionLines: placement.partitionLines,
    reserved,
    minFontSize,
  }
}

/** Tries to fit a partition line without reordering the members. Discs may shrink a little. */
function inPlace(
  input: StageLayoutParams,
  groups: readonly (readonly number[])[],
  from: number,
): StageLayout | null {
  // A lesson has no links that could cross.
  const isLesson = input.size.arrangement !== undefined
  const minScale = Math.max(from * SHRINK_TO_STAY, K_MIN)
  for (let k = from; ; k = Math.max(minScale, k - K_STEP)) {
    const placement = layoutPartitionInPlace(groups, input, k)
    if (placement !== null && (placement.crossed === 0 || isLesson)) return toStageLayout(input, placement, k)
    if (k <= minScale) return null
  }
}

function arrange(
  input: StageLayoutParams,
  groups: readonly (readonly number[])[],
  k: number,
): MemberPlacement | null {
  if (groups.length === 2) return layoutTwoWayPartition(groups, input, k)
  if (groups.length > 2) return layoutMultiWayPartition(groups, input, k)
  for (const lift of memberRingTopOffsets(input))
    for (const [left, right] of input.reserved.length === 0 ? SIDE_INSETS.slice(0, 1) : SIDE_INSETS) {
      const size = { ...input.size, width: input.size.width - left - right }
      const ring = arrangeMembersInRing(input.members.length, { ...input, size }, k, lift)
      const positions = ring.map(({ x, y }) => ({ x: x + left, y }))
      if (membersFitOnStage(positions, input, k)) return { positions, partitionLines: [], crossed: 0 }
    }
  return null
}

/** Returns the partition groups as indexes into `members`, or a single group if there is no partition. */
function groupsOf({ members, groups }: StageLayoutParams): readonly (readonly number[])[] {
  const singleGroup = [members.map((_, i) => i)]
  if (groups === null) return singleGroup
  const known = groups.map((group) => group.map((name) => members.indexOf(name)).filter((i) => i >= 0))
  const named = new Set(known.flat())
  const rest = members.map((_, i) => i).filter((i) => !named.has(i))
  const parts = [...known, rest].filter((group) => group.length > 0)
  return parts.length < 2 ? singleGroup : parts
}

function middle(size: StageSize): Point {
  return { x: size.width / 2, y: size.height / 2 }
}

/**
 * Space in pixels that a client card needs above a row, beside a column and at the end of a short row. Braces need no
 * more.
 */
const CARD = { over: 104, overSlim: 78, beside: 112, atEnd: 160 }
const BRACES = 72

/**
 * Arranges up to three members in a row, or in a column if that makes them larger. A partition does not move them.
 * Returns null for more members, too little room, or partition sides that are not adjacent runs.
 */
function arrangeMembersInLine(
  count: number,
  groups: readonly (readonly number[])[],
  { width, height }: StageSize,
): (MemberPlacement & { readonly k: number }) | null {
  const first = groups.find((group) => group.includes(0)) ?? []
  if (count > 3 || groups.length > 2 || first.some((i) => i >= first.length)) return null
  const over = width < 560 ? CARD.overSlim : CARD.over
  const under = Math.min((width / count - Math.min(40, width / 12)) / 148, (height - 2 * over) / 148)
  // On a short stage, one or two members have their cards to the left and right.
  const between =
    count > 2 ? 0 : Math.min((height - 2 * BRACES) / 148, (width - 2 * CARD.atEnd) / (230 * count - 82))
  // A single member needs room for a label beside it, and would look lost in a disc as high as the stage.
  const maxScale = Math.min(1.9, count > 1 ? Infinity : Math.min(width - 200, height - 2 * BRACES) / 148)
  const inRow = Math.min(maxScale, Math.max(under, between))
  const inColumn = Math.min(maxScale, (height / count - 24) / 148, (width - 2 * CARD.beside) / 148)
  const isRow = inRow >= inColumn * 0.9
  const k = isRow ? inRow : inColumn
  if (k < 0.4) return null
  const pitch = Math.min((isRow ? width : height) / count, Math.max(230 * k, isRow ? 100 : 0))
  const at = (index: number): number => (isRow ? width : height) / 2 + (index - (count - 1) / 2) * pitch
  const cut = at(first.length - 0.5)
  const divider = isRow ? { x1: cut, y1: 0, x2: cut, y2: height } : { x1: 0, y1: cut, x2: width, y2: cut }
  return {
    k,
    positions: Array.from({ length: count }, (_, i) =>
      isRow ? { x: at(i), y: height / 2 + 8 } : { x: width / 2, y: at(i) },
    ),
    partitionLines: groups.length === 2 ? [divider] : [],
    crossed: 0,
  }
}

/**
 * Arranges three or more partition groups as arcs of the ring, with a partition line from the center through each gap.
 * Returns null if they do not fit.
 */
function layoutMultiWayPartition(
  groups: readonly (readonly number[])[],
  input: StageLayoutParams,
  k: number,
): MemberPlacement | null {
  const count = input.members.length
  const wide = 0.35
  const total = count + wide * groups.length
  const turns: number[] = Array.from({ length: count }, () => 0)
  const gaps: number[] = []
  let at = 0
  for (const group of groups) {
    gaps.push((at - 0.5 - wide / 2) / total)
    for (const member of group) turns[member] = at++ / total
    at += wide
  }
  for (const topOffset of memberRingTopOffsets(input)) {
    const oval = fitEllipse(turns, input, k, topOffset)
    const positions = pointsOnEllipse(turns, oval)
    const hub = { x: oval.cx, y: oval.cy }
    const partitionLines = pointsOnEllipse(gaps, oval).map((p) => outward(hub, p, input.size))
    const clear = positions.every((p) =>
      partitionLines.every((divider) => distanceToLine(p, divider) >= MEMBER_CLEARANCE_RADIUS * k + 10),
    )
    if (clear && membersFitOnStage(positions, input, k)) return { positions, partitionLines, crossed: 0 }
  }
  return null
}

/** Returns the line from the hub through a point to the edge of the stage. */
function outward(hub: Point, through: Point, size: StageLayoutParams['size']): Line {
  const d = Math.hypot(through.x - hub.x, through.y - hub.y)
  const u = d < 0.01 ? polarToPoint(1, 0) : { x: (through.x - hub.x) / d, y: (through.y - hub.y) / d }
  const reach = Math.min(
    u.x > 0 ? (size.width - hub.x) / u.x : u.x < 0 ? -hub.x / u.x : Infinity,
    u.y > 0 ? (size.height - hub.y) / u.y : u.y < 0 ? -hub.y / u.y : Infinity,
  )
  return { x1: hub.x, y1: hub.y, x2: hub.x + u.x * reach, y2: hub.y + u.y * reach }
}
