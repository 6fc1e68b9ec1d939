import type { StoragePart } from '../../model/frames/storage.ts'
import { clamp, type Box } from '../graphics/geometry.ts'
import { MemoCache } from '../graphics/memo-cache.ts'
import type { Cutaway } from '../layout/cutaway.ts'

/**
 * Where the parts of a fully open cutaway go, in stage pixels. In a narrow one, the store lies one cutaway width to the
 * right of the log, and the view pans between them.
 */
export interface Quadrants {
  readonly box: Box
  readonly isNarrow: boolean
  /** Whether both halves share a narrow cutaway. The WAL's records then say what they hold. */
  readonly isBare: boolean
  /** The log and the WAL leave out the entries before this one. */
  readonly firstIndex: number
  /** Whether there is no room for subtitles and full-size cells. */
  readonly isCompact: boolean
  /** The left edges of the two halves, and the width of each. */
  readonly logX: number
  readonly storeX: number
  readonly width: number
  /** The width left of the columns, for the keys of the lanes and for the older rows. */
  readonly keyWidth: number
  /** The line between memory and disk, and the baselines of the titles above and below it. */
  readonly dividerY: number
  readonly memoryTitleY: number
  readonly diskTitleY: number
  /** The row of log entries, and the number of cells in it. */
  readonly log: Box & { readonly cells: number }
  /** The area of the trays, and the height of one without its name. */
  readonly wal: Box & { readonly trayHeight: number }
  /** The area of the key lanes, without their labels. It has the same columns as `leaves`. */
  readonly lanes: Box
  readonly leaves: Box & { readonly columns: number }
  /** The band in memory where a row waits for the db's flush, above its place in the db. */
  readonly unflushed: Pick<Box, 'y' | 'height'>
  /** The baseline of the last line on disk. */
  readonly footerY: number
}

/** The height in pixels of a narrow cutaway's header, which has its name and the choice of half. */
const NARROW_HEADER = 44

/** The height in pixels of a bare cutaway's WAL and db. */
const BARE_ROW_HEIGHT = 70
/** The height in pixels of a row that is not flushed. */
const UNFLUSHED_HEIGHT = { bare: 52, regular: 34, compact: 20 }

const cache = new MemoCache<Quadrants>(8)

/** Lays out a cutaway. With `isHalved`, memory and disk are equally high. Equal boxes give the same object, as long as it is cached. */
export function measureQuadrants(
  cutaway: Pick<Cutaway, 'box' | 'isNarrow' | 'isBare'>,
  firstIndex = 0,
  isHalved = false,
): Quadrants {
  const { box, isNarrow, isBare = false } = cutaway
  return cache.getOrCompute(JSON.stringify([box, isNarrow, isBare, firstIndex, isHalved]), () => {
    const [pad, gutter, keyWidth] = isBare
      ? [10, 0.04 * box.width, 38]
      : isNarrow
        ? [12, 0, 74]
        : [24, 80, 74]
    const pans = isNarrow && !isBare
    const width = pans ? box.width - 2 * pad : (box.width - 2 * pad - gutter) / 2
    const [top, bottom] = [box.y + (isNarrow ? NARROW_HEADER - 8 : 0), box.y + box.height]
    const isCompact = bottom - top < 470
    const dividerY = Math.round(isHalved ? (top + bottom) / 2 : top + clamp(0.41 * (bottom - top), 124, 290))
    const logX = box.x + pad
    const storeX = logX + (pans ? box.width : width + gutter)
    const memoryTitleY = top + (isCompact ? 21 : 36)
    const diskTitleY = dividerY + (isCompact ? 21 : 46)
    const footerY = bottom - (isCompact ? 10 : 20)
    const rowsHeight = isBare ? BARE_ROW_HEIGHT : clamp(footerY - diskTitleY - 72, 50, 124)
    const columns = { x: storeX + keyWidth, width: width - keyWidth }
    const lanesY = memoryTitleY + (isCompact ? 8 : 18)
    const waitingHeight = UNFLUSHED_HEIGHT[isBare ? 'bare' : isCompact ? 'compact' : 'regular']
    const walY = diskTitleY + (isCompact ? 4 : 12)
    const trayHeight = bottom - dividerY < 330 ? 30 : 38
    return {
      box,
      isNarrow,
      isBare,
      firstIndex,
      isCompact,
      logX,
      storeX,
      width,
      keyWidth,
      dividerY,
      memoryTitleY,
      diskTitleY,
      log: {
        x: logX,
        y: memoryTitleY + (isCompact ? 26 : 40),
        width,
        height: isCompact ? 44 : 60,
        cells: clamp(Math.floor(width / (isBare ? 76 : 62)), 3, 10),
      },
      wal: {
        x: logX,
        y: walY,
        width,
        height: bottom - 10 - walY,
        trayHeight: isBare ? BARE_ROW_HEIGHT : trayHeight,
      },
      lanes: { ...columns, y: lanesY, height: dividerY - (isCompact ? 26 : 42) - lanesY },
      leaves: {
        ...columns,
        y: diskTitleY + (isBare ? 24 : 0.55 * (footerY - diskTitleY - rowsHeight)),
        height: rowsHeight,
        columns: clamp(Math.floor(columns.width / (isBare ? 70 : 47)), 3, 12),
      },
      unflushed: { y: dividerY - waitingHeight - (isCompact && !isBare ? 3 : 5), height: waitingHeight },
      footerY,
    }
  })
}

/** Returns the box of one quadrant, with its heading. */
export function quadrantBox(
  part: StoragePart,
  { logX, storeX, width, dividerY, memoryTitleY, footerY }: Quadrants,
): Box {
  const [top, bottom] =
    part === 'log' || part === 'index' ? [memoryTitleY - 16, dividerY - 1] : [dividerY + 1, footerY + 6]
  return {
    x: (part === 'log' || part === 'wal' ? logX : storeX) - 6,
    y: top,
    width: width + 17,
    height: bottom - top,
  }
}
