import { scaleLinear } from 'd3'

import type { Name } from '../../model/name.ts'
import { clamp, lerp, lerpPoint, type Box, type Line, type Point } from '../graphics/geometry.ts'
import { DISC_RADIUS, measureTopBar, type StageLayoutParams } from './layout-constraints.ts'
import { assignSlots, fitDiscRadius, type Lineup } from './lineup.ts'
import type { CloseUp } from '../../model/view.ts'
import type { StageHomes } from './homes.ts'

/** The room that a close-up has, and the size of its text. Plain data, so it can be part of a layout's cache key. */
export interface CloseUpSpace {
  /** The box to fill, in stage pixels. The panel's header is above it. */
  readonly area: Box
  /** Whether to use the layout for phones. */
  readonly isNarrow: boolean
  readonly font: PanelFontSizes
}

/** The only sizes of text in a close-up's panel, in pixels. If a text does not fit, the drawing shows less. */
export interface PanelFontSizes {
  /** For details, such as indexes and statuses. */
  readonly small: number
  /** For keys, values and the labels that matter most. */
  readonly body: number
  readonly title: number
}

/** A close-up on the stage. All boxes are in stage pixels. */
export interface CloseUpLayout {
  readonly member: Name
  readonly kind: CloseUp
  readonly panel: Box
  /** The panel's first line, with the title and the actions. */
  readonly header: Box
  /** The width at the end of the header that is left for the buttons. */
  readonly actionsWidth: number
  readonly space: CloseUpSpace
  /** The point on the panel's edge that is nearest to its member. Null if the stage has no room for the members. */
  readonly notch: Point | null
  /** How far it has faded in, from 0 to 1. */
  readonly presence: number
  /** How far the part that a story or a selection adds has arrived, from 0 to 1. No event of the run times that. */
  readonly partPresence: number
}

export interface CloseUpParams extends StageLayoutParams {
  readonly member: Name
  readonly kind: CloseUp
  /** Whether the user may act. The header then has buttons, except in the overview. */
  readonly canAct: boolean
  /** Whether to leave out the members. */
  readonly isBare?: boolean
  /** Whether a story or a selection adds a part: the db's tree, or its rows below the revisions. */
  readonly hasPart?: boolean
}

/** The sizes of text in an area that is at least `MIN_LARGE_AREA` pixels, in a presentation, and in any other. */
const FONT_SIZES = {
  large: { small: 13, body: 16, title: 20 },
  presented: { small: 14, body: 17, title: 20 },
  compact: { small: 12, body: 14, title: 16 },
} as const satisfies Readonly<Record<string, PanelFontSizes>>
const MIN_LARGE_AREA = { width: 760, height: 260 }
/** The pixels that a text keeps from the sides of the box that it is in. */
export const TEXT_MARGIN = 6

/** A narrower area, in pixels, gets the layout for phones. */
const MIN_WIDE_WIDTH = 660
/** The heights of a close-up's area in pixels: the least that it can be drawn in, and one at which it has all its parts. */
const AREA_HEIGHT = { least: 150, ample: 280 }
/** The stage widths in pixels from which the members can stand in a column, do so at little cost, and always do. */
const COLUMN_FROM = { least: 360, cheap: 560, always: 840 }
/** A higher panel, in pixels, has the full header even without buttons. */
const MIN_ROOMY_HEIGHT = 460
/** The height in pixels of the header, with and without buttons, and of the margin below the area. */
const [HEADER_HEIGHT, BARE_HEADER_HEIGHT, BOTTOM] = [44, 30, 6]
/** The most pixels between two members. */
const PITCH = { column: 124, row: 76 }
/** In a denser column, the power buttons would cover the names. */
const MIN_COLUMN_PITCH = 32
const ROW_HEIGHT = { least: 42, figure: 66, most: 76 }
/** The pixels for the arcs, a disc's radius, the gap before the panel and the margin after it, by the stage's width. */
const measureColumn = scaleLinear(
  [COLUMN_FROM.least, 640, 1120, 1450],
  [
    { arcRoom: 12, radius: 15, gap: 11, margin: 2 },
    { arcRoom: 44, radius: 22, gap: 18, margin: 8 },
    { arcRoom: 68, radius: 38, gap: 20, margin: 8 },
    { arcRoom: 86, radius: 38, gap: 20, margin: 8 },
  ],
).clamp(true)
/** A disc's radius and the gap before the panel, by the row's height. */
const measureRow = scaleLinear(
  [ROW_HEIGHT.least, ROW_HEIGHT.figure, ROW_HEIGHT.most],
  [
    { radius: 13, gap: 8 },
    { radius: 17, gap: 11 },
    { radius: 22, gap: 11 },
  ],
).clamp(true)
/** The pixels for a close-up's buttons. The revisions have more of them. */
const ACTIONS_WIDTH = {
  usual: { wide: 340, narrow: 236, presented: 310 },
  revisions: { wide: 490, narrow: 250, presented: 310 },
}
/** The widths in pixels of the title, and of the newest request's row between it and the actions. */
const TITLE_WIDTH = 230
const REQUEST = { minWidth: 190, maxWidth: 380 }

/** Returns the least height in pixels of a stage with a close-up. It then has no row of members. */
export function minCloseUpHeight(reserved: readonly Box[], canAct: boolean): number {
  return measureTopBar(reserved) + (canAct ? HEADER_HEIGHT : BARE_HEADER_HEIGHT) + AREA_HEIGHT.least + BOTTOM
}

/** Puts the members where they cost the close-up least. A figure gives them up sooner than a stage with controls. */
function seatBesidePanel(params: CloseUpParams, groups: readonly (readonly number[])[]): Seats {
  const {
    size: { width, height, isPresenting = false },
    reserved,
    canAct,
    isBare = false,
  } = params
  const hasControls = canAct || measureTopBar(reserved) > 0
  // The heights that a row could have, if the area were as low as possible, or ample.
  const most = height - minCloseUpHeight(reserved, canAct)
  const spare = most - (AREA_HEIGHT.ample - AREA_HEIGHT.least)
  const fitsColumn =
    !hasControls || height - measureTopBar(reserved) >= MIN_COLUMN_PITCH * params.members.length
  if (isBare && !hasControls) return seatInRow(params, groups, 0)
  // Below a projector's tabs, a row would take the height that every member's files need.
  const columnFrom = COLUMN_FROM[isPresenting && measureTopBar(reserved) > 0 ? 'cheap' : 'always']
  if (fitsColumn && width >= columnFrom) return seatInColumn(params, groups)
  if (spare >= ROW_HEIGHT.figure) return seatInRow(params, groups, Math.min(spare, ROW_HEIGHT.most))
  if (!hasControls) return seatInRow(params, groups, 0)
  if (fitsColumn && width >= (most < ROW_HEIGHT.most ? COLUMN_FROM.least : COLUMN_FROM.cheap))
    return seatInColumn(params, groups)
  return seatInRow(
    params,
    groups,
    most < ROW_HEIGHT.least ? 0 : clamp(most / 2, ROW_HEIGHT.least, ROW_HEIGHT.figure),
  )
}

/** Lines up the members, and gives the rest of the stage to the panel. `groups` are as for `assignSlots`. */
export function layoutCloseUp(
  params: CloseUpParams,
  groups: readonly (readonly number[])[],
): Omit<Seats, 'panel'> & { readonly closeUp: CloseUpLayout; readonly homes: StageHomes } {
  const { member, kind, size, canAct, hasPart = false } = params
  const { panel, ...seats } = seatBesidePanel(params, groups)
  const hasActions = canAct && kind !== 'inside'
  const padding = panel.width < MIN_WIDE_WIDTH ? 8 : 16
  const header = {
    x: panel.x + padding,
    y: panel.y,
    width: panel.width - 2 * padding,
    height: hasActions || panel.height > MIN_ROOMY_HEIGHT ? HEADER_HEIGHT : BARE_HEADER_HEIGHT,
  }
  const y = header.y + header.height
  const area = { ...header, y, height: size.height - BOTTOM - y }
  const isLarge = area.width >= MIN_LARGE_AREA.width && area.height >= MIN_LARGE_AREA.height
  const font = FONT_SIZES[size.isPresenting === true ? 'presented' : isLarge ? 'large' : 'compact']
  const space = { area, isNarrow: header.width < MIN_WIDE_WIDTH, font }
  const seat = seats.positions.get(member)
  const notch =
    seat === undefined ? null : seats.lineup.isRow ? { x: seat.x, y: panel.y } : { x: panel.x, y: seat.y }
  const widths = ACTIONS_WIDTH[kind === 'revisions' ? kind : 'usual']
  const actionsWidth = hasActions
    ? widths[!space.isNarrow ? 'wide' : size.isPresenting === true ? 'presented' : 'narrow']
    : 0
  const end = header.x + header.width - actionsWidth
  const width = Math.min(REQUEST.maxWidth, end - header.x - TITLE_WIDTH)
  // A row's text is half as high as the row.
  const request = {
    x: end - width,
    y: header.y + header.height / 2 - font.small,
    width,
    height: 2 * font.small,
  }
  return {
    ...seats,
    closeUp: {
      member,
      kind,
      panel,
      header,
      actionsWidth,
      space,
      notch,
      presence: 1,
      partPresence: Number(hasPart),
    },
    homes: { requests: width >= REQUEST.minWidth ? [request] : [] },
  }
}

/** Returns the place of the member's power button at the start of the title, for a stage without the members. */
export function placeTitleButton({ header }: CloseUpLayout): Point & { readonly radius: number } {
  const radius = 11
  return { x: header.x + radius, y: header.y + header.height / 2 + 1, radius }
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
  const pitch = Math.min(PITCH.column, room / length)
  // The column's width does not depend on the members, so that the close-up stands still when one is added.
  const { arcRoom, radius: most, gap, margin } = measureColumn(width)
  const left = Math.round(arcRoom + 2 * most + gap)
  const radius = Math.min(most, fitDiscRadius(pitch))
  const yAt = (slots: number): number => top + 6 + room / 2 + (slots - length / 2) * pitch
  const x = arcRoom + most
  return {
    k: radius / DISC_RADIUS,
    positions: new Map(members.map((name, i) => [name, { x, y: yAt(centerOf(i)) }])),
    partitionLines: dividers.map((at) => ({ x1: 8, y1: yAt(at), x2: left - 8, y2: yAt(at) })),
    lineup: { isRow: false, arcRoom: x - radius, length: length * pitch },
    panel: { x: left, y: top, width: width - left - margin, height: height - top - 2 },
  }
}

/** Seats the members above the panel. A `rowHeight` of 0 leaves them out. */
function seatInRow(
  { members, size: { width, height }, reserved }: CloseUpParams,
  groups: readonly (readonly number[])[],
  rowHeight: number,
): Seats {
  const { length, centerOf, dividers } = assignSlots(groups)
  const top = measureTopBar(reserved)
  const hasRow = rowHeight > 0
  const { radius: most, gap } = measureRow(rowHeight)
  const pitch = Math.min(PITCH.row, (width - 12) / length)
  const radius = Math.min(most, fitDiscRadius(pitch))
  const xAt = (slots: number): number => width / 2 + (slots - length / 2) * pitch
  const bottom = top + rowHeight
  const y = bottom - gap - radius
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
  if (after !== undefined && before?.kind === after.kind)
    return [
      {
        ...after,
        notch: after.notch && lerpPoint(before.notch ?? after.notch, after.notch, share),
        partPresence: lerp(before.partPresence, after.partPresence, share),
      },
    ]
  return [
    ...(before === undefined ? [] : [{ ...before, presence: 1 - share }]),
    ...(after === undefined ? [] : [{ ...after, presence: share }]),
  ]
}

/** Returns how far the stage shows any close-up, from 0 to 1. */
export function measureCloseUpPresence(closeUps: readonly CloseUpLayout[] = []): number {
  return closeUps.reduce((sum, { presence }) => sum + presence, 0)
}
