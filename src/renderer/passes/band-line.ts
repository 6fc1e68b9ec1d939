/** Fits a line of text into a member's band. */
import type { Box } from '../graphics/geometry.ts'
import { WEIGHT } from '../graphics/measures.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import type { Band } from '../layout/seat.ts'

/** In multiples of the font size: the margin at each end, and the room that an icon takes in place of a text. */
export const [PAD_EMS, ICON_EMS] = [0.55, 0.6]

/** Returns the width of a text in a band. It measures the widest digits, so that a running clock does not resize the band. */
export function measureText(text: string, { fontSize }: Band): number {
  return estimateTextWidth(text.replace(/\d/g, '0'), fontSize, WEIGHT.bold)
}

/** Returns a box of one line at the bottom of a band, with room for contents of this width. */
export function fitLine(band: Band, contents: number): Box {
  const height = Math.min(band.height, 1.9 * band.fontSize)
  const width = contents + 2 * PAD_EMS * band.fontSize
  return { x: band.x + (band.width - width) / 2, y: band.y + band.height - height, width, height }
}

export function findFittingText(texts: readonly string[], band: Band): string | undefined {
  return texts.find((text) => fitLine(band, measureText(text, band)).width <= band.width)
}
