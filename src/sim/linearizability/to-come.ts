import type { Operation } from './operation.ts'

/** How many operations still have to do with one value. */
interface Count {
  /** Answers that found it. */
  looks: number
  /** Answers that say that it was not there. */
  misses: number
  /** Operations without an answer that were only done if they found it. */
  hopes: number
  writes: number
}

/** What the operations that have no place yet ask of the value, so that a search need not go where it cannot end. */
export class ToCome {
  private readonly counts = new Map<string | null, Count>()
  /** Values grow, so what is written says little of what will be found. */
  private readonly grows: boolean

  constructor(operations: readonly Operation[]) {
    this.grows = operations.some(({ added }) => added !== undefined)
    for (const operation of operations) this.count(operation, 1)
  }

  /** `by`: 1 for one more, -1 for one less. */
  count({ end, found, missed, wrote }: Operation, by: number): void {
    if (found !== undefined) this.of(found)[end === null ? 'hopes' : 'looks'] += by
    if (missed !== undefined && end !== null) this.of(missed).misses += by
    if (wrote !== undefined) this.of(wrote).writes += by
  }

  /** Somebody still has to find the value, `operation` takes it away, and nobody can bring it back. */
  isLost(value: string | null, { end, found }: Operation): boolean {
    const count = this.counts.get(value)
    const own = end !== null && found === value ? 1 : 0
    return !this.grows && count !== undefined && count.writes === 0 && count.looks > own
  }

  /** Nobody has to do with what the operation writes. */
  isIdle({ wrote }: Operation): boolean {
    if (wrote === undefined || this.grows) return false
    const count = this.counts.get(wrote)
    return count === undefined || count.looks + count.hopes + count.misses === 0
  }

  /** Somebody who still has to come did not find the value. */
  isAvoided(value: string | null): boolean {
    return (this.counts.get(value)?.misses ?? 0) > 0
  }

  /** Whether who finds `found` may do so after `value`, without another write of a whole value between. */
  mayBecome(value: string | null, found: string | null): boolean {
    return value === found || (this.grows && found !== null && found.startsWith(value ?? ''))
  }

  private of(value: string | null): Count {
    const known = this.counts.get(value)
    if (known !== undefined) return known
    const count = { looks: 0, misses: 0, hopes: 0, writes: 0 }
    this.counts.set(value, count)
    return count
  }
}
