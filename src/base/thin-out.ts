/**
 * Reduces a sorted list of checkpoints by at most `count`, keeping the rest spread as evenly as possible along
 * `position`. Never removes the first item, the last one, or one that `isRemovable` rejects.
 */
export function thinOut<T>(
  items: readonly T[],
  count: number,
  position: (item: T) => number,
  isRemovable: (item: T, index: number) => boolean,
): T[] {
  const kept = items.map((item, i) => ({ item, at: position(item), isFixed: !isRemovable(item, i) }))
  for (let removed = 0; removed < count; removed++) {
    let best = { index: -1, gap: Infinity }
    for (let index = 1; index < kept.length - 1; index++) {
      const gap = (kept[index + 1]?.at ?? 0) - (kept[index - 1]?.at ?? 0)
      if (kept[index]?.isFixed === false && gap < best.gap) best = { index, gap }
    }
    if (best.index < 0) break
    kept.splice(best.index, 1)
  }
  return kept.map(({ item }) => item)
}
