import { assert } from './assert.ts'
import { partitionPoint } from './partition-point.ts'

/**
 * An immutable, append-only list: `push` returns a longer list. Lists with the same history share one backing array, so
 * pushing and copying are cheap. A list copies the array only when it diverges from that history.
 */
export class AppendList<T> implements Iterable<T> {
  private readonly items: T[]
  readonly length: number

  private constructor(items: T[], length: number) {
    this.items = items
    this.length = length
  }

  static of<T>(...items: T[]): AppendList<T> {
    return new AppendList(items, items.length)
  }

  static from<T>(items: Iterable<T>): AppendList<T> {
    const copy = [...items]
    return new AppendList(copy, copy.length)
  }

  push(item: T): AppendList<T> {
    const items = this.items.length === this.length ? this.items : this.items.slice(0, this.length)
    items.push(item)
    return new AppendList(items, this.length + 1)
  }

  at(i: number): T {
    assert(i >= 0 && i < this.length, 'the index lies inside the list')
    return this.items[i] as T
  }

  /** Returns the items from index `from` (inclusive) to `to` (exclusive). */
  slice(from = 0, to = this.length): T[] {
    return this.items.slice(from, Math.min(to, this.length))
  }

  /**
   * Returns the number of leading items that satisfy `predicate`, by binary search. The predicate must be true for a
   * prefix of the list and false for the rest.
   */
  partitionPoint(predicate: (item: T) => boolean): number {
    return partitionPoint(this.items, predicate, this.length)
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let i = 0; i < this.length; i++) yield this.items[i] as T
  }
}
