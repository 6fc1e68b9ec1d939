import type { World } from '../../../../model/frames/world.ts'
import { distance, nearestPointInBox, type Point } from '../../../../renderer/graphics/geometry.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import type { Session } from '../../../session/session.ts'

/** How far from a cell a click still hits it, in pixels. */
const HIT_PX = 3

/** Returns the log entry or fold that is nearest to a point, or undefined if there is none within a few pixels. */
export function findItemAt(point: Point, items: readonly DrawnItem[]): DrawnItem | undefined {
  const distanceTo = ({ box }: DrawnItem): number => distance(point, nearestPointInBox(box, point))
  return items
    .filter((item) => (item.kind === 'entry' || item.kind === 'fold') && distanceTo(item) < HIT_PX)
    .toSorted((a, b) => distanceTo(a) - distanceTo(b))[0]
}

/** Returns the indexes that have a column in the Logs view, ascending. */
export function listColumnIndexes(items: readonly DrawnItem[]): readonly number[] {
  const indexes = items.flatMap(({ kind, entry }) => (kind === 'entry' && entry ? entry.index : []))
  return [...new Set(indexes)].toSorted((a, b) => a - b)
}

/** Returns the lowest and the highest index in any member's log. */
export function getIndexBounds({ members }: World): { readonly first: number; readonly last: number } {
  const logs = members.filter(({ firstIndex, last }) => last.index >= firstIndex)
  return {
    first: Math.min(...logs.map(({ firstIndex }) => firstIndex)),
    last: Math.max(0, ...logs.map(({ last }) => last.index)),
  }
}

/** Scrolls the Logs view to an index, with a few columns after it. The view then stays there as the logs grow. */
export function revealLogIndex(session: Session, index: number): void {
  session.setView({ logsEnd: index + 2 })
}

/** Selects an entry of the Logs view, or scrolls to the end of a fold that is next to the columns. */
export function openLogItem(
  session: Session,
  { member, entry, range }: DrawnItem,
  items: readonly DrawnItem[],
): void {
  if (range !== undefined) {
    const isAhead = range.first > (listColumnIndexes(items).at(-1) ?? Infinity)
    if (isAhead) revealLogIndex(session, range.first + 1)
    else session.setView({ logsEnd: range.last })
  } else if (member !== undefined && entry !== undefined) session.select({ kind: 'entry', member, ...entry })
}
