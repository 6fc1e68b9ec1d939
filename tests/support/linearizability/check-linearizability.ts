import type { HistoryOperation } from './operation.ts'
import { findLinearization } from './search.ts'
import { findImpossibleRead, findLocalCounterexample, minimizeCounterexample } from './counterexample.ts'
import { findObservableWrites } from './sources.ts'

export type LinearizabilityResult =
  /** The history is linearizable; `order` is a sequential order that produces the same responses. */
  | { readonly verdict: 'linearizable'; readonly order: readonly HistoryOperation[] }
  /** The history is not linearizable; `smallest` is a minimal counterexample. */
  | { readonly verdict: 'illegal'; readonly smallest: readonly HistoryOperation[] }
  /** The search ran out of budget. */
  | { readonly verdict: 'unknown' }

/** Default search budget per key, in steps. */
const MAX_STEPS = 5_000_000
/** Budget per operation for the first attempt, which is enough for most histories. */
const INITIAL_STEPS_PER_OPERATION = 64

/**
 * Checks whether a history is linearizable: whether a sequential execution, with each operation taking effect between
 * its call and its response, gives the same responses. `steps` is the search budget per key.
 */
export function checkLinearizability(
  history: readonly HistoryOperation[],
  steps = MAX_STEPS,
): LinearizabilityResult {
  const placed: { readonly operation: HistoryOperation; readonly at: number }[] = []
  let isUnknown = false
  // Linearizability is local, so each key is checked separately (Herlihy and Wing, 1990).
  for (const operations of groupByKey(history)) {
    const result = checkKey(operations, steps)
    if (result.verdict === 'illegal') return result
    if (result.verdict === 'unknown') {
      isUnknown = true
      continue
    }
    let at = -Infinity
    for (const operation of result.order) {
      at = Math.max(at, operation.call)
      placed.push({ operation, at })
    }
  }
  if (isUnknown) return { verdict: 'unknown' }
  return {
    verdict: 'linearizable',
    order: placed.sort((a, b) => a.at - b.at).map(({ operation }) => operation),
  }
}

function checkKey(operations: readonly HistoryOperation[], steps: number): LinearizabilityResult {
  const sources = findObservableWrites(operations)
  const around = findImpossibleRead(sources)
  if (around !== null) return { verdict: 'illegal', smallest: around }
  const budget = { left: Math.min(steps, INITIAL_STEPS_PER_OPERATION * operations.length) }
  const firstAttempt = findLinearization(operations, budget)
  if (firstAttempt.verdict === 'linearizable') return firstAttempt
  const near = findLocalCounterexample(operations, sources, { left: steps / 4 })
  if (near !== null) return { verdict: 'illegal', smallest: near }
  const found = findLinearization(operations, { left: steps })
  if (found.verdict !== 'illegal') return found
  return { verdict: 'illegal', smallest: minimizeCounterexample(operations, sources, { left: steps }) }
}

function groupByKey(history: readonly HistoryOperation[]): Iterable<readonly HistoryOperation[]> {
  const keys = new Map<string, HistoryOperation[]>()
  for (const operation of history.toSorted((a, b) => a.call - b.call)) {
    const others = keys.get(operation.key)
    if (others === undefined) keys.set(operation.key, [operation])
    else others.push(operation)
  }
  return keys.values()
}
