import type { Name } from '../../model/input/input.ts'
import {
  boxAround,
  boxCenter,
  distance,
  distanceToLine,
  lerpPoint,
  lineBetween,
  type Box,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import type { DrawnItem } from './mark.ts'

/** Something that can be selected on the stage. A subset of the store's selection type. */
export type SelectableStageItem =
  | { readonly kind: 'member'; readonly member: Name }
  | { readonly kind: 'link'; readonly a: Name; readonly b: Name }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'partition' }

/** Returns the box of a target among the drawn items, or null if it is not on the stage. */
export function findTargetBox(
  target: SelectableStageItem,
  items: readonly DrawnItem[],
  { positions }: StageLayout,
): Box | null {
  if (target.kind !== 'link') return items.find(({ id }) => id === markIdOf(target))?.box ?? null
  const [a, b] = [positions.get(target.a), positions.get(target.b)]
  return a === undefined || b === undefined ? null : boxAround(lerpPoint(a, b, 0.5), 24, 24)
}

function markIdOf(target: Exclude<SelectableStageItem, { kind: 'link' }>): string {
  if (target.kind === 'partition') return 'partition'
  if (target.kind === 'message') return `message:${target.id}`
  return target.kind === 'member' ? `member:${target.member}` : `client:${target.client}`
}

/** Returns the number of the message that an item shows, or null if it is not a message. */
export function messageNumberOf({ kind, id }: DrawnItem): number | null {
  return kind === 'message' || kind === 'token' ? Number(id.slice('message:'.length)) : null
}

/** Maximum distances in pixels at which a click still hits a target. */
const HIT_PX = { message: 22, partition: 12, link: 9 }

/** Finds the message, partition line or link at a point, in that order. Returns null for the background. */
export function hitTestStage(
  point: Point,
  items: readonly DrawnItem[],
  { positions, partitionLines }: StageLayout,
): SelectableStageItem | null {
  const messages = items.flatMap((item) => {
    const id = messageNumberOf(item)
    const off = distance(point, boxCenter(item.box)) - Math.max(HIT_PX.message, item.box.width / 2)
    return id === null ? [] : { target: { kind: 'message', id } as const, off }
  })
  const partitions = partitionLines.map((line) => ({
    target: { kind: 'partition' } as const,
    off: distanceToLine(point, line) - HIT_PX.partition,
  }))
  const links = [...positions].flatMap(([a, from], i, all) =>
    all.slice(i + 1).map(([b, to]) => ({
      target: { kind: 'link', a, b } as const,
      off: distanceToLine(point, lineBetween(from, to)) - HIT_PX.link,
    })),
  )
  const hits = [messages, partitions, links].flatMap<{ target: SelectableStageItem; off: number }>((group) =>
    group.toSorted((a, b) => a.off - b.off),
  )
  return hits.find(({ off }) => off < 0)?.target ?? null
}
