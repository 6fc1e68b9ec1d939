/**
 * A binary heap. `before(a, b)` returns true if `a` must be popped before `b`. It must be a strict total order for the
 * pop order to be deterministic.
 */
export class Heap<T> {
  private readonly before: (a: T, b: T) => boolean
  private items: T[] = []

  constructor(before: (a: T, b: T) => boolean) {
    this.before = before
  }

  get size(): number {
    return this.items.length
  }

  peek(): T | undefined {
    return this.items[0]
  }

  push(item: T): void {
    this.items.push(item)
    this.siftUp(item, this.items.length - 1)
  }

  pop(): T | undefined {
    const items = this.items
    const first = items[0]
    const last = items.pop()
    if (items.length > 0) this.siftDown(last as T, 0)
    return first
  }

  /** Removes every item for which `keep` returns false. Items that stay cost only the predicate call. */
  retain(keep: (item: T) => boolean): void {
    const items = this.items
    // Iterate backward. After a removal, recheck the slot, because an unchecked parent may have moved into it.
    for (let index = items.length - 1; index >= 0; index--) {
      if (keep(items[index] as T)) continue
      this.removeAt(index)
      if (index < items.length) index++
    }
  }

  /** Returns any one matching item. */
  find(matches: (item: T) => boolean): T | undefined {
    return this.items.find(matches)
  }

  /** Returns the items in pop order, independent of insertion order. */
  sorted(): T[] {
    return this.items.slice().sort((a, b) => (this.before(a, b) ? -1 : this.before(b, a) ? 1 : 0))
  }

  /** Returns a shallow copy of the heap. */
  clone(): Heap<T> {
    const copy = new Heap<T>(this.before)
    copy.items = this.items.slice()
    return copy
  }

  private removeAt(index: number): void {
    const items = this.items
    const last = items.pop() as T
    if (index === items.length) return
    const parent = (index - 1) >> 1
    if (index > 0 && this.before(last, items[parent] as T)) this.siftUp(last, index)
    else this.siftDown(last, index)
  }

  /** Places `item` at index `from` or moves it up until the heap property holds. */
  private siftUp(item: T, from: number): void {
    const items = this.items
    let hole = from
    while (hole > 0) {
      const parent = (hole - 1) >> 1
      const above = items[parent] as T
      if (!this.before(item, above)) break
      items[hole] = above
      hole = parent
    }
    items[hole] = item
  }

  /** Places `item` at index `from` or moves it down until the heap property holds. */
  private siftDown(item: T, from: number): void {
    const items = this.items
    const size = items.length
    let hole = from
    for (;;) {
      let child = 2 * hole + 1
      if (child >= size) break
      if (child + 1 < size && this.before(items[child + 1] as T, items[child] as T)) child++
      const below = items[child] as T
      if (!this.before(below, item)) break
      items[hole] = below
      hole = child
    }
    items[hole] = item
  }
}
