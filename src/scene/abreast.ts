import type { Arrangement, StageSize } from './free-space.ts'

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
