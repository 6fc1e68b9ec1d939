import { clamp, type Box } from '../../graphics/geometry.ts'
import { NARROW_STAGE_WIDTH } from '../../graphics/measures.ts'
import type { CloseUpSpace } from '../../layout/close-up-layout.ts'

/** Where the parts of the close-up are, whatever the data. All numbers are stage pixels. */
export interface Regions {
  readonly density: 'roomy' | 'compact' | 'narrow'
  /** Set in a bare close-up, which draws each value as a card below its dot, or leaves it to the db's row. */
  readonly isBare?: true
  /** The font sizes of details, of keys and values, and of headings. */
  readonly font: { readonly small: number; readonly value: number; readonly title: number }
  /** All of the close-up's room. */
  readonly area: Box
  readonly title: Box
  /** The lanes and the db's rows, each with their labels. */
  readonly lanes: Box
  readonly rows: Box
  /** The centers of the read line's handle, above the lanes, and of the compaction line's, below the rows. */
  readonly readY: number
  readonly compactionY: number
  /** The list of a read's results, beside the lanes. Null on a narrow stage, where the note has them. */
  readonly results: Box | null
  readonly note: Box
}

export const HANDLE_HEIGHT = 24
/** A wide area that is lower or narrower than this gets smaller text and rows. */
const MIN_ROOMY = { width: 860, height: 380 }

export function measureRegions({ area, isNarrow, minFontSize: small }: CloseUpSpace): Regions {
  const isRoomy = area.width >= MIN_ROOMY.width && area.height >= MIN_ROOMY.height
  const font = { small, value: small + (isRoomy ? 4 : 1), title: small + (isRoomy ? 4 : 2) }
  const [gutter, gap] = [isNarrow ? 0 : clamp(0.18 * area.width, 160, 240), isRoomy ? 22 : 8]
  const width = area.width - (isNarrow ? 0 : gutter + 20)
  const title = { ...area, height: font.title + (isRoomy ? 12 : 3) }
  const noteHeight = isNarrow ? 3 * (small + 2) + 6 : 0
  const bottom = area.y + area.height - noteHeight
  const rowsHeight = isRoomy ? clamp(0.19 * area.height, 72, 120) : 3 * (small + 3) + 6
  const rows = { x: area.x, y: bottom - HANDLE_HEIGHT - gap / 2 - 1 - rowsHeight, width, height: rowsHeight }
  const lanesY = title.y + title.height + HANDLE_HEIGHT + 2
  const lanes = { x: area.x, y: lanesY, width, height: rows.y - gap - lanesY }
  const side = { x: area.x + area.width - gutter, width: gutter }
  const resultsY = lanesY - HANDLE_HEIGHT - 2
  return {
    density: isNarrow ? 'narrow' : isRoomy ? 'roomy' : 'compact',
    font,
    area,
    title,
    lanes,
    rows,
    readY: lanesY - HANDLE_HEIGHT / 2 - 2,
    compactionY: rows.y + rows.height + gap / 2 + HANDLE_HEIGHT / 2,
    results: isNarrow ? null : { ...side, y: resultsY, height: rows.y - gap / 2 - 4 - resultsY },
    note: isNarrow
      ? { ...area, y: bottom, height: noteHeight }
      : { ...side, y: rows.y - gap / 2 + 4, height: bottom - rows.y + gap / 2 - 4 },
  }
}

/** Lays out a bare close-up, which has room for a key or two in large type. Without `hasRows`, the rows have no height. */
export function measureBareRegions({ area, minFontSize }: CloseUpSpace, hasRows: boolean): Regions {
  const isWide = area.width >= NARROW_STAGE_WIDTH
  const small = minFontSize + (isWide ? 2 : 0)
  const font = { small, value: small + (isWide ? 8 : 5), title: small + 2 }
  const band = (bottom: number, height: number): Box => ({ ...area, y: bottom - height, height })
  const note = band(area.y + area.height, 2 * (small + 2) + 12)
  const rows = hasRows ? band(note.y - HANDLE_HEIGHT - 8, 3 * (font.value + 6)) : band(note.y - 12, 0)
  const lanes = band(rows.y - 6, rows.y - 10 - area.y - HANDLE_HEIGHT)
  return {
    density: isWide ? 'roomy' : 'narrow',
    isBare: true,
    font,
    area,
    title: { ...lanes, y: lanes.y - 6, height: font.title },
    lanes,
    rows,
    readY: lanes.y - HANDLE_HEIGHT / 2 - 2,
    compactionY: rows.y + rows.height + HANDLE_HEIGHT / 2 + 4,
    results: null,
    note,
  }
}
