import { scaleLinear } from 'd3'

import type { Box } from '../../graphics/geometry.ts'
import type { CloseUpSpace } from '../../layout/close-up-layout.ts'

/** The rows of the db close-up from top to bottom, in stage pixels. Each spans the whole width. */
export interface Bands {
  readonly isNarrow: boolean
  /** Font sizes in pixels. */
  readonly font: {
    readonly body: number
    readonly small: number
    readonly note: number
    readonly title: number
    readonly fileSize: number
  }
  /** The current meta page and the root bucket. */
  readonly top: Box
  /** The room for all levels of branch pages and their edges. */
  readonly branches: Box
  readonly leaves: Box
  /** The line with the label of the open transaction. */
  readonly pending: Box
  /** The gutter for explanations. */
  readonly note: Box
  readonly fileTitle: Box
  readonly strip: Box
  /** The legend and the quota, or during a defragmentation the new file. */
  readonly below: Box
}

/** The area heights in pixels for which each band's height is given. A band leaves out the text that it is too low for. */
const HEIGHTS = [150, 280, 480]
/** The tallest picture in pixels. It is centered in a taller area. */
const MAX_HEIGHT = 600

export function measureBands(
  { area, isNarrow, font: { small: minFontSize, body } }: CloseUpSpace,
  featuresFile: boolean,
): Bands {
  const height = Math.min(area.height, MAX_HEIGHT)
  const size = (...heights: readonly number[]): number =>
    Math.round(scaleLinear(HEIGHTS, heights).clamp(true)(height))
  const fixed = {
    top: size(18, 22, 34),
    pending: size(0, 20, 28),
    note: isNarrow ? size(0, 46, 64) : size(0, 40, 52),
    fileTitle: size(22, 22, 30),
    strip: size(16, 22, 56),
    below: size(20, 30, 62),
    ...(featuresFile && {
      note: 0,
      fileTitle: size(22, 36, 48),
      strip: size(16, 38, 56),
      below: size(20, 46, 62),
    }),
  }
  const title = minFontSize + (isNarrow ? 2 : 4)
  const treeHeight = height - Object.values(fixed).reduce((sum, one) => sum + one)
  let y = area.y + (area.height - height) / 2
  const take = (own: number): Box => ({ x: area.x, y: (y += own) - own, width: area.width, height: own })
  return {
    isNarrow,
    font: {
      body,
      small: minFontSize,
      note: minFontSize + (isNarrow ? 0 : 3),
      title,
      fileSize: featuresFile ? title + size(0, 7, 9) : title,
    },
    top: take(fixed.top),
    branches: take(Math.round(0.42 * treeHeight)),
    leaves: take(Math.round(0.58 * treeHeight)),
    pending: take(fixed.pending),
    note: take(fixed.note),
    fileTitle: take(fixed.fileTitle),
    strip: take(fixed.strip),
    below: take(fixed.below),
  }
}
