import type { World } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import { boxAround, type Box, type Point } from './geometry.ts'
import { shape, text, type Mark } from './mark.ts'

/** A member's etcd, said only while members differ. */
export interface ReleaseBadge {
  readonly release: string
  /** None has a newer one. */
  readonly newest: boolean
}

export function badgeOf({ cluster }: World, name: Name): ReleaseBadge | null {
  const release = cluster.mixed?.of[name]
  return release === undefined ? null : { release, newest: release === cluster.mixed?.newest }
}

/** Height of its letters, of which it is made, at scale 1. */
const LETTERS = 15
/** Where the face ends. */
const FOOT = 74

/** What the badge of `release` takes of the stage. */
export function badgeBox(release: string, { x, y }: Point, k: number, letters: number): Box {
  const size = Math.max(LETTERS * k, letters)
  return boxAround({ x, y: y + FOOT * k }, size * widthOf(release) + 4, size * 1.5 + 4)
}

/** By the size of its letters; three for `3.6`. */
function widthOf(release: string): number {
  return 1.5 + release.length / 2
}

/** At the foot of the dial, round 0,0: full for the newest, an outline for those that are to follow. */
export function badgeMarks(name: Name, { release, newest }: ReleaseBadge, letters: number): readonly Mark[] {
  const size = Math.max(LETTERS, letters)
  const [half, top, bottom] = [(size * widthOf(release)) / 2, FOOT - size * 0.75, FOOT + size * 0.75]
  const id = `member:${name}:release`
  return [
    shape(id, `M${-half} ${top}H${half}V${bottom}H${-half}Z`, {
      fill: newest ? 'i1' : 'bg0',
      stroke: 'i1',
      width: 1.5,
      z: 46,
      label: `etcd ${release}`,
    }),
    text(`${id}:text`, release, {
      y: FOOT + size * 0.36,
      size,
      weight: 640,
      fill: newest ? 'bg0' : 'i1',
      z: 47,
    }),
  ]
}
