/** Decides which parts the WAL has in a state, and divides its room among them. */
import type { StorageView } from '../../../model/frames/storage.ts'
import { clamp, type Box } from '../../graphics/geometry.ts'
import { NARROW_STAGE_WIDTH } from '../../graphics/measures.ts'
import { MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import { TEXT_MARGIN, type PanelFontSizes } from '../../layout/close-up-layout.ts'
import { findSetupEnd, type FlowMeasures } from './flow.ts'

/** The room that the WAL is given, and the parts that a story adds. Plain data. */
export interface WalFrame {
  readonly box: Box
  /** In the overview, the Raft log's own place. The purge is then left out. */
  readonly logHome: Box | null
  /** Whether the snapshot's flag is its file's name, and a line says how many writes cause the next. */
  readonly namesSnapshot: boolean
  /** Whether it has only the parts that are featured, in large type. */
  readonly isSimple: boolean
  readonly featured: { readonly replay: boolean; readonly purge: boolean; readonly dbMarker: boolean }
}

/** The measures of the WAL in a frame, whatever it holds. Lengths are in stage pixels. */
export interface WalGeometry extends WalFrame, FlowMeasures {
  readonly font: PanelFontSizes
  /** The font size of a file's state and of its gauge. */
  readonly labelSize: number
  /** The heights of the name above a file, of the open file's gauge, and of the bracket and its label below. */
  readonly nameHeight: number
  readonly gaugeHeight: number
  readonly bracketHeight: number
  /** Whether there is room for two rows of large cells, eight to a row. */
  readonly isLarge: boolean
  /** The index of the entry that is not to be folded. */
  readonly spared: number | null
}

/** The places of the parts in one state. A part that is left out has none. */
export interface WalRegions {
  /** The box around the Raft log and its title, and the row of its cells. */
  readonly memory: Box | null
  readonly log: Box | null
  /** The room for the files, with their names and the bracket, and the most rows in it. */
  readonly files: Box
  readonly maxRows: number
  readonly purgeHeight: number
  readonly isPurgeAbove: boolean
  /** The height of the line below the last row, which decodes the snapshot's name. */
  readonly noteHeight: number
  /** The countdown to the next snapshot above the files, and the db below them. */
  readonly countdown: Box | null
  readonly db: Box | null
}

/** The characters that a cell has room for: `city=rome` on one line, `city=` on the first of two, and a fold's "12 entries". */
const CELL_CHARS = { oneLine: 9, twoLines: 5, fold: 8 }
/** In a narrower row, in pixels, too few writes would fit if each had its key and value on one line. */
const MIN_ONE_LINE_WIDTH = 760
/** A cell's height in pixels: with only its index, with its contents too, and at most. */
export const CELL_HEIGHT = { least: 18, labeled: 50, large: 80, most: 170 }
/** In a box of this height, in pixels, the cells share a row's width, up to `most` pixels each. */
const LARGE = { height: 380, cellsPerRow: 8, most: 150 }
/** In pixels: the height of the db's box, and the gap above the files and below them. */
const [DB_HEIGHT, PART_GAP] = [84, 12]
/** The pixels at the start of the db's box for its icon and name. */
export const DB_LABEL_WIDTH = 72
/** The height in pixels of a gauge without room for the limit's handle. */
const THIN_GAUGE = 6
/** The pixels around the Raft log's cells, and between the memory and the disk. */
export const MEMORY_GAP = 7

export function measureWal(frame: WalFrame, font: PanelFontSizes, spared: number | null): WalGeometry {
  const { width, height } = frame.box
  const [isWide, hasOneLine] = [width >= NARROW_STAGE_WIDTH, width >= MIN_ONE_LINE_WIDTH]
  const widthOf = (chars: number, size: number): number =>
    Math.ceil(chars * MONO_CHAR_EMS * size) + 2 * TEXT_MARGIN
  const padding = isWide ? 8 : 4
  const isLarge = hasOneLine && height >= LARGE.height && frame.logHome === null
  const labelSize = frame.isSimple && isLarge ? font.body + 1 : font.small
  const [nameHeight, gaugeHeight, bracketHeight] = [labelSize + 8, labelSize + 12, font.body + 20]
  const hasGauge = !frame.isSimple || !Object.values(frame.featured).includes(true)
  const spare = height - nameHeight - 2 * padding
  const [cellGap, fileGap] = isWide ? [6, 14] : [3, 8]
  // Two files then fill a row.
  const shared = (width - fileGap - 4 * padding + 2 * cellGap) / LARGE.cellsPerRow - cellGap
  const cellWidth = isLarge
    ? Math.min(LARGE.most, Math.floor(shared))
    : widthOf(hasOneLine ? CELL_CHARS.oneLine : CELL_CHARS.twoLines, font.body)
  return {
    ...frame,
    isLarge,
    labelSize,
    font,
    width,
    cellWidth,
    foldWidth: isLarge
      ? cellWidth
      : widthOf(hasOneLine ? CELL_CHARS.fold : CELL_CHARS.twoLines + 1, font.small),
    cellGap,
    padding,
    fileGap,
    nameCharWidth: MONO_CHAR_EMS * font.small,
    nameHeight,
    gaugeHeight: !hasGauge
      ? 0
      : spare >= 0.75 * CELL_HEIGHT.labeled + gaugeHeight + bracketHeight
        ? gaugeHeight
        : THIN_GAUGE,
    bracketHeight: spare >= CELL_HEIGHT.least + THIN_GAUGE + bracketHeight ? bracketHeight : 0,
    spared,
  }
}

/** Returns whether a restart's bracket is drawn: from the first snapshot or crash, or if a story asks. */
export function hasBracket({ wal, restart }: StorageView, { featured, bracketHeight }: WalGeometry): boolean {
  return (
    bracketHeight > 0 &&
    (wal.snapshot !== null || restart !== 'none' || Object.values(featured).includes(true))
  )
}

/** Returns the height of a row of files without that of its cells and of the gauge. */
export function measureRowChrome({ nameHeight, padding, bracketHeight }: WalGeometry): number {
  return nameHeight + 2 * padding + bracketHeight
}

/** Returns the height of the line that names the memory or the disk. */
export function measureMediumTitle({ font, isLarge }: WalGeometry): number {
  return isLarge ? font.body + 12 : font.small + 10
}

/** Gives the Raft log its room during a restart, the purge when a file can go, and then the rest, as long as the files keep enough. */
export function divideWal(view: StorageView, geometry: WalGeometry): WalRegions {
  const { box, logHome, featured, gaugeHeight, font, isLarge } = geometry
  const measureFiles = (rows: number, cell: number): number =>
    rows * (measureRowChrome(geometry) + cell) + gaugeHeight
  const title = measureMediumTitle(geometry)
  const log = {
    ...box,
    y: box.y + title,
    height: isLarge ? Math.min(CELL_HEIGHT.most, 0.23 * box.height) : clamp(0.15 * box.height, 36, 68),
  }
  const memory = { ...box, height: title + log.height + MEMORY_GAP }
  const above = memory.height + MEMORY_GAP + title + Math.floor(box.height / 40)
  const hasMemory =
    logHome === null &&
    (view.restart === 'recent' || featured.replay) &&
    view.wal.segments.length > 0 &&
    box.height - above >= measureFiles(1, log.height)
  const left = box.height - (hasMemory ? above : 0)
  const purge = font.body + font.small + (isLarge ? 20 : 12)
  const hasPurge =
    logHome === null &&
    view.memory?.purgeAt != null &&
    (view.wal.purgeable > 0 || (featured.purge && view.wal.maxSegments > 0)) &&
    left - purge >= measureFiles(1, log.height)
  const purgeHeight = hasPurge ? purge : 0
  const dbRoom = purge + DB_HEIGHT + 2 * PART_GAP
  const hasDb =
    featured.dbMarker && !hasMemory && left - purgeHeight - dbRoom >= measureFiles(1, CELL_HEIGHT.large)
  const isPurgeAbove = geometry.isSimple && !hasMemory && !hasDb
  const gap = isPurgeAbove && hasPurge && isLarge ? PART_GAP : 0
  const purgeRoom = isPurgeAbove ? purgeHeight + gap : 0
  const files = {
    ...box,
    y: box.y + box.height - left + (hasDb ? purge + PART_GAP : 0) + purgeRoom,
    height: left - purgeHeight - gap - (hasDb ? dbRoom : 0),
  }
  // On a phone, only the setup has room beside the open file.
  const needsTwoRows =
    box.width < NARROW_STAGE_WIDTH && (view.wal.segments.at(-1)?.index ?? 0) > findSetupEnd(view.wal) + 1
  const twoRows = measureFiles(2, isLarge ? CELL_HEIGHT.large : CELL_HEIGHT.labeled)
  const note = font.small + 6
  const hasNote =
    logHome === null &&
    geometry.bracketHeight > 0 &&
    (geometry.namesSnapshot || isLarge || view.wal.snapshot !== null) &&
    files.height - note >= measureFiles(1, CELL_HEIGHT.labeled)
  const noteHeight = hasNote ? note : 0
  return {
    memory: hasMemory ? memory : null,
    log: hasMemory ? log : logHome,
    files,
    maxRows: (isLarge || needsTwoRows) && files.height - noteHeight >= twoRows ? 2 : 1,
    purgeHeight,
    isPurgeAbove,
    noteHeight,
    countdown: hasDb ? { ...box, height: purge } : null,
    db: hasDb ? { ...box, y: box.y + box.height - DB_HEIGHT - PART_GAP / 2, height: DB_HEIGHT } : null,
  }
}
