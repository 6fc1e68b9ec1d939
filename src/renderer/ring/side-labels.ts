/** Lays out the labels that say whether each side of a partition is a majority. `partition.ts` draws them. */
import { mean } from 'd3'

import { findQuorumSide } from '../../model/frames/reachability.ts'
import type { Name } from '../../model/name.ts'
import { overlapArea, pointToward, type Box, type Point } from '../graphics/geometry.ts'
import { FONT_SIZE, WEIGHT } from '../graphics/measures.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { DISC_RADIUS } from '../layout/layout-constraints.ts'
import type { StageLayout } from '../layout/layout.ts'
import { countCornersAcross } from '../layout/place-box.ts'
import type { DrawInputs } from '../shared/draw-context.ts'
import { isCrampedStage, isNarrowStage } from '../shared/emphasis.ts'
import { placeBoxCached } from '../shared/placement.ts'
import { crownBoxes, flagBox } from './badge-boxes.ts'

export interface SideLabel {
  readonly id: string
  readonly text: string
  readonly size: number
  readonly isMajority: boolean
  readonly box: Box
}

/**
 * Returns the labels of the partition, or of the one that the user is drawing. Their places do not depend on anything
 * that comes and goes. A label is left out if its side has no room, or while one of `covers` takes its place.
 */
export function placeSideLabels(
  context: DrawInputs,
  layout: StageLayout,
  covers: readonly Box[] = [],
  slash: DrawInputs['slash'] = null,
): readonly SideLabel[] {
  const { world, t, hidesHints, has } = context
  const partitionLines = slash === null ? layout.partitionLines : [slash.line]
  if (partitionLines.length === 0 || hidesHints === true || !has('link')) return []
  // The labels would lie on the links, and the status pill has the same count.
  if (slash === null && isCrampedStage(context)) return []
  const sides: readonly (readonly Name[])[] = slash?.sides ?? world.links.groups ?? []
  const majority = findQuorumSide(sides, world)
  const size = isNarrowStage(context) ? FONT_SIZE.tiny : FONT_SIZE.label
  const centers = [...layout.positions.values()]
  const taken = [...crownBoxes(context, layout), ...centers.map((one) => flagBox(one, size / 2, layout))]
  return sides.flatMap((side, i) => {
    const voters = world.members.filter(({ name, isVoter }) => isVoter && side.includes(name))
    const n = voters.filter(({ status }) => status === 'running').length
    if (n === 0) return []
    const count = { n, isAll: n === side.length }
    const isMajority = side === majority
    const key = isMajority ? 'sideMajority' : 'sideMinority'
    const center = centroid(side.flatMap((name) => layout.positions.get(name) ?? []))
    const near = pointToward(center, centroid(centers), -4 * DISC_RADIUS * layout.k)
    for (const text of [t(key, count), t(`${key}Brief`, count)].slice(isNarrowStage(context) ? 1 : 0)) {
      const width = Math.ceil(estimateTextWidth(text, size, WEIGHT.bold) + 1.6 * size)
      const { box, isFree } = placeBoxCached(layout, { width, height: 2 * size, near, taken })
      if (!isFree || countCornersAcross({ ...layout, partitionLines }, box, center) > 0) continue
      taken.push(box)
      const isCovered = covers.some((cover) => overlapArea(cover, box) > 0)
      return isCovered ? [] : { id: `side:${i}`, text, size, isMajority, box }
    }
    return []
  })
}

function centroid(points: readonly Point[]): Point {
  return { x: mean(points, ({ x }) => x) ?? 0, y: mean(points, ({ y }) => y) ?? 0 }
}
