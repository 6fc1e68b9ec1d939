import { least } from 'd3'

import { abbreviateNames, KEEP_NAMES } from '../../model/frames/short-names.ts'
import type { Name } from '../../model/name.ts'
import { WEIGHT } from '../graphics/measures.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'

/** Returns a function that labels each of `names` in bold within `width` pixels: as `shorten` does, or more briefly if that is too wide. */
export function fitNames(
  names: readonly Name[],
  width: number,
  size: number,
  shorten = KEEP_NAMES,
): (name: Name) => string {
  const labels = abbreviateNames(
    names.map(shorten),
    (label) => label.length <= 2 || estimateTextWidth(label, size, WEIGHT.bold) <= width,
  )
  return (name) => labels.get(shorten(name)) ?? shorten(name)
}

/** Returns the width of the widest line in bold, in multiples of the font size. */
export function measureEms(lines: readonly string[]): number {
  return Math.max(...lines.map((line) => estimateTextWidth(line, 1, WEIGHT.bold)))
}

/** Breaks a label at the punctuation that leaves it narrowest, or else before its number. */
export function splitLabel(label: string): readonly string[] {
  const breaks = [...label.matchAll(/\b[.-]\b|_/g)].map(({ index }) => [
    label.slice(0, index),
    label.slice(index + 1),
  ])
  return least(breaks, measureEms) ?? /^(.*[a-z])(\d+)$/i.exec(label)?.slice(1) ?? [label]
}
