import { scaleLinear } from 'd3'

import type { Box } from '../../graphics/geometry.ts'
import { NARROW_STAGE_WIDTH } from '../../graphics/measures.ts'
import type { CloseUpSpace } from '../../layout/close-up-layout.ts'
import type { Emphasis } from '../../../model/frames/emphasis.ts'

/** Where the parts of the close-up are, whatever the data. All numbers are stage pixels. A part that is left out has no height. */
export interface Regions {
  /** Whether the lanes have the values. Otherwise they are the key index. */
  readonly isHistory: boolean
  /** The font sizes of details, of keys and values, and of headings. */
  readonly font: { readonly small: number; readonly value: number; readonly title: number }
  /** All of the close-up's room. */
  readonly area: Box
  readonly note: Box
  readonly title: Box
  /** The lanes and the db's rows, each with their labels. */
  readonly lanes: Box
  readonly rows: Box
  /** The bytes of a row's key, if there is room for them below the rows. */
  readonly rowKey?: Box
  /** The centers of the read line's handle, above the lanes, and of the compaction line's, below the rows. */
  readonly readY: number
  readonly compactionY: number
}

export const HANDLE_HEIGHT = 24
/** Heights of the area in pixels: the least, one with a line for the title, one with a row's key, and one with everything at full size. */
const HEIGHTS = { least: 150, title: 240, rowKey: 300, full: 440 }

/** Divides the close-up's room. The lanes are the history if a key is selected or a story chooses it. */
export function measureRegions(
  { area, font: { small } }: CloseUpSpace,
  emphasis: Emphasis,
  { key, canAct = false }: { readonly key: string | null; readonly canAct?: boolean },
): Regions {
  const hasRows = emphasis.parts.includes('db-rows')
  const isHistory = key !== null || !hasRows || emphasis.parts.includes('history')
  const [isWide, hasTitle] = [area.width >= NARROW_STAGE_WIDTH, area.height >= HEIGHTS.title]
  // For a user who can select, the room stays, so that no row moves away under the pointer.
  const hasRowKey = area.height >= HEIGHTS.rowKey && hasRows && (canAct || !isHistory)
  const size = (least: number, full: number): number =>
    Math.round(scaleLinear([HEIGHTS.least, HEIGHTS.full], [least, full]).clamp(true)(area.height))
  const band = (y: number, height: number): Box => ({ ...area, y, height })
  const bandAbove = (y: number, height: number): Box => band(y - height, height)
  const isLarge = isWide && hasTitle
  const font = { small, value: small + (isLarge ? 5 : 1), title: small + (isLarge ? 4 : 2) }
  const note = band(area.y, isWide ? size(22, 46) : (hasTitle ? 3 : 2) * (small + 2) + 2)
  const title = band(note.y + note.height + size(1, 10), hasTitle ? font.title + 5 : 0)
  const rowKey = bandAbove(area.y + area.height, hasRowKey ? size(30, 52) : 0)
  const rows = bandAbove(rowKey.y - HANDLE_HEIGHT - size(-1, 6), hasRows ? size(30, isWide ? 68 : 62) : 0)
  const lanesY = title.y + title.height + HANDLE_HEIGHT
  return {
    isHistory,
    font,
    area,
    note,
    title,
    lanes: band(lanesY, rows.y - size(3, 20) - lanesY),
    rows,
    ...(hasRowKey && { rowKey }),
    readY: lanesY - HANDLE_HEIGHT / 2,
    compactionY: rowKey.y - HANDLE_HEIGHT / 2 - size(-1, 2),
  }
}
