import type { Name } from '../../model/name.ts'
import type { CloseUp } from '../../model/frames/storage.ts'
import { clamp, lerpPoint, type Box, type Line, type Point } from '../graphics/geometry.ts'
import { DISC_RADIUS, measureTopBar, type StageLayoutParams } from './layout-constraints.ts'
import { assignSlots, fitDiscRadius, type Lineup } from './lineup.ts'

/** The room that a close-up has, and the size of its text. Plain data, so it can be part of a layout's cache key. */
export interface CloseUpSpace {
  /** The box to fill, in stage pixels. The panel's header is above it. */
  readonly area: Box
  /** Whether to use the layout for phones. */
  readonly isNarrow: boolean
  /** The least font size in pixels: 12, or more in a presentation. */
  readonly minFontSize: number
}

/** A close-up on the stage. All boxes are in stage pixels. */
export interface CloseUpLayout {
  readonly member: Name
  readonly focus: CloseUp
  readonly panel: Box
  /** The panel's first line, with the title and the actions. */
  readonly header: Box
  readonly space: CloseUpSpace
  /** The point on the panel's edge that is nearest to its member. Null if the stage has no room for the members. */
  readonly notch: Point | null
  /** How far it has faded in, from 0 to 1. */
  readonly presence: number
}

export interface CloseUpParams extends StageLayoutParams {
  readonly member: Name
  readonly focus: CloseUp
  /** Whether the header has buttons. */
  readonly canAct: boolean
  /** Whether to leave out the members. */
  readonly isBare?: boolean
}

/** On a narrower stage, in pixels, the members stand in a row. A narrower area gets the layout for phones. */
const [MIN_COLUMN_WIDTH, MIN_WIDE_WIDTH] = [840, 660]
/** A stage with controls that is too low for the row gets the column from this width on, so that it need not scroll. */
const MIN_LOW_COLUMN_WIDTH = 560
/** The least height of a close-up's area, in pixels. A lower stage scrolls or is scaled down. */
const MIN_AREA_HEIGHT = 280
/** A higher panel, in pixels, has the full header even without buttons. */
const MIN_ROOMY_HEIGHT = 460
/** The height in pixels of the header, with and without buttons, and of the margin below the area. */
const [HEADER_HEIGHT, BARE_HEADER_HEIGHT, BOTTOM] = [44, 30, 8]
/** The most pixels between two members, their largest radius, and the gap between them and the panel. */
const COLUMN = { pitch: 124, radius: 38, gap: 26 }
const ROW = { pitch: 76, radius: 22, gap: 11, arcRoom: 21 }
/** On a low stage, the row's discs shrink until it has this height in pixels. */
const MIN_ROW_HEIGHT = 66
/** The width in pixels at the end of the header that is left for the buttons. */
export const ACTIONS_WIDTH = { wide: 340, narrow: 236 }

/**
 * Returns the least height in pixels that a close-up needs. A narrow stage without any controls is a figure, which gives up
 * its row of members instead.
 */
export function minCloseUpHeight(width: number, reserved: readonly Box[], canAct: boolean): number {
  const top = measureTopBar(reserved)
  const row = width < MIN_LOW_COLUMN_WIDTH && (canAct || top > 0) ? MIN_ROW_HEIGHT : 0
  return top + row + minPanelHeight(canAct)
}

function minPanelHeight(canAct: boolean): number {
  return (canAct ? HEADER_HEIGHT : BARE_HEADER_HEIGHT) + MIN_AREA_HEIGHT + BOTTOM
}

/** Lines up the members, and gives the rest of the stage to the panel. `groups` are as for `assignSlots`. */
export function layoutCloseUp(
  params: CloseUpParams,
  groups: readonly (readonly number[])[],
): Omit<Seats, 'panel'> & { readonly closeUp: CloseUpLayout } {
  const { member, focus, size, reserved, canAct } = params
  const isTooLow =
    size.height < minCloseUpHeight(0, reserved, canAct) && (canAct || measureTopBar(reserved) > 0)
  const { panel, ...seats } =
    params.isBare === true || size.width < (isTooLow ? MIN_LOW_COLUMN_WIDTH : MIN_COLUMN_WIDTH)
      ? seatInRow(params, groups)
      : seatInColumn(params, groups)
  const padding = panel.width < MIN_WIDE_WIDTH ? 8 : 16
  const header = {
    x: panel.x + padding,
    y: panel.y,
    width: panel.width - 2 * padding,
    height: canAct || panel.height > MIN_ROOMY_HEIGHT ? HEADER_HEIGHT : BARE_HEADER_HEIGHT,
  }
  const y = header.y + header.height
  const space = {
    area: { ...header, y, height: size.height - BOTTOM - y },
    isNarrow: header.width < MIN_WIDE_WIDTH,
    minFontSize: size.isPresenting === true ? 14 : 12,
  }
  const seat = seats.positions.get(member)
  const notch =
    seat === undefined ? null : seats.lineup.isRow ? { x: seat.x, y: panel.y } : { x: panel.x, y: seat.y }
  return { ...seats, closeUp: { member, focus, panel, header, space, notch, presence: 1 } }
}

interface Seats {
  readonly k: number
  readonly positions: ReadonlyMap<Name, Point>
  readonly partitionLines: readonly Line[]
  readonly lineup: Lineup
  readonly panel: Box
}

function seatInColumn(
  { members, size: { width, height }, reserved }: CloseUpParams,
  groups: readonly (readonly number[])[],
): Seats {
  const { length, centerOf, dividers } = assignSlots(groups)
  const top = Math.max(6, measureTopBar(reserved))
  const room = height - top - 12
  const pitch = Math.min(COLUMN.pitch, room / length)
  // The column's width does not depend on the members, so that the close-up stands still when one is added.
  const [arcRoom, most] = [clamp(0.055 * width, 44, 80), Math.min(COLUMN.radius, 0.034 * width)]
  const left = Math.round(arcRoom + 2 * most + COLUMN.gap)
  const radius = Math.min(most, fitDiscRadius(pitch))
  const yAt = (slots: number): number => top + 6 + room / 2 + (slots - length / 2) * pitch
  const x = arcRoom + most
  return {
    k: radius / DISC_RADIUS,
    positions: new Map(members.map((name, i) => [name, { x, y: yAt(centerOf(i)) }])),
    partitionLines: dividers.map((at) => ({ x1: 8, y1: yAt(at), x2: left - 8, y2: yAt(at) })),
    lineup: { isRow: false, arcRoom: x - radius, length: length * pitch },
    panel: { x: left, y: top, width: width - left - 8, height: height - top - 4 },
  }
}

function seatInRow(
  { members, size: { width, height }, reserved, canAct, isBare = false }: CloseUpParams,
  groups: readonly (readonly number[])[],
): Seats {
  const { length, centerOf, dividers } = assignSlots(groups)
  const top = measureTopBar(reserved)
  const spare = height - top - minPanelHeight(canAct)
  const hasRow = canAct || top > 0 || (spare >= MIN_ROW_HEIGHT && !isBare)
  const rowHeight = clamp(spare, MIN_ROW_HEIGHT, ROW.arcRoom + 2 * ROW.radius + ROW.gap)
  const pitch = Math.min(ROW.pitch, (width - 12) / length)
  const radius = Math.min((rowHeight - ROW.arcRoom - ROW.gap) / 2, fitDiscRadius(pitch))
  const xAt = (slots: number): number => width / 2 + (slots - length / 2) * pitch
  const bottom = hasRow ? top + rowHeight : 0
  const y = bottom - ROW.gap - radius
  return {
    k: radius / DISC_RADIUS,
    positions: new Map(hasRow ? members.map((name, i) => [name, { x: xAt(centerOf(i)), y }]) : []),
    partitionLines: hasRow
      ? dividers.map((at) => ({ x1: xAt(at), y1: top + 4, x2: xAt(at), y2: bottom - 4 }))
      : [],
    lineup: { isRow: true, arcRoom: y - radius - top + 4, length: length * pitch },
    panel: { x: 2, y: bottom, width: width - 4, height: height - bottom - 2 },
  }
}

/** Returns the close-ups between two layouts: one fades out as another fades in. `share` runs from 0 to 1. */
export function blendCloseUps(
  from: readonly CloseUpLayout[] = [],
  to: readonly CloseUpLayout[] = [],
  share: number,
): readonly CloseUpLayout[] {
  const [before, after] = [from.at(-1), to.at(-1)]
  if (after !== undefined && before?.focus === after.focus)
    return [{ ...after, notch: after.notch && lerpPoint(before.notch ?? after.notch, after.notch, share) }]
  return [
    ...(before === undefined ? [] : [{ ...before, presence: 1 - share }]),
    ...(after === undefined ? [] : [{ ...after, presence: share }]),
  ]
}

/** Returns how far the stage shows any close-up, from 0 to 1. */
export function measureCloseUpPresence(closeUps: readonly CloseUpLayout[] = []): number {
  return closeUps.reduce((sum, { presence }) => sum + presence, 0)
}
