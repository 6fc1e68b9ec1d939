import type { World } from '../protocol/view/world.ts'
import type { Arrangement, StageSize } from './free-space.ts'
import { n } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shape, text, type Mark } from './mark.ts'
import type { SceneTexts } from './scene-texts.ts'

/** In px on either side of the line of discs: for clients' cards on one, for braces on the other. */
const BESIDE = { row: 104, column: 112 }

/**
 * Up to three discs in one line, as large as they go: a row, or a column where that makes them larger. A wall moves nobody. null where
 * there are more, or where the two groups are not one before the other.
 */
export function abreast(
  count: number,
  groups: readonly (readonly number[])[],
  { width, height }: StageSize,
): (Arrangement & { readonly k: number }) | null {
  const first = groups.find((group) => group.includes(0)) ?? []
  if (count > 3 || groups.length > 2 || first.some((i) => i >= first.length)) return null
  const inRow = Math.min(1.9, (width / count - 40) / 148, (height - 2 * BESIDE.row) / 148)
  const inColumn = Math.min(1.9, (height / count - 24) / 148, (width - 2 * BESIDE.column) / 148)
  const isRow = inRow >= inColumn * 0.9
  const k = isRow ? inRow : inColumn
  if (k < 0.45) return null
  const pitch = Math.min((isRow ? width : height) / count, 230 * k)
  const at = (place: number): number => (isRow ? width : height) / 2 + (place - (count - 1) / 2) * pitch
  const cut = at(first.length - 0.5)
  const wall = isRow ? { x1: cut, y1: 0, x2: cut, y2: height } : { x1: 0, y1: cut, x2: width, y2: cut }
  return {
    k,
    spots: Array.from({ length: count }, (_, i) =>
      isRow ? { x: at(i), y: height / 2 + 8 } : { x: width / 2, y: at(i) },
    ),
    walls: groups.length === 2 ? [wall] : [],
    crossed: 0,
  }
}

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
