import type { Name } from '../../../model/name.ts'
import type { Simulation } from '../simulation.ts'
import {
  CHECKED_HISTORY,
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
  storedEntries,
  lastStoredIndex,
} from './checker.ts'

const NAME = 'log-matching'
const EVENT_KINDS = ['truncated', 'synced', 'started'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Log Matching (Raft paper, figure 3). Records the payload and preceding term of every stored (index, term), and
 * requires every other copy to match. By induction, all earlier entries then match too.
 */
export const logMatchingChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map(), new Map()),
}

interface SeenEntry {
  readonly term: number
  readonly before: number
  readonly data: Uint8Array | null
  readonly by: Name
}

function checker(
  seen: Map<number, readonly SeenEntry[]>,
  checkedUpTo: Map<Name, number>,
): InvariantChecker<ObservedKind> {
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'truncated') {
          checkedUpTo.set(event.member, Math.min(checkedUpTo.get(event.member) ?? 0, event.from - 1))
          continue
        }
        if (event.kind !== 'synced' && event.kind !== 'started') continue
        if (event.kind === 'started') checkedUpTo.set(event.member, 0)
        for (const wrong of findMismatches(event.member, sim, seen, checkedUpTo)) {
          const damage = { kind: 'logs-differ', member: event.member, ...wrong } as const
          found.push(createViolation(NAME, event, { ...wrong, members: [wrong.other, event.member], damage }))
        }
      }
      return found
    },
    clone: () => checker(new Map(seen), new Map(checkedUpTo)),
  }
}

function findMismatches(
  name: Name,
  sim: Simulation,
  seen: Map<number, readonly SeenEntry[]>,
  checkedUpTo: Map<Name, number>,
): { other: Name; index: number; term: number }[] {
  const member = sim.member(name)
  const from = checkedUpTo.get(name) ?? 0
  const wrong: { other: Name; index: number; term: number }[] = []
  let before = -1
  for (const { index, term, data } of storedEntries(member, from)) {
    if (before >= 0 || index === 1) {
      const atIndex = seen.get(index) ?? []
      const known = atIndex.find((one) => one.term === term)
      const previous = Math.max(before, 0)
      if (known === undefined) {
        seen.set(index, [...atIndex, { term, before: previous, data, by: name }])
        seen.delete(index - CHECKED_HISTORY)
      } else if (known.before !== previous || !sameData(known.data, data))
        wrong.push({ other: known.by, index, term })
    }
    before = term
  }
  checkedUpTo.set(name, lastStoredIndex(member))
  return wrong
}

function sameData(a: Uint8Array | null, b: Uint8Array | null): boolean {
  if (a === b) return true
  if (a === null || b === null || a.length !== b.length) return false
  return a.every((byte, i) => byte === b[i])
}
