import { fewest } from '../../base/fewest.ts'
import { isWrite, type Operation } from './operation.ts'
import { search, type Budget } from './search.ts'
import type { Sources } from './sources.ts'

/** How many operations are looked at together at first; then so many times as many, and so on. */
const WINDOW = 16
/** What one look may cost. */
const WINDOW_STEPS = 50_000

/** Around one answer that cannot be, whatever else was done; null when there is none. */
export function smallestAround(sources: Sources): readonly Operation[] | null {
  const budget = { left: WINDOW_STEPS }
  for (const one of sources.impossible) {
    const part = withSources([one], sources)
    if (isIllegal(part, false, budget)) return smallestOf(part, sources, budget)
  }
  return null
}

/**
 * A few operations of one key that no order explains, where that shows between some that lie close together; null when it does
 * not, or not within the budget. Operations are in order of their calls.
 */
export function smallestNear(
  operations: readonly Operation[],
  sources: Sources,
  budget: Budget,
): readonly Operation[] | null {
  for (let size = WINDOW; size < operations.length; size *= WINDOW) {
    for (let from = 0; from < operations.length && budget.left > 0; from += size / 2) {
      const part = withSources(operations.slice(from, from + size), sources)
      if (isIllegal(part, false, budget)) return smallestOf(part, sources, budget)
    }
  }
  return null
}

/** As few of them as no order explains. A write stays as long as an answer stays that may tell of it. */
export function smallestOf(
  operations: readonly Operation[],
  sources: Sources,
  budget: Budget,
): readonly Operation[] {
  const showsWithoutVersions = isIllegal(operations, false, budget)
  // Each version counts all writes before.
  const supported = (some: readonly Operation[]): readonly Operation[] =>
    showsWithoutVersions
      ? supportedOf(some, sources)
      : operations.filter((one) => isWrite(one) || some.includes(one))
  return supported(fewest(operations, (some) => isIllegal(supported(some), !showsWithoutVersions, budget)))
}

function isIllegal(operations: readonly Operation[], countsVersions: boolean, budget: Budget): boolean {
  const most = Math.min(WINDOW_STEPS, budget.left)
  const own = { left: most }
  const { verdict } = search(operations, countsVersions, own)
  budget.left -= operations.length + most - own.left
  return verdict === 'illegal'
}

function withSources(some: readonly Operation[], sources: Sources): readonly Operation[] {
  const all = new Set(some)
  // A set that grows while it is walked shows what was added, too.
  for (const one of all) for (const source of sources.of.get(one) ?? []) all.add(source)
  return [...all].sort((a, b) => a.call - b.call)
}

/** Those whose sources are there as well. */
function supportedOf(some: readonly Operation[], sources: Sources): readonly Operation[] {
  const left = new Set(some)
  for (let before = -1; before !== left.size;) {
    before = left.size
    for (const one of left)
      if ((sources.of.get(one) ?? []).some((source) => !left.has(source))) left.delete(one)
  }
  return [...left]
}
