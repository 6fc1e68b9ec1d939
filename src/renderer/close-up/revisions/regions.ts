import { scaleLinear } from 'd3'

import type { Box } from '../../graphics/geometry.ts'
import { NARROW_STAGE_WIDTH } from '../../graphics/measures.ts'
import type { CloseUpSpace, PanelFontSizes } from '../../layout/close-up-layout.ts'
import type { Emphasis } from '../../../model/frames/emphasis.ts'
import { isFeatured } from '../../shared/emphasis.ts'

/** Where the parts of the close-up are, whatever the data. All numbers are stage pixels. A part that is left out has no height. */
export interface Regions {
  /**
   * - `history`: bars with values, below an axis of revisions.
   * - `index`: the key index, which has a numbered dot per revision and no values.
   * - `objects`: an application's bars. Their revisions are far apart, so each has its own dot.
   */
  readonly laneKind: 'history' | 'index' | 'objects'
  /** Whether the db's rows are always there. Otherwise `rows` is the room for when they matter. */
  readonly hasRows: boolean
  readonly font: PanelFontSizes
  /** All of the close-up's room. */
  readonly area: Box
  readonly note: Box
  /** The line with the lanes' heading and the revision counter. The history has none. */
  readonly title: Box
  /** The lanes and the db's rows, each with their labels. */
  readonly lanes: Box
  readonly rows: Box
  /** The bytes of a row's key, if there is room for them below the rows. */
  readonly rowKey?: Box
  /** The center of the line that the read and compaction handles share. */
  readonly handleY: number
}

export const HANDLE_HEIGHT = 24
/** Heights of the area in pixels: the least, one with room for a heading or for rows, one with a row's key, and one with everything at full size. */
const HEIGHTS = { least: 150, roomy: 240, rowKey: 300, full: 440 }

/**
 * Divides the close-up's room. The lanes are the history, unless a story features the db's rows and no key is selected. In
 * a bare figure, the rows keep their room while they are hidden, so that nothing moves when they appear.
 */
export function measureRegions(
  { area, font }: CloseUpSpace,
  emphasis: Emphasis,
  { key, canAct = false }: { readonly key: string | null; readonly canAct?: boolean },
): Regions {
  const featuresRows = isFeatured({ emphasis }, 'db-rows')
  const isIndex = featuresRows && key === null
  const [isWide, isRoomy] = [area.width >= NARROW_STAGE_WIDTH, area.height >= HEIGHTS.roomy]
  const hasRowKey = area.height >= HEIGHTS.rowKey && (canAct || isIndex)
  const size = (least: number, full: number): number =>
    Math.round(scaleLinear([HEIGHTS.least, HEIGHTS.full], [least, full]).clamp(true)(area.height))
  const band = (y: number, height: number): Box => ({ ...area, y, height })
  const bandAbove = (y: number, height: number): Box => band(y - height, height)
  const note = band(area.y, isWide ? size(22, 44) : (isRoomy ? 3 : 2) * (font.small + 2) + 4)
  const title = band(note.y + note.height + size(1, 8), isIndex && isRoomy ? font.title + 4 : 0)
  const rowKey = bandAbove(area.y + area.height, hasRowKey ? size(30, 46) : 0)
  const rowsEnd = rowKey.y - (hasRowKey ? size(6, 16) : size(0, isWide ? 8 : 2))
  const rows = bandAbove(rowsEnd, featuresRows || isRoomy ? size(30, isWide ? 72 : 58) : 0)
  const end = rows.y - (rows.height > 0 ? size(4, isWide ? 12 : 6) : 0)
  // A lookup leads from the key index straight down to a row, so its handles are above it.
  const lanes = band(
    title.y + title.height + (isIndex ? HANDLE_HEIGHT : 0),
    end - title.y - title.height - HANDLE_HEIGHT,
  )
  return {
    laneKind: isIndex ? 'index' : 'history',
    hasRows: featuresRows || (isRoomy && emphasis.isBare !== true),
    font,
    area,
    note,
    title,
    lanes,
    rows,
    ...(hasRowKey && { rowKey }),
    handleY: (isIndex ? lanes.y : end) - HANDLE_HEIGHT / 2,
  }
}
