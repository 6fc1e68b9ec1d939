import type { MemberPlacement, StageSize } from './layout-constraints.ts'

/**
 * Space in pixels that a client card needs above a row, beside a column and at the end of a short row. Braces need no
 * more.
 */
const CARD = { over: 104, overSlim: 78, beside: 112, atEnd: 160 }
const BRACES = 72

/**
 * Arranges up to three members in a row, or in a column if that makes them larger. A partition does not move them.
 * Returns null for more members, too little room, or partition sides that are not adjacent runs.
 */
export function arrangeMembersInLine(
  count: number,
  groups: readonly (readonly number[])[],
  { width, height }: StageSize,
): (MemberPlacement & { readonly k: number }) | null {
  const first = groups.find((group) => group.includes(0)) ?? []
  if (count > 3 || groups.length > 2 || first.some((i) => i >= first.length)) return null
  const over = width < 560 ? CARD.overSlim : CARD.over
  const under = Math.min((width / count - Math.min(40, width / 12)) / 148, (height - 2 * over) / 148)
  // On a short stage, one or two members have their cards to the left and right.
  const between =
    count > 2 ? 0 : Math.min((height - 2 * BRACES) / 148, (width - 2 * CARD.atEnd) / (230 * count - 82))
  // A single member needs room for a label beside it.
  const maxScale = Math.min(1.9, count > 1 ? Infinity : (width - 200) / 148)
  const inRow = Math.min(maxScale, Math.max(under, between))
  const inColumn = Math.min(maxScale, (height / count - 24) / 148, (width - 2 * CARD.beside) / 148)
  const isRow = inRow >= inColumn * 0.9
  const k = isRow ? inRow : inColumn
  if (k < 0.4) return null
  const pitch = Math.min((isRow ? width : height) / count, Math.max(230 * k, isRow ? 100 : 0))
  const at = (index: number): number => (isRow ? width : height) / 2 + (index - (count - 1) / 2) * pitch
  const cut = at(first.length - 0.5)
  const divider = isRow ? { x1: cut, y1: 0, x2: cut, y2: height } : { x1: 0, y1: cut, x2: width, y2: cut }
  return {
    k,
    positions: Array.from({ length: count }, (_, i) =>
      isRow ? { x: at(i), y: height / 2 + 8 } : { x: width / 2, y: at(i) },
    ),
    partitionLines: groups.length === 2 ? [divider] : [],
    crossed: 0,
  }
}
