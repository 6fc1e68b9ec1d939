/** Divides the cluster view among the things that it shows. The result depends on the stage, and never on the run. */
import { clamp, type Box } from '../graphics/geometry.ts'
import { NARROW_STAGE_WIDTH } from '../graphics/measures.ts'
import {
  measureMinFontSize,
  measureTopBar,
  type StageLayoutParams,
  type StageSize,
} from './layout-constraints.ts'

/** The places that a view reserves, in stage pixels. */
export interface StageHomes {
  /** The rows of the request list, from the newest request's on. A card may take all but the first. */
  readonly requests: readonly Box[]
  /** The line for the note on disabled safety rules. */
  readonly note?: Box | undefined
  /** The card place, above the request list. Only a stage with a column has one. */
  readonly card?: Box
  /** The place of a featured quorum: beside the ring next to the page's column, or without any column a strip. */
  readonly quorum?: Box
}

/** From this width in pixels on, a stage has a column, and the column has room for the selection's card. */
export const WIDE_STAGE_WIDTH = 900
/** A projector, or a stage that features the quorum, has a column if it is so low that the ring could not use the width. */
const FLAT_STAGE = { minWidth: 480, minAspect: 2.05 }

/** On a lower stage, a featured quorum has no strip of its own, and takes a line of the request list's. */
const MIN_HEIGHT_FOR_QUORUM = 200

/** The playground's column beside the stage, in pixels. The place for a card is at its top. */
export const PAGE_COLUMN = { width: 304, cardHeight: 216 }

/** The share of a wide stage beside that column that a featured quorum takes. */
const QUORUM_SHARE = 0.35

export const NOTE_HEIGHT = 26
/** The room above the column's list for its heading, in pixels. */
export const LIST_HEADING_HEIGHT = 24
/** Three requests, and the row that the other traffic shares. */
const COLUMN_ROWS = 4
/** In pixels: between a home and the stage's edge, and between two rows. */
const [MARGIN, GAP] = [16, 5]

/** Returns the homes, and the area that is left for the seats and the walls. */
export function layoutHomes(
  params: Pick<StageLayoutParams, 'size' | 'reserved' | 'hasNote' | 'hasNoRequests' | 'hasPageColumn'>,
  hasQuorum: boolean,
): { readonly homes: StageHomes; readonly ring: Box } {
  const { size, reserved, hasNote = false } = params
  const { width, height } = size
  const top = measureTopBar(reserved)
  if (params.hasPageColumn === true) return layoutBesideColumn(size, top, hasNote, hasQuorum)
  if (size.isPresenting === true && params.hasNoRequests === true && !hasNote && !hasQuorum)
    return { homes: { requests: [] }, ring: { x: 0, y: top, width, height: height - top } }
  const isFlat = width >= FLAT_STAGE.minWidth && width >= FLAT_STAGE.minAspect * (height - top)
  return width >= WIDE_STAGE_WIDTH || (isFlat && (hasQuorum || size.isPresenting === true))
    ? layoutColumn(size, top, hasNote)
    : layoutStrip(size, top, hasNote, hasQuorum && height - top >= MIN_HEIGHT_FOR_QUORUM)
}

/** The members have the whole stage, but for a featured quorum. A card, and a demo's request, are beyond its edge. */
function layoutBesideColumn(size: StageSize, top: number, hasNote: boolean, hasQuorum: boolean) {
  const [x, width] = [size.width + 2 * GAP, PAGE_COLUMN.width - 4 * GAP]
  const card = { x, y: GAP, width, height: PAGE_COLUMN.cardHeight - 2 * GAP }
  const requests = [{ x, y: size.height - 58 - 2 * GAP, width, height: 58 }]
  const note = { x: MARGIN, y: top + 2, width: size.width - 2 * MARGIN, height: NOTE_HEIGHT }
  const y = hasNote ? note.y + note.height : top
  const side = hasQuorum && size.width >= WIDE_STAGE_WIDTH ? Math.round(QUORUM_SHARE * size.width) : 0
  const height = Math.min(1.1 * side, size.height - y - 2 * GAP)
  const quorum = { x: size.width - side - MARGIN, y: (y + size.height - height) / 2, width: side, height }
  return {
    homes: { requests, card, ...(hasNote && { note }), ...(side > 0 && { quorum }) },
    ring: { x: MARGIN, y, width: size.width - 2 * MARGIN - side, height: size.height - y },
  }
}

function layoutColumn(size: StageSize, top: number, hasNote: boolean) {
  const isWide = size.width >= WIDE_STAGE_WIDTH
  const width = isWide ? Math.round(clamp(0.24 * size.width, 272, 340)) : 224
  const x = size.width - width - (isWide ? MARGIN : GAP)
  const note = { x, y: top + GAP, width, height: NOTE_HEIGHT }
  const [first, bottom] = [note.y + (hasNote ? NOTE_HEIGHT + GAP : 0), size.height - 2 * GAP]
  const height = Math.round(4.1 * Math.max(measureMinFontSize(size), width / 20))
  const rowAt = (i: number): Box => ({ x, y: bottom - height - i * (height + GAP), width, height })
  const requests = Array.from({ length: COLUMN_ROWS }, (_, i) => rowAt(i)).filter(
    ({ y }, i) => i === 0 || y - LIST_HEADING_HEIGHT >= first,
  )
  const card = { x, y: first, width, height: rowAt(0).y - LIST_HEADING_HEIGHT - GAP - first }
  return {
    homes: { requests, card, ...(hasNote && { note }) },
    ring: { x: 0, y: top, width: x - (isWide ? MARGIN : GAP), height: size.height - top },
  }
}

function layoutStrip(size: StageSize, top: number, hasNote: boolean, hasQuorum: boolean) {
  const { width, height } = size
  const isNarrow = width < NARROW_STAGE_WIDTH
  const rowHeight = isNarrow && height - top >= 440 ? 32 : 24
  const strip = { x: GAP, y: height - rowHeight - 3, width: width - 2 * GAP, height: rowHeight }
  const requests = !isNarrow
    ? splitLine(strip)
    : height - top >= (size.isPresenting === true ? 360 : 290) && !hasQuorum
      ? [strip, { ...strip, y: strip.y - rowHeight - 3 }]
      : [strip]
  const quorumHeight = hasQuorum ? Math.round(clamp(0.25 * (height - top), 96, 200)) : 0
  const bottom = Math.min(...requests.map(({ y }) => y)) - quorumHeight - 2
  const note = { ...strip, y: top + 2, height: NOTE_HEIGHT }
  const y = hasNote ? note.y + note.height : top
  return {
    homes: {
      requests,
      ...(hasNote && { note }),
      ...(hasQuorum && { quorum: { ...strip, y: bottom, height: quorumHeight } }),
    },
    ring: { x: 0, y, width, height: bottom - y },
  }
}

/** The greatest width of a request in one line, in pixels. */
const MAX_LINE_WIDTH = 345

/** Returns two rows side by side at the end of a line, the right one first. */
export function splitLine(line: Box): readonly Box[] {
  const width = Math.min(MAX_LINE_WIDTH, (line.width - GAP) / 2)
  const x = line.x + line.width - width
  return [x, x - GAP - width].map((left) => ({ ...line, x: left, width }))
}

/** Returns the box of a card in the card place: in the middle of the room above a full list, or else at the top. */
export function placeInColumn({ requests }: StageHomes, place: Box, width: number, height: number): Box {
  const listTop = (requests.slice(0, COLUMN_ROWS - 1).at(-1)?.y ?? 0) - LIST_HEADING_HEIGHT
  const y = place.y + Math.max(0, (Math.min(listTop - place.y, place.height) - height) / 2)
  return { x: place.x + (place.width - width) / 2, y, width, height }
}

/** Returns the place of the page's strip, which stands for the request list: all of its lines if it has two, or else its first row. */
export function placeStrip({ requests: [first, second], card }: StageHomes): Box | undefined {
  if (first === undefined || second?.x !== first.x || card !== undefined) return first
  return { ...first, y: second.y, height: first.y + first.height - second.y }
}
