import type { World } from '../../model/protocol/view/world.ts'
import { slotMiddle } from './dial.ts'
import { boxAround, bracketsPath, polar, type Box } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { litEntries, type Light } from './light.ts'
import type { Link } from './links.ts'
import { OVER, shape, type Mark } from './mark.ts'
import type { Port } from './ports.ts'
import { targetMarks } from './selection.ts'

interface LitPlan {
  readonly layout: StageLayout
  readonly links: readonly Link[]
  readonly ports: readonly Port[]
}

/** The corners round what a sentence speaks of and what stands still: entries on their dials, a link, a wall, a client. Only among whole dials. */
export function litMarks(
  light: Light | null,
  world: World,
  { layout, links, ports }: LitPlan,
  wallLabel: Box | null,
): readonly Mark[] {
  if (light === null) return []
  const { k, spots, detail } = layout
  const entries = litEntries(light, world).flatMap(({ member, index }) => {
    const spot = spots.get(member)
    if (spot === undefined) return []
    const at = polar((detail === 'small' ? 53 : 48) * k, slotMiddle(index))
    const side = Math.max(16, 32 * k)
    const box = boxAround({ x: spot.x + at.x, y: spot.y + at.y }, side, side)
    const path = bracketsPath(box, Math.max(5, 8 * k))
    return [shape(`lit:${member}:${index}`, path, { z: OVER + 3, stroke: 'i1', width: 2 })]
  })
  const others = light.targets.flatMap((target, i) =>
    targetMarks(target, 'selected', layout, links, ports, wallLabel).map((mark) => ({
      ...mark,
      id: `lit:${i}:${mark.id}`,
    })),
  )
  return [...entries, ...others]
}
