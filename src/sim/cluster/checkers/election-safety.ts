import type { Name } from '../../../model/name.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'

const NAME = 'election-safety'
const EVENT_KINDS = ['role'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/** Election Safety (Raft paper, figure 3): at most one leader is elected per term. */
export const electionSafetyChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map()),
}

function checker(winners: Map<number, Name>): InvariantChecker<ObservedKind> {
  return {
    observe(events) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind !== 'role' || event.to !== 'leader') continue
        const other = winners.get(event.term)
        if (other === undefined) winners.set(event.term, event.member)
        else if (other !== event.member) found.push(twoLeaders(event, event.member, other, event.term))
      }
      return found
    },
    clone: () => checker(new Map(winners)),
  }
}

function twoLeaders(event: TraceEvent, member: Name, other: Name, term: number): InvariantViolation {
  const damage = { kind: 'two-leaders', member, other, term } as const
  return createViolation(NAME, event, { members: [other, member], term, damage })
}
