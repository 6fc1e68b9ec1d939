import {
  boxAround,
  boxCenter,
  distance,
  distanceToLine,
  lerpPoint,
  lineBetween,
  pointOnCurve,
  pointToward,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import { DISC_RADIUS } from '../layout/layout-constraints.ts'
import type { StageLayout } from '../layout/layout.ts'
import { arcBetween, type Arc } from '../layout/lineup.ts'
import type { DrawnItem } from '../graphics/mark.ts'
import type { SelectableStageItem } from '../../model/frames/emphasis.ts'
import type { DrawContext } from './draw-context.ts'

/** Returns the box of a target among the drawn items, or null if it is not on the stage. */
export function findTargetBox(
  target: SelectableStageItem,
  items: readonly DrawnItem[],
  layout: StageLayout,
): Box | null {
  if (target.kind !== 'link') return items.find((item) => isTarget(item, target))?.box ?? null
  const [a, b] = [layout.positions.get(target.a), layout.positions.get(target.b)]
  if (a === undefined || b === undefined) return null
  const { start, control, end } = linkBetween(layout, a, b)
  return boxAround(pointOnCurve(start, control, end, 0.5), 24, 24)
}

/** Returns the link between two discs, given by their centers, from rim to rim. */
export function linkBetween({ k, lineup }: StageLayout, a: Point, b: Point): Arc {
  const radius = DISC_RADIUS * k
  if (lineup !== undefined) return arcBetween(lineup, radius, a, b)
  return { start: pointToward(a, b, radius), control: lerpPoint(a, b, 0.5), end: pointToward(b, a, radius) }
}

/** Returns the distance in pixels from a point to a link, which is approximated by eight segments. */
function distanceToLink(point: Point, { start, control, end }: Arc): number {
  const at = (eighths: number): Point => pointOnCurve(start, control, end, eighths / 8)
  return Math.min(
    ...Array.from({ length: 8 }, (_, i) => distanceToLine(point, lineBetween(at(i), at(i + 1)))),
  )
}

function isTarget(item: DrawnItem, target: Exclude<SelectableStageItem, { kind: 'link' }>): boolean {
  if (target.kind === 'message') return item.message === target.id
  if (target.kind === 'client') return item.client === target.client
  return item.kind === target.kind && (target.kind === 'partition' || item.member === target.member)
}

/** Maximum distances in pixels at which a click still hits a target. */
const HIT_PX = { message: 22, partition: 12, link: 9 }

/** Finds the message, partition line or link at a point, in that order. Returns null for the background. */
export function hitTestStage(
  point: Point,
  items: readonly DrawnItem[],
  layout: StageLayout,
): SelectableStageItem | null {
  const { positions, partitionLines } = layout
  const messages = items.flatMap((item) => {
    const id = item.message
    const off = distance(point, boxCenter(item.box)) - Math.max(HIT_PX.message, item.box.width / 2)
    return id === undefined ? [] : { target: { kind: 'message', id } as const, off }
  })
  const partitions = partitionLines.map((line) => ({
    target: { kind: 'partition' } as const,
    off: distanceToLine(point, line) - HIT_PX.partition,
  }))
  const links = [...positions].flatMap(([a, from], i, all) =>
    all.slice(i + 1).map(([b, to]) => ({
      target: { kind: 'link', a, b } as const,
      off: distanceToLink(point, linkBetween(layout, from, to)) - HIT_PX.link,
    })),
  )
  const hits = [messages, partitions, links].flatMap<{ target: SelectableStageItem; off: number }>((group) =>
    group.toSorted((a, b) => a.off - b.off),
  )
  return hits.find(({ off }) => off < 0)?.target ?? null
}

/** Returns the label of a partition's line, which offers to heal it only where a click would. */
export function formatPartitionLabel({ t, powerButtons, has }: DrawContext): string {
  return t(powerButtons !== undefined && has('menu') ? 'heal' : 'partition')
}
