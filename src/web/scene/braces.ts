import type { World } from '../../model/protocol/view/world.ts'
import { linePath, n } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shape, text, type Mark } from './mark.ts'
import type { SceneTexts } from './scene-texts.ts'

/** Whether the discs stand one above the other. */
export function isColumn({ spots }: StageLayout): boolean {
  return spots.size > 1 && new Set([...spots.values()].map(({ x }) => x)).size === 1
}

/** Under each side of the wall, or right of it: how many of all stand there, and whether that is enough to go on. */
export function braceMarks(
  { links, cluster }: World,
  layout: StageLayout,
  texts: SceneTexts,
): readonly Mark[] {
  const { k, spots } = layout
  const column = isColumn(layout)
  // There was no room for a line of discs.
  if (!isLine(layout)) return []
  const size = Math.min(24, Math.max(16, 15 * k))
  return (links.groups ?? []).flatMap((group, i) => {
    const own = group.flatMap((name) => spots.get(name) ?? [])
    const along = own.map(({ x, y }) => (column ? y : x))
    const [from, to] = [Math.min(...along) - 70 * k, Math.max(...along) + 70 * k]
    const off = ((column ? own[0]?.x : own[0]?.y) ?? 0) + 74 * k + 12
    const middle = (from + to) / 2
    const d = column ? `M${n(off)} ${n(from)}h8V${n(to)}h-8` : `M${n(from)} ${n(off)}v8H${n(to)}v-8`
    const at = column
      ? ({ x: off + 18, y: middle - 3, anchor: 'start' } as const)
      : { x: middle, y: off + 14 + size }
    const [count, does] = texts.brace(own.length, cluster.voters, own.length >= cluster.quorum)
    return [
      shape(`brace:${i}`, d, { z: 13, stroke: 'i1', width: 2 }),
      text(`brace:${i}:count`, count, { ...at, z: 13, size, weight: 700 }),
      text(`brace:${i}:does`, does, { ...at, y: at.y + size * 1.2, z: 13, size: size * 0.9, fill: 'i2' }),
    ]
  })
}

/** Between neighbours in a line of discs; dotted where the wall stands. */
export function cableMarks({ links }: World, layout: StageLayout): readonly Mark[] {
  const all = [...layout.spots]
  if (!isLine(layout)) return []
  return all.slice(1).map(([name, to], i) => {
    const [before = '', from = to] = all[i] ?? []
    const isCut = links.groups?.some((group) => group.includes(name) !== group.includes(before)) === true
    const d = linePath({ x1: from.x, y1: from.y, x2: to.x, y2: to.y })
    return shape(`cable:${name}`, d, {
      z: 5,
      stroke: 'l3',
      width: 2.5,
      round: true,
      dash: isCut ? [0.1, 8] : [],
    })
  })
}

function isLine(layout: StageLayout): boolean {
  return isColumn(layout) || new Set([...layout.spots.values()].map(({ y }) => y)).size === 1
}
