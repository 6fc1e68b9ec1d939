import { clamp, lerp, type Box } from '../../graphics/geometry.ts'
import type { CloseUpSpace } from '../../layout/close-up-layout.ts'

/** The rows of the db close-up from top to bottom, in stage pixels. Each spans the whole width. */
export interface Bands {
  readonly isNarrow: boolean
  /** Font sizes in pixels. */
  readonly font: { readonly small: number; readonly note: number; readonly title: number }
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

/** The area heights in pixels at which the bands have their least and their full height. */
const [LOW_HEIGHT, FULL_HEIGHT] = [280, 480]
/** The tallest picture in pixels. It is centered in a taller area. */
const MAX_HEIGHT = 600

/** With `featuresFile`, the strip takes room from the tree. */
export function measureBands({ area, isNarrow, minFontSize }: CloseUpSpace, featuresFile = false): Bands {
  const height = Math.min(area.height, MAX_HEIGHT)
  const size = (low: number, full: number): number =>
    Math.round(lerp(low, full, clamp((height - LOW_HEIGHT) / (FULL_HEIGHT - LOW_HEIGHT))))
  const fixed = {
    top: size(22, 34),
    pending: size(20, 28),
    note: isNarrow ? size(46, 64) : size(40, 52),
    fileTitle: size(20, 30),
    strip: featuresFile ? size(34, 80) : size(22, 44),
    below: featuresFile ? size(42, 86) : size(30, 50),
  }
  const treeHeight = height - Object.values(fixed).reduce((sum, one) => sum + one)
  let y = area.y + (area.height - height) / 2
  const take = (own: number): Box => ({ x: area.x, y: (y += own) - own, width: area.width, height: own })
  return {
    isNarrow,
    font: {
      small: minFontSize,
      note: minFontSize + (isNarrow ? 0 : 3),
      title: minFontSize + (isNarrow ? 2 : 4),
    },
    top: take(fixed.top),
    branches: take(Math.round(0.5 * treeHeight)),
    leaves: take(Math.round(0.5 * treeHeight)),
    pending: take(fixed.pending),
    note: take(fixed.note),
    fileTitle: take(fixed.fileTitle),
    strip: take(fixed.strip),
    below: take(fixed.below),
  }
}
