import type { RaftVariable } from '../../model/frames/emphasis.ts'
import type { Name } from '../../model/name.ts'
import { clamp, lerp, type Box, type Line, type Point } from '../graphics/geometry.ts'
import { DISC_RADIUS, type StageLayoutParams } from './layout-constraints.ts'
import { NARROW_STAGE_WIDTH } from '../graphics/measures.ts'
import { assignSlots, fitDiscRadius, type Lineup } from './lineup.ts'
import { NOTE_HEIGHT, splitLine, type StageHomes } from './homes.ts'

/** The areas of the Logs view, in stage pixels. They depend on the stage and the members, and never on the logs. */
export interface LogsLayout {
  /** The area of the cells. The indexes are above it, and the discs to its left. */
  readonly cells: Box
  /** The distance between two rows on one side of a partition, and the height of a cell. */
  readonly rowPitch: number
  readonly cellHeight: number
  /** The distance between a disc and its row. */
  readonly discGap: number
  /** The x of the button that scrolls to older entries. It is in the line of the indexes, left of the discs. */
  readonly olderButtonX: number
  /** The columns of Raft's variables, which end where the cells begin. Omitted if the logs would be left too little room. */
  readonly table?: {
    readonly variables: readonly RaftVariable[]
    readonly pitch: number
    readonly isBrief: boolean
  }
  /** Whether text goes below the rows instead of beside them. */
  readonly isNarrow: boolean
  /** The area reserved for a decision's figures. Null on a stage that has only the footer to spare. */
  readonly gutter: Box | null
  /** The lines of text below the rows. On a narrow stage they share the gutter. */
  readonly footer: Box
  readonly notation: boolean
  /** Set if only clients' entries have a column. */
  readonly isWritesOnly?: true
  /** How far the rows are unrolled, from 0 to 1. Below 1 only while the view changes. */
  readonly openness: number
}

export interface LogsLayoutParams extends StageLayoutParams {
  readonly notation: boolean
  readonly variables?: readonly RaftVariable[]
  /** The gaps that must hold a line of text: beside a member's row, on the side of the row `toward`, or else below. */
  readonly lanes?: readonly { readonly member: Name; readonly toward?: Name }[]
  /** Set to list only clients' entries. */
  readonly isWritesOnly?: boolean
}

interface LogRows {
  readonly k: number
  readonly positions: ReadonlyMap<Name, Point>
  readonly partitionLines: readonly Line[]
  readonly lineup: Lineup
  readonly logs: LogsLayout
  readonly homes: StageHomes
}

/** Heights in pixels. */
export const LINE_HEIGHT = 28
const [HEADER_HEIGHT, NOTE_ROOM, CARD_HEIGHT, REQUEST_HEIGHT] = [24, NOTE_HEIGHT + 6, 156, 24]
/** A narrow stage gets a gutter only if its rows keep this pitch, in pixels. */
const MIN_PITCH_WITH_GUTTER = { usual: 40, longNames: 56 }
/** Without that gutter, the count and a request have a line each down to this pitch. Below it, they share one. */
const MIN_PITCH_WITH_TWO_LINES = 34
/** The count's share of that line. */
const COUNT_SHARE = 0.42
/** A name with more characters than this needs a larger disc. */
const MAX_SHORT_NAME_LENGTH = 6
/** The width in pixels of the ticks and the bracket on a narrow stage. */
const NARROW_BRACKET_WIDTH = 38
/** The sizes in pixels of the table of Raft variables beside the logs. */
const TABLE = {
  /** The width of a column that is headed by the paper's name, and of one with an abbreviation. */
  pitch: 92,
  briefPitch: 36,
  /** The width of a column on a phone, whose type is smaller than a projector's. */
  narrowPitch: 28,
  /** The headings are abbreviated if the full names would leave the logs less than this width. */
  minLogsWidth: 720,
  /** The least width that the table must leave for everything else. */
  minRestWidth: 260,
}
/** A lane's height in pixels, and the least share of their pitch that the rows keep when they make room for lanes. */
const LANE = { height: { notation: 26, labeled: 48 }, minPitchShare: 0.8 }
/** A cell's height as a share of the row pitch. Close rows of labeled cells need more of it. */
const CELL_SHARE = { usual: 0.64, close: 0.74 }
/** The largest sizes in pixels of what is beside the cells. They give up room to a projector's large labels, and to a table that has to be brief. */
const LIMITS = {
  narrow: { radius: 14, arcWidth: 16, gutterWidth: NARROW_BRACKET_WIDTH },
  usual: { radius: Infinity, arcWidth: 150, gutterWidth: 340 },
  projector: { radius: Infinity, arcWidth: 32, gutterWidth: 246 },
  labeled: { radius: 22, arcWidth: 48, gutterWidth: 238 },
  notation: { radius: 22, arcWidth: 38, gutterWidth: 208 },
}

/** The narrowest widths in pixels at which a decision's card is laid out: with only numbers, with facts, and with quorum bars. */
export const MIN_CARD_WIDTH = { numbers: 198, facts: 210, quorums: 296 }
/** The size in pixels of a card's smallest text at scale 1. */
export const CARD_MIN_FONT_SIZE = 13

/** Returns the x at which a decision's card begins, or Infinity if it is not beside the rows. It may be wider than the gutter. */
export function decisionCardLeft(
  { gutter, isNarrow }: LogsLayout,
  minFontSize: number,
  kind: keyof typeof MIN_CARD_WIDTH = 'facts',
): number {
  if (gutter === null || isNarrow) return Infinity
  const width = (MIN_CARD_WIDTH[kind] * minFontSize) / CARD_MIN_FONT_SIZE
  return gutter.x + Math.min(0, gutter.width - width)
}

/** In pixels, as in the style sheet of `LogsControls`. */
export const OLDER_BUTTON_WIDTH = 28
/** The pixels left of the discs that the heading of the indexes takes. */
const INDEX_TITLE_ROOM = 40

function placeOlderButton(discsLeft: number): number {
  return Math.max(1, discsLeft - INDEX_TITLE_ROOM - OLDER_BUTTON_WIDTH)
}

/** Lays out one row per member. `groups` holds the sides of a partition as indexes into `members`. */
export function layoutLogRows(
  { members, size, reserved, notation, hasNote = false, variables = [], lanes = [] }: LogsLayoutParams,
  groups: readonly (readonly number[])[],
): LogRows {
  const { width, height } = size
  const isNarrow = width < NARROW_STAGE_WIDTH
  const isAtTop = (box: Box): boolean => box.y + box.height < height / 2 || box.y < 20
  const controlsBottom = Math.max(4, ...reserved.filter(isAtTop).map((box) => box.y + box.height))
  const top = controlsBottom + (hasNote ? NOTE_ROOM : 0) + HEADER_HEIGHT
  const count = Math.max(1, members.length)
  const hasLongNames = members.some(({ length }) => length > MAX_SHORT_NAME_LENGTH)
  const minPitch = MIN_PITCH_WITH_GUTTER[hasLongNames ? 'longNames' : 'usual']
  const hasGutterBelow = isNarrow && height - top - CARD_HEIGHT >= count * minPitch
  const lines = isNarrow && height - top - 2 * LINE_HEIGHT >= count * MIN_PITCH_WITH_TWO_LINES ? 2 : 1
  const room = height - top - (hasGutterBelow ? CARD_HEIGHT + 6 : lines * LINE_HEIGHT + 4)
  const { length: slots, centerOf, dividers } = assignSlots(groups)
  const evenPitch = clamp(room / slots, 12, isNarrow ? 84 : Math.max(112, height / 6))
  const slotOf = (name: Name): number => centerOf(members.indexOf(name))
  const laneSlots = new Set(
    lanes.map(
      ({ member, toward = member }) => slotOf(member) + (slotOf(toward) < slotOf(member) ? -0.5 : 0.5),
    ),
  )
  const cellShare = CELL_SHARE[evenPitch < 60 && !notation ? 'close' : 'usual']
  const laneHeight = LANE.height[notation ? 'notation' : 'labeled']
  const { rowPitch, widening } = fitLanes(
    { count: laneSlots.size, height: laneHeight },
    evenPitch,
    cellShare,
    room,
    slots,
  )
  /** Returns the distance in pixels from the top of the cells to a position in slots. */
  const offsetOf = (slot: number): number =>
    slot * rowPitch + widening * [...laneSlots].filter((lane) => lane <= slot).length
  const isBrief = width - variables.length * TABLE.pitch < TABLE.minLogsWidth
  const pitch =
    TABLE[isNarrow && size.isPresenting !== true ? 'narrowPitch' : isBrief ? 'briefPitch' : 'pitch']
  const hasTable = variables.length > 0 && width - variables.length * pitch >= TABLE.minRestWidth
  const table = hasTable ? { variables, pitch, isBrief } : undefined
  const plain = size.isPresenting === true && !notation && !isNarrow ? 'projector' : 'usual'
  const limits =
    LIMITS[table?.isBrief !== true ? plain : isNarrow ? 'narrow' : notation ? 'notation' : 'labeled']
  const radius = Math.min(fitDiscRadius(rowPitch), isNarrow ? 24 : 0.04 * width + 4, limits.radius)
  // Just above the narrow layout, the arcs give up room so that the cells keep their labels.
  const arcWidth = Math.min(
    isNarrow ? clamp(0.08 * width, 26, 48) : Math.min(0.3 * width - 140, 0.12 * width),
    limits.arcWidth,
  )
  const gutterWidth = isNarrow
    ? NARROW_BRACKET_WIDTH
    : Math.min(Math.max(0.205 * width, size.isPresenting === true ? 254 : 214), limits.gutterWidth)
  const discGap = hasTable ? 4 + variables.length * pitch : isNarrow ? 6 : 16
  const left = arcWidth + 2 * radius + discGap
  const y = top + (isNarrow ? 0 : Math.max(0, room - offsetOf(slots)) / 2)
  const cells = { x: left, y, width: width - left - gutterWidth, height: offsetOf(slots) }
  const bottom = y + cells.height
  const below = { x: 8, y: bottom + 2, width: width - 16, height: hasGutterBelow ? CARD_HEIGHT : LINE_HEIGHT }
  const beside = {
    x: width - gutterWidth + 14,
    y: controlsBottom + 4,
    width: gutterWidth - 26,
    height: bottom - controlsBottom - 4,
  }
  const line = { ...below, y: below.y + 2, height: REQUEST_HEIGHT }
  const requests = !isNarrow
    ? splitLine(line)
    : hasGutterBelow
      ? [2, 1].map((row) => ({ ...line, y: below.y + row * (REQUEST_HEIGHT + 4) + 10 }))
      : lines > 1
        ? [{ ...line, y: line.y + LINE_HEIGHT }]
        : [{ ...line, x: line.x + COUNT_SHARE * line.width, width: (1 - COUNT_SHARE) * line.width }]
  const noteX = isNarrow ? 8 : arcWidth
  const note = {
    x: noteX,
    y: controlsBottom + 2,
    width: (isNarrow ? width : beside.x) - noteX - 8,
    height: NOTE_HEIGHT,
  }
  const lineEnd = isNarrow ? width : cells.x + cells.width + NARROW_BRACKET_WIDTH
  return {
    k: radius / DISC_RADIUS,
    positions: new Map(
      members.map((name, i) => [name, { x: arcWidth + radius, y: y + offsetOf(centerOf(i)) }]),
    ),
    partitionLines: dividers.map((at) => ({
      x1: 0,
      y1: y + offsetOf(at),
      x2: lineEnd,
      y2: y + offsetOf(at),
    })),
    lineup: { isRow: false, arcRoom: arcWidth, length: cells.height },
    homes: { requests, note },
    logs: {
      cells,
      rowPitch,
      cellHeight: Math.round(Math.min(isNarrow ? 50 : 76, rowPitch * cellShare)),
      discGap,
      olderButtonX: placeOlderButton(arcWidth),
      ...(table && { table }),
      isNarrow,
      gutter: isNarrow ? (hasGutterBelow ? below : null) : beside,
      footer: isNarrow ? below : { ...below, x: arcWidth, width: cells.x + cells.width - arcWidth },
      notation,
      openness: 1,
    },
  }
}

/**
 * Returns the row pitch that leaves room for `count` lanes of a `height`, and the pixels by which each widens its gap. `pitch` is the
 * one without lanes, and `room` the height for all `slots`.
 */
function fitLanes(
  { count, height }: { readonly count: number; readonly height: number },
  pitch: number,
  cellShare: number,
  room: number,
  slots: number,
) {
  const gapShare = 1 - cellShare
  const fitting = (room - count * height) / (slots - count * gapShare)
  const rowPitch = clamp(fitting, LANE.minPitchShare * pitch, pitch)
  const spare = (room - slots * rowPitch) / Math.max(1, count)
  return { rowPitch, widening: Math.max(0, Math.min(spare, height - gapShare * rowPitch)) }
}

/** The largest sizes of a list of writes, and the room on both sides of its rows, in pixels. */
const WRITES = {
  wide: { rowPitch: 88, radius: 34, cellsWidth: 400, discGap: 14, arcRoom: 64, countRoom: 164 },
  narrow: {
    rowPitch: 76,
    radius: 24,
    cellsWidth: 330,
    discGap: 8,
    arcRoom: 26,
    countRoom: NARROW_BRACKET_WIDTH,
  },
}

/** Lays out the rows of a list of writes in the middle of the stage. It has no indexes and no gutter. */
export function layoutWriteRows(
  { members, size: { width, height }, hasNote = false }: LogsLayoutParams,
  groups: readonly (readonly number[])[],
): LogRows {
  const isNarrow = width < NARROW_STAGE_WIDTH
  const { discGap, arcRoom, countRoom, ...most } = WRITES[isNarrow ? 'narrow' : 'wide']
  const { length: slots, centerOf, dividers } = assignSlots(groups)
  const top = 10 + (hasNote ? NOTE_ROOM : 0)
  // On a narrow stage, the count has a line of its own above the clients.
  const footerHeight = (isNarrow ? 2 : 1) * LINE_HEIGHT + 4
  const rowPitch = clamp((height - top - footerHeight) / slots, 12, most.rowPitch)
  const radius = Math.min(fitDiscRadius(rowPitch), most.radius)
  // The cells stand still when a member joins, and the discs shrink.
  const [before, after] = [arcRoom + 2 * most.radius + discGap, countRoom]
  const cellsWidth = Math.min(most.cellsWidth, width - before - after)
  const cells = {
    x: before + (width - before - after - cellsWidth) / 2,
    y: top + Math.max(0, height - top - footerHeight - slots * rowPitch) / 2,
    width: cellsWidth,
    height: slots * rowPitch,
  }
  const [x, yAt] = [cells.x - discGap - most.radius, (slot: number): number => cells.y + slot * rowPitch]
  const [x1, x2] = [x - most.radius - 16, cells.x + cells.width + 8]
  const footer = {
    x: isNarrow ? 8 : x1,
    y: yAt(slots) + 2,
    width: isNarrow ? width - 16 : x2 - x1,
    height: footerHeight - 4,
  }
  return {
    k: radius / DISC_RADIUS,
    positions: new Map(members.map((name, i) => [name, { x, y: yAt(centerOf(i)) }])),
    partitionLines: dividers.map((at) => ({ x1, y1: yAt(at), x2, y2: yAt(at) })),
    lineup: { isRow: false, arcRoom, length: cells.height },
    homes: {
      requests: [{ ...footer, y: footer.y + footer.height - REQUEST_HEIGHT, height: REQUEST_HEIGHT }],
      note: { x: 8, y: 6, width: width - 16, height: NOTE_HEIGHT },
    },
    logs: {
      cells,
      rowPitch,
      cellHeight: Math.round(0.58 * rowPitch),
      discGap,
      olderButtonX: placeOlderButton(x - most.radius),
      isNarrow,
      gutter: null,
      footer,
      notation: false,
      isWritesOnly: true,
      openness: 1,
    },
  }
}

/** Interpolates between two layouts, of which one or both may belong to another view. `share` runs from 0 to 1. */
export function blendLogsLayouts(
  from: LogsLayout | undefined,
  to: LogsLayout | undefined,
  share: number,
): LogsLayout | undefined {
  if (from === undefined) return to && { ...to, openness: share }
  if (to === undefined) return { ...from, openness: from.openness * (1 - share) }
  const blendBoxes = (a: Box, b: Box): Box => ({
    x: lerp(a.x, b.x, share),
    y: lerp(a.y, b.y, share),
    width: lerp(a.width, b.width, share),
    height: lerp(a.height, b.height, share),
  })
  return {
    ...to,
    cells: blendBoxes(from.cells, to.cells),
    footer: blendBoxes(from.footer, to.footer),
    rowPitch: lerp(from.rowPitch, to.rowPitch, share),
    cellHeight: lerp(from.cellHeight, to.cellHeight, share),
    openness: lerp(from.openness, to.openness, share),
  }
}
