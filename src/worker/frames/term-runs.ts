import type { SameTermEntryRange } from '../../model/frames/world.ts'

/**
 * Splits a log from `first` to `last` into runs of equal term. Terms never decrease, so each run's end is found by
 * binary search.
 */
export function splitLogByTerm(
  first: number,
  last: number,
  termAt: (index: number) => number,
): readonly SameTermEntryRange[] {
  const runs: SameTermEntryRange[] = []
  let index = first
  while (index <= last) {
    const term = termAt(index)
    runs.push({ index, term })
    let low = index
    let high = last
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if (termAt(middle) === term) low = middle
      else high = middle - 1
    }
    index = low + 1
  }
  return runs
}
