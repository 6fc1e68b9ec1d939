import type { World } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import { boxAround, type Box, type Point } from './geometry.ts'
import { shapeMark, textMark, type Mark } from './mark.ts'

/** Badge with a member's etcd release, shown only while the members run different releases. */
export interface ReleaseBadge {
  readonly release: string
  /** Whether no member runs a newer release. */
  readonly newest: boolean
}

export function getReleaseBadge({ cluster }: World, name: Name): ReleaseBadge | null {
  const release = cluster.mixed?.byMember[name]
  return release === undefined ? null : { release, newest: release === cluster.mixed?.newest }
}

/** Font size of the badge in pixels at scale 1. Its other dimensions derive from this. */
const FONT_SIZE = 15
/** Distance in pixels from a member's center to the bottom of its disc, at scale 1. */
const DISC_BOTTOM = 74

/** Returns the box on the stage that a member's release badge occupies. */
export function releaseBadgeBox(release: string, { x, y }: Point, k: number, minFontSize: number): Box {
  const size = Math.max(FONT_SIZE * k, minFontSize)
  return boxAround({ x, y: y + DISC_BOTTOM * k }, size * widthOf(release) + 4, size * 1.5 + 4)
}

/** Returns a badge's width as a multiple of its font size, such as 3 for `3.6`. */
function widthOf(release: string): number {
  return 1.5 + release.length / 2
}

/** Draws a release badge at the bottom of a member glyph: filled for the newest release, outlined for older ones. */
export function releaseBadgeMarks(
  name: Name,
  { release, newest }: ReleaseBadge,
  minFontSize: number,
): readonly Mark[] {
  const size = Math.max(FONT_SIZE, minFontSize)
  const [half, top, bottom] = [
    (size * widthOf(release)) / 2,
    DISC_BOTTOM - size * 0.75,
    DISC_BOTTOM + size * 0.75,
  ]
  const id = `member:${name}:release`
  return [
    shapeMark(id, `M${-half} ${top}H${half}V${bottom}H${-half}Z`, {
      fill: newest ? 'i1' : 'bg0',
      stroke: 'i1',
      width: 1.5,
      z: 46,
      label: `etcd ${release}`,
    }),
    textMark(`${id}:text`, release, {
      y: DISC_BOTTOM + size * 0.36,
      size,
      weight: 640,
      fill: newest ? 'bg0' : 'i1',
      z: 47,
    }),
  ]
}
