/** The room that cards and labels leave around the members' discs. */
import { inflateBox, type Box, type Point } from '../graphics/geometry.ts'
import { crownBox } from '../layout/disc.ts'
import { DISC_RADIUS } from '../layout/layout-constraints.ts'
import type { StageLayout } from '../layout/layout.ts'
import type { DrawInputs } from '../shared/draw-context.ts'

/** Returns the room that the crown of each member would need, so that no box has to move when the leader changes. */
export function crownBoxes({ has }: DrawInputs, { positions, k }: StageLayout): readonly Box[] {
  const crown = inflateBox(crownBox(DISC_RADIUS * k), -3)
  return has('crown')
    ? [...positions.values()].map(({ x, y }) => ({ ...crown, x: x + crown.x, y: y + crown.y }))
    : []
}

/** Returns the room for the flag below the member at a point. */
export function flagBox({ x, y }: Point, height: number, { k }: StageLayout): Box {
  const radius = DISC_RADIUS * k
  return { x: x - 0.8 * radius, y: y + radius, width: 1.6 * radius, height }
}
