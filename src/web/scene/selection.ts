import type { Name } from '../../model/input/input.ts'
import { boxAround, cornerBracketsPath, inflateBox, linePath, type Box, type Point } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import type { StageLinkLine } from './links.ts'
import { OVERLAY_Z_INDEX, shapeMark, type Mark } from './mark.ts'
import type { ClientCardPlacement } from './client-cards.ts'
import type { StageSize } from './layout-constraints.ts'

/** Something that can be selected on the stage. A subset of the store's selection type. */
export type SelectableStageItem =
  | { readonly kind: 'member'; readonly member: Name }
  | { readonly kind: 'link'; readonly a: Name; readonly b: Name }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'partition' }

/**
 * Reason for drawing brackets around a target: it is selected, hovered in another view (`linked`) or highlighted by a
 * caption (`lit`).
 */
export type SelectionBracketReason = 'selected' | 'linked' | 'lit'

/** Draws selection brackets around a static target: a member, a link, a client or the partition. */
export function selectionBracketMarks(
  target: SelectableStageItem,
  emphasis: SelectionBracketReason,
  layout: StageLayout,
  links: readonly StageLinkLine[],
  cards: readonly ClientCardPlacement[],
  partitionLabel: Box | null,
): readonly Mark[] {
  const around = stageItemBoundingBox(target, layout, links, cards, partitionLabel)
  if (around === null) return []
  const box = clipToStage(around, layout.size)
  const arm = Math.min(16, Math.max(7, box.width / 10))
  const line = target.kind === 'link' ? links.find((link) => isPair(link, target.a, target.b)) : undefined
  return [
    ...(line === undefined || emphasis === 'linked'
      ? []
      : [shapeMark('selection:line', linePath(line.line), { z: 14, stroke: 'i1', width: 2 })]),
    shapeMark(`selection:${emphasis}`, cornerBracketsPath(box, arm), {
      // Below the member labels, so that their text is not crossed.
      z: OVERLAY_Z_INDEX + 3,
      stroke: 'i1',
      width: emphasis === 'selected' ? 2 : 1,
    }),
  ]
}

/** Clips a box to the stage so that its corners stay visible. */
function clipToStage(box: Box, size: StageSize): Box {
  const edge = 3
  const [x, y] = [Math.max(edge, box.x), Math.max(edge, box.y)]
  return {
    x,
    y,
    width: Math.min(size.width - edge, box.x + box.width) - x,
    height: Math.min(size.height - edge, box.y + box.height) - y,
  }
}

/** Draws the selection brackets that move with a message. */
export function messageSelectionBrackets(
  message: number,
  at: Point,
  scale: number,
  emphasis: SelectionBracketReason,
): Mark {
  const id = emphasis === 'lit' ? `lit:message:${message}` : `selection:${emphasis}`
  return shapeMark(id, cornerBracketsPath(boxAround(at, 36 * scale, 34 * scale), 8), {
    layer: 'moving',
    z: 48,
    stroke: 'i1',
    width: emphasis === 'linked' ? 1 : 2,
  })
}

export function stageItemBoundingBox(
  target: SelectableStageItem,
  layout: StageLayout,
  links: readonly StageLinkLine[],
  cards: readonly ClientCardPlacement[],
  partitionLabel: Box | null,
): Box | null {
  switch (target.kind) {
    case 'member': {
      const spot = layout.positions.get(target.member)
      return spot === undefined ? null : boxAround(spot, 172 * layout.k, 172 * layout.k)
    }
    case 'link': {
      const link = links.find((one) => isPair(one, target.a, target.b))
      return link === undefined ? null : boxAround(linkMidpoint(link), 26, 26)
    }
    case 'client': {
      const card = cards.find((one) => one.client === target.client)
      return card === undefined ? null : inflateBox(card.box, 5)
    }
    case 'partition':
      return partitionLabel ?? partitionCenterBox(layout)
    case 'message':
      return null
  }
}

export function linkMidpoint({ line }: StageLinkLine): Point {
  return { x: (line.x1 + line.x2) / 2, y: (line.y1 + line.y2) / 2 }
}

function partitionCenterBox({ partitionLines }: StageLayout): Box | null {
  const [divider] = partitionLines
  return divider === undefined
    ? null
    : boxAround({ x: (divider.x1 + divider.x2) / 2, y: (divider.y1 + divider.y2) / 2 }, 30, 30)
}

function isPair(link: StageLinkLine, a: Name, b: Name): boolean {
  return (link.a === a && link.b === b) || (link.a === b && link.b === a)
}
