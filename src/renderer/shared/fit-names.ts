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
