import type { World } from '../../model/protocol/view/world.ts'
import { linePath, formatCoord } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shapeMark, textMark, type Mark } from './mark.ts'
import type { StageTexts } from './scene-texts.ts'

export function areMembersInColumn({ positions }: StageLayout): boolean {
  return positions.size > 1 && new Set([...positions.values()].map(({ x }) => x)).size === 1
}

/**
 * Draws a brace below or beside each side of a partition, labeled with its member count and whether it has a quorum.
 */
export function partitionBraceMarks(
  { links, cluster }: World,
  layout: StageLayout,
  texts: StageTexts,
): readonly Mark[] {
  const { k, positions: spots } = layout
  const column = areMembersInColumn(layout)
  // Braces only work when the members are in one row or column.
  if (!isLine(layout)) return []
  const size = Math.min(24, Math.max(16, 15 * k))
  return (links.groups ?? []).flatMap((group, i) => {
    const positions = group.flatMap((name) => spots.get(name) ?? [])
    const along = positions.map(({ x, y }) => (column ? y : x))
    const [from, to] = [Math.min(...along) - 70 * k, Math.max(...along) + 70 * k]
    const off = ((column ? positions[0]?.x : positions[0]?.y) ?? 0) + 74 * k + 12
    const middle = (from + to) / 2
    const d = column
      ? `M${formatCoord(off)} ${formatCoord(from)}h8V${formatCoord(to)}h-8`
      : `M${formatCoord(from)} ${formatCoord(off)}v8H${formatCoord(to)}v-8`
    const at = column
      ? ({ x: off + 18, y: middle - 3, anchor: 'start' } as const)
      : { x: middle, y: off + 14 + size }
    const [count, outcome] = texts.brace(positions.length, cluster.voters, positions.length >= cluster.quorum)
    return [
      shapeMark(`brace:${i}`, d, { z: 13, stroke: 'i1', width: 2 }),
      textMark(`brace:${i}:count`, count, { ...at, z: 13, size, weight: 700 }),
      textMark(`brace:${i}:does`, outcome, {
        ...at,
        y: at.y + size * 1.2,
        z: 13,
        size: size * 0.9,
        fill: 'i2',
      }),
    ]
  })
}

/** Draws the links between neighboring members in a row or column. A link that crosses the partition is dotted. */
export function neighborLinkMarks({ links }: World, layout: StageLayout): readonly Mark[] {
  const all = [...layout.positions]
  if (!isLine(layout)) return []
  return all.slice(1).map(([name, to], i) => {
    const [before = '', from = to] = all[i] ?? []
    const isCut = links.groups?.some((group) => group.includes(name) !== group.includes(before)) === true
    const d = linePath({ x1: from.x, y1: from.y, x2: to.x, y2: to.y })
    return shapeMark(`cable:${name}`, d, {
      z: 5,
      stroke: 'l3',
      width: 2.5,
      round: true,
      dash: isCut ? [0.1, 8] : [],
    })
  })
}

function isLine(layout: StageLayout): boolean {
  return areMembersInColumn(layout) || new Set([...layout.positions.values()].map(({ y }) => y)).size === 1
}
