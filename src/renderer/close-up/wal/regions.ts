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
  readonly featured: { readonly replay: boolean; readonly purge: boolean; readonly dbMarker: boolean }
}

/** The measures of the WAL in a frame, whatever it holds. Lengths are in stage pixels. */
export interface WalGeometry extends WalFrame, FlowMeasures {
  readonly font: PanelFontSizes
  /** The heights of the name above a file, of the open file's gauge, and of the bracket and its label below. */
  readonly nameHeight: number
  readonly gaugeHeight: number
  readonly bracketHeight: number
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
}

/** The characters that a cell has room for: `city=rome` on one line, `city=` on the first of two, and a fold's "12 entries". */
const CELL_CHARS = { oneLine: 9, twoLines: 5, fold: 8 }
/** In a narrower row, in pixels, too few writes would fit if each had its key and value on one line. */
const MIN_ONE_LINE_WIDTH = 760
/** A cell's height in pixels: with only its index, with its contents too, and at most. */
export const CELL_HEIGHT = { least: 18, labeled: 50, most: 116 }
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
  const [nameHeight, gaugeHeight, bracketHeight] = [font.small + 8, font.small + 12, font.body + 20]
  const spare = height - nameHeight - 2 * padding
  return {
    ...frame,
    font,
    width,
    cellWidth: widthOf(hasOneLine ? CELL_CHARS.oneLine : CELL_CHARS.twoLines, font.body),
    foldWidth: widthOf(hasOneLine ? CELL_CHARS.fold : CELL_CHARS.twoLines + 1, font.small),
    cellGap: isWide ? 6 : 3,
    padding,
    fileGap: isWide ? 14 : 8,
    nameCharWidth: MONO_CHAR_EMS * font.small,
    nameHeight,
    gaugeHeight: spare >= 0.75 * CELL_HEIGHT.labeled + gaugeHeight + bracketHeight ? gaugeHeight : THIN_GAUGE,
    bracketHeight: spare >= CELL_HEIGHT.least + THIN_GAUGE + bracketHeight ? bracketHeight : 0,
    spared,
  }
}

/** Returns whether a restart's bracket is drawn: from the first snapshot or crash, or if a story asks. */
export function hasBracket({ wal, restart }: StorageView, { featured, bracketHeight }: WalGeometry): boolean {
  return (
    bracketHeight > 0 && (wal.snapshot !== null || restart !== 'none' || featured.replay || featured.purge)
  )
}

/** Returns the height of a row of files without that of its cells and of the gauge. */
export function measureRowChrome({ nameHeight, padding, bracketHeight }: WalGeometry): number {
  return nameHeight + 2 * padding + bracketHeight
}

/** Returns the height of the line that names the memory or the disk. */
export function measureMediumTitle({ font }: WalGeometry): number {
  return font.small + 10
}

/** Gives the Raft log its room during a restart, and the purge when a file can go, as long as the files keep enough. */
export function divideWal(view: StorageView, geometry: WalGeometry): WalRegions {
  const { box, logHome, featured, gaugeHeight, font } = geometry
  const measureFiles = (rows: number, cell: number): number =>
    rows * (measureRowChrome(geometry) + cell) + gaugeHeight
  const title = measureMediumTitle(geometry)
  const log = { ...box, y: box.y + title, height: clamp(0.15 * box.height, 36, 68) }
  const memory = { ...box, height: title + log.height + MEMORY_GAP }
  const above = memory.height + MEMORY_GAP + title + Math.floor(box.height / 40)
  const hasMemory =
    logHome === null &&
    (view.restart === 'recent' || featured.replay) &&
    view.wal.segments.length > 0 &&
    box.height - above >= measureFiles(1, log.height)
  const left = box.height - (hasMemory ? above : 0)
  const purge = font.body + font.small + 12
  const hasPurge =
    logHome === null &&
    view.memory?.purgeAt != null &&
    (view.wal.purgeable > 0 || (featured.purge && view.wal.maxSegments > 0)) &&
    left - purge >= measureFiles(1, log.height)
  const purgeHeight = hasPurge ? purge : 0
  const files = { ...box, y: box.y + box.height - left, height: left - purgeHeight }
  // On a phone, only the setup has room beside the open file.
  const needsTwoRows =
    box.width < NARROW_STAGE_WIDTH && (view.wal.segments.at(-1)?.index ?? 0) > findSetupEnd(view.wal) + 1
  return {
    memory: hasMemory ? memory : null,
    log: hasMemory ? log : logHome,
    files,
    maxRows: needsTwoRows && files.height >= measureFiles(2, CELL_HEIGHT.labeled) ? 2 : 1,
    purgeHeight,
  }
}
