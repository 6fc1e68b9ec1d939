import type { Name } from '../../../model/name.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'

const NAME = 'leader-append-only'
const EVENT_KINDS = ['role', 'crashed', 'stopped', 'truncated'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/** Leader Append-Only (Raft paper, figure 3): a leader never overwrites or deletes entries in its log. */
export const leaderAppendOnlyChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Set()),
}

function checker(leaders: Set<Name>): InvariantChecker<ObservedKind> {
  return {
    observe(events) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'role') {
          if (event.to === 'leader') leaders.add(event.member)
          else leaders.delete(event.member)
        } else if (event.kind === 'crashed' || event.kind === 'stopped') leaders.delete(event.member)
        else if (event.kind === 'truncated' && leaders.has(event.member)) {
          const damage = {
            kind: 'leader-truncated',
            member: event.member,
            from: event.from,
            last: event.last,
          } as const
          found.push(
            createViolation(NAME, event, {
              members: [event.member],
              index: event.from,
              term: event.oldTerm,
              damage,
            }),
          )
        }
      }
      return found
    },
    clone: () => checker(new Set(leaders)),
  }
}
