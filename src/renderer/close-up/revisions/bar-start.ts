/** The start of a lane's bars: the dot with the revision, and the value after it. Both follow the lane as it changes size. */
import { scaleLinear } from 'd3'

import { WEIGHT } from '../../graphics/measures.ts'
import { estimateTextWidth, MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { measurePadding } from './grid.ts'
import type { LivePiece, RevisionsPicture } from './picture.ts'

/** All distances are in pixels from the start of a bar. */
interface BarStart {
  /** Null if the history's columns are too narrow for a dot before each value. Only its axis then has the numbers. */
  readonly dot: { readonly height: number; readonly inset: number } | null
  /** The dot's center, or else the first character's. Lines to the db's rows start here. */
  readonly anchor: number
  /** Where a value starts, and its font size. */
  readonly indent: number
  readonly valueSize: number
}

/** A dot's height as a share of the bar's, and in the history also of a column's width. */
const DOT_SHARE = { height: 0.72, width: 0.3 }
const MIN_DOT = 18

/** Maps a bar's height to the largest font size of its value. */
const largestText = scaleLinear([20, 28, 42], [14, 16, 20])

export function measureBarStart(
  { pose, valueChars }: LivePiece<'lane'>,
  { regions, history }: RevisionsPicture,
): BarStart {
  const { font, laneKind } = regions
  if (laneKind !== 'history') {
    const height = Math.max(MIN_DOT, DOT_SHARE.height * pose.height)
    const inset = (pose.height - height) / 2
    return { dot: { height, inset }, anchor: pose.height / 2, indent: pose.height, valueSize: font.body }
  }
  const height = Math.min(DOT_SHARE.height * pose.height, DOT_SHARE.width * pose.width)
  const inset = Math.min((pose.height - height) / 2, height / 6)
  const fits = (size: number, indent: number): boolean =>
    indent + valueChars * MONO_CHAR_EMS * size + TEXT_MARGIN <= pose.width
  const digits = estimateTextWidth(String(history?.revision ?? 0), font.small, WEIGHT.bold, true)
  const hasDot =
    height > Math.max(MIN_DOT, Math.hypot(digits, 0.8 * font.small)) && fits(font.small, height + 2 * inset)
  const indent = hasDot ? height + 2 * inset : measurePadding(pose.width)
  const valueSize = [font.title, font.body].find(
    (size) => fits(size, indent) && size <= largestText(pose.height),
  )
  return {
    dot: hasDot ? { height, inset } : null,
    anchor: hasDot ? inset + height / 2 : indent + 4,
    indent,
    valueSize: valueSize ?? font.small,
  }
}
