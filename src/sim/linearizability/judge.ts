import type { Operation } from './operation.ts'
import { search } from './search.ts'
import { smallestAround, smallestNear, smallestOf } from './smallest.ts'
import { sourcesOf } from './sources.ts'

export type Judgement =
  /** One after the other, these would have been answered so. */
  | { readonly verdict: 'linearizable'; readonly order: readonly Operation[] }
  /** No order explains these, and without any of them one would. */
  | { readonly verdict: 'illegal'; readonly smallest: readonly Operation[] }
  /** It gave up. */
  | { readonly verdict: 'unknown' }

/** For each key. */
const STEPS_MOST = 5_000_000
/** Most histories are explained with fewer, for each operation. */
const STEPS_AT_FIRST = 64

/**
 * Whether one machine that does one thing after the other could have told the clients the same, with each thing done between its
 * call and its answer. `steps`: when to give up.
 */
export function judge(history: readonly Operation[], steps = STEPS_MOST): Judgement {
  const placed: { readonly operation: Operation; readonly at: number }[] = []
  let isUnknown = false
  // Keys have nothing to do with each other, so each is judged alone (Herlihy and Wing, 1990).
  for (const operations of keysOf(history)) {
    const judgement = judgeKey(operations, steps)
    if (judgement.verdict === 'illegal') return judgement
    if (judgement.verdict === 'unknown') {
      isUnknown = true
      continue
    }
    let at = -Infinity
    for (const operation of judgement.order) {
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

function judgeKey(operations: readonly Operation[], steps: number): Judgement {
  const sources = sourcesOf(operations)
  const around = smallestAround(sources)
  if (around !== null) return { verdict: 'illegal', smallest: around }
  const countsVersions = operations.some(({ version }) => version !== undefined)
  const budget = { left: Math.min(steps, STEPS_AT_FIRST * operations.length) }
  const atFirst = search(operations, countsVersions, budget)
  if (atFirst.verdict === 'linearizable') return atFirst
  const near = smallestNear(operations, sources, { left: steps / 4 })
  if (near !== null) return { verdict: 'illegal', smallest: near }
  const found = search(operations, countsVersions, { left: steps })
  if (found.verdict !== 'illegal') return found
  return { verdict: 'illegal', smallest: smallestOf(operations, sources, { left: steps }) }
}

function keysOf(history: readonly Operation[]): Iterable<readonly Operation[]> {
  const keys = new Map<string, Operation[]>()
  for (const operation of history.toSorted((a, b) => a.call - b.call)) {
    const others = keys.get(operation.key)
    if (others === undefined) keys.set(operation.key, [operation])
    else others.push(operation)
  }
  return keys.values()
}
