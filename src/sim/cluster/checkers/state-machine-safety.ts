import type { Name } from '../../../model/name.ts'
import {
  CHECKED_HISTORY,
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'
import type { Damage } from '../../../model/invariants.ts'

const NAME = 'state-machine-safety'
const EVENT_KINDS = ['applied', 'snapshot-restored'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * State Machine Safety (Raft paper, figure 3). By Log Matching, entries with the same index and term are identical.
 * Restoring a snapshot counts as applying every entry up to its index.
 */
export const stateMachineSafetyChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map()),
}

interface Applied {
  readonly term: number
  readonly revision: number
  readonly by: Name
}

function checker(applied: Map<number, Applied>): InvariantChecker<ObservedKind> {
  return {
    observe(events) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'applied') {
          const { index, term, revision, member } = event
          const first = applied.get(index)
          if (first === undefined) {
            applied.set(index, { term, revision, by: member })
            applied.delete(index - CHECKED_HISTORY)
          } else if (first.term !== term || first.revision !== revision) {
            const both = { member, other: first.by, index }
            const damage: Damage =
              first.term === term
                ? { kind: 'results-differ', ...both, revision, otherRevision: first.revision }
                : { kind: 'entries-differ', ...both, term, otherTerm: first.term }
            found.push(createViolation(NAME, event, { members: [first.by, member], index, term, damage }))
          }
        } else if (event.kind === 'snapshot-restored') {
          const { consistentIndex: index, term, revision, member } = event
          const first = applied.get(index)
          if (first === undefined || first.revision === revision) continue
          const damage = {
            kind: 'results-differ',
            member,
            other: first.by,
            index,
            revision,
            otherRevision: first.revision,
          } as const
          found.push(createViolation(NAME, event, { members: [first.by, member], index, term, damage }))
        }
      }
      return found
    },
    clone: () => checker(new Map(applied)),
  }
}
