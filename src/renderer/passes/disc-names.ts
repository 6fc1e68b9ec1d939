import { abbreviateNames } from '../../model/frames/short-names.ts'
import type { Name } from '../../model/name.ts'
import { BASELINE_EMS } from '../graphics/text-width.ts'
import type { DiscMetrics } from '../layout/disc.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { measureEms, splitLabel } from '../shared/fit-names.ts'

/** The smallest font size of a name on two lines, and its size as a share of the disc's radius. */
const STACKED = { minSize: 8.5, share: 0.58 }

/** The share of the usual minimum font size down to which a name beside a row shrinks in order to stay whole. */
const ROW_NAME_SHRINK = 0.78

/** The share of a line that a name fills at most, unless it can get neither smaller nor shorter. */
const FILL = 0.92

interface DiscNames {
  /** The discs' metrics, with the font size at which every name fits. */
  readonly disc: DiscMetrics
  /** Returns a member's label, as one or two lines. */
  readonly linesOf: (name: Name) => readonly string[]
}

/**
 * Fits the members' names into their discs. A disc shows as much of a name as fits on one line. If that is less than the
 * short name that texts use, it shows that one: on two lines if a disc has nothing else, and then with fewer parts.
 */
export function fitDiscNames({ disc, layout, shorten }: DrawContext): DiscNames {
  const names = [...layout.positions.keys()]
  if (names.every(({ length }) => length <= 2)) return { disc, linesOf: (name) => [name] }
  const { y, size: fullSize } = disc.name
  const chordAt = (offset: number): number =>
    2 * Math.sqrt(Math.max(1, (disc.radius - disc.timer.width) ** 2 - offset ** 2))
  const roomAt = (size: number): number =>
    chordAt(Math.max(Math.abs(y), Math.abs(y - 2 * BASELINE_EMS * size)))
  const isAboveStatus = disc.status !== null && disc.name.y === 0
  const legibleSize = Math.min(fullSize, layout.minFontSize)
  const minSize = legibleSize * (isAboveStatus ? ROW_NAME_SHRINK : 1)
  const fitsLine = (label: string): boolean =>
    label.length <= 2 || measureEms([label]) * minSize <= roomAt(minSize)
  const fitsEasily = (label: string): boolean =>
    measureEms([label]) * legibleSize <= FILL * roomAt(legibleSize)
  const stackedSize = Math.min(minSize, STACKED.share * disc.radius)
  const stackedRoom = chordAt(0.7 * stackedSize)
  const canStack = disc.status === null && y > 0 && stackedSize >= STACKED.minSize
  const fitsStack = (label: string): boolean =>
    canStack && measureEms(splitLabel(label)) * STACKED.minSize <= stackedRoom
  const long = abbreviateNames(names, fitsEasily)
  // The reader must be able to find a caption's short name in its disc.
  const isLongUsable = [...long].every(
    ([name, label]) =>
      fitsEasily(label) && (label === name || label.includes(shorten(name).replace('…', ''))),
  )
  const short = abbreviateNames(names.map(shorten), (label) => fitsLine(label) || fitsStack(label))
  const labelOf = (name: Name): string => (isLongUsable ? long.get(name) : short.get(shorten(name))) ?? name
  const all = names.map(labelOf)
  if (disc.status === null && y > 0 && !all.every(fitsLine)) {
    const size = Math.min(stackedSize, stackedRoom / measureEms(all.flatMap(splitLabel)))
    return { disc: { ...disc, name: { y, size } }, linesOf: (name) => splitLabel(labelOf(name)) }
  }
  const ems = measureEms(all)
  const smallest = all.every(fitsLine) ? minSize : roomAt(minSize) / ems
  const size = Math.max(smallest, Math.min(fullSize, (FILL * roomAt(fullSize)) / ems))
  return { disc: { ...disc, name: { y, size } }, linesOf: (name) => [labelOf(name)] }
}
