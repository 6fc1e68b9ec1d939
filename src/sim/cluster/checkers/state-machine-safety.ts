import type { Name } from '../../../model/name.ts'
import {
  CHECKED_HISTORY,
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'

const NAME = 'state-machine-safety'
const EVENT_KINDS = ['applied', 'snapshot-restored'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * State Machine Safety (Raft paper, figure 3). By Log Matching, entries with the same index and term are identical.
 * Restoring a snapshot counts as applying every entry up to its index.
 */
export const stateMachineSafetyChecker: InvariantDefinition = {
  name: NAME,
  description: 'no two members apply different entries at the same index',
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
            const detail = `at index ${index} ${first.by} applied an entry of term ${first.term} (revision ${first.revision}), ${member} one of term ${term} (revision ${revision})`
            found.push(createViolation(NAME, event, { members: [first.by, member], index, term, detail }))
          }
        } else if (event.kind === 'snapshot-restored') {
          const { consistentIndex: index, term, revision, member } = event
          const first = applied.get(index)
          if (first === undefined || first.revision === revision) continue
          const detail = `at index ${index} ${first.by} was at revision ${first.revision}, the snapshot that ${member} restored is at revision ${revision}`
          found.push(createViolation(NAME, event, { members: [first.by, member], index, term, detail }))
        }
      }
      return found
    },
    clone: () => checker(new Map(applied)),
  }
}
