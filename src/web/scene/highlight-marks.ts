import type { World } from '../../model/protocol/view/world.ts'
import { logRingSlotMidAngle } from './member-glyph.ts'
import { boxAround, cornerBracketsPath, polarToPoint, type Box } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { findHighlightedEntries, type CaptionHighlights } from './highlights.ts'
import type { StageLinkLine } from './links.ts'
import { OVERLAY_Z_INDEX, shapeMark, type Mark } from './mark.ts'
import type { ClientCardPlacement } from './client-cards.ts'
import { selectionBracketMarks } from './selection.ts'

interface HighlightPlan {
  readonly layout: StageLayout
  readonly links: readonly StageLinkLine[]
  readonly cards: readonly ClientCardPlacement[]
}

/**
 * Draws brackets around the static things that a caption highlights: entries, links, the partition and clients. Used at
 * full detail only.
 */
export function highlightBracketMarks(
  highlights: CaptionHighlights | null,
  world: World,
  { layout, links, cards }: HighlightPlan,
  partitionLabel: Box | null,
): readonly Mark[] {
  if (highlights === null) return []
  const { k, positions, sizeClass } = layout
  const entries = findHighlightedEntries(highlights, world).flatMap(({ member, index }) => {
    const spot = positions.get(member)
    if (spot === undefined) return []
    const at = polarToPoint((sizeClass === 'small' ? 53 : 48) * k, logRingSlotMidAngle(index))
    const side = Math.max(16, 32 * k)
    const box = boxAround({ x: spot.x + at.x, y: spot.y + at.y }, side, side)
    const path = cornerBracketsPath(box, Math.max(5, 8 * k))
    return [shapeMark(`lit:${member}:${index}`, path, { z: OVERLAY_Z_INDEX + 3, stroke: 'i1', width: 2 })]
  })
  const others = highlights.targets.flatMap((target, i) =>
    selectionBracketMarks(target, 'selected', layout, links, cards, partitionLabel).map((mark) => ({
      ...mark,
      id: `lit:${i}:${mark.id}`,
    })),
  )
  return [...entries, ...others]
}
