/**
 * Returns the number of leading items that satisfy `predicate`, by binary search. The predicate must be true for a prefix
 * of the items and false for the rest. Only the first `length` items are searched.
 */
export function partitionPoint<T>(
  items: ArrayLike<T>,
  predicate: (item: T) => boolean,
  length = items.length,
): number {
  let low = 0
  let high = length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (predicate(items[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
