import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'

const NAME = 'revision-monotonicity'
const EVENT_KINDS = ['started', 'applied', 'snapshot-restored'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Invariant: within a process lifetime, a member's MVCC revision increases by at most one per entry and never
 * decreases. A snapshot can only move it forward.
 */
export const revisionMonotonicityChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map()),
}

interface Applied {
  readonly index: number
  readonly revision: number
}

function checker(last: Map<string, Applied>): InvariantChecker<ObservedKind> {
  return {
    observe(events) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'started') last.delete(event.member)
        if (event.kind !== 'applied' && event.kind !== 'snapshot-restored') continue
        const { member, term, revision } = event
        const restored = event.kind === 'snapshot-restored'
        const index = restored ? event.consistentIndex : event.index
        const before = last.get(member)
        last.set(member, { index, revision })
        if (before === undefined) continue
        const step = revision - before.revision
        const isNext = index === before.index + 1 && step >= 0 && step <= 1
        if (isNext || (restored && index > before.index && step >= 0)) continue
        const damage = {
          kind: 'out-of-order',
          member,
          index,
          revision,
          lastIndex: before.index,
          lastRevision: before.revision,
        } as const
        found.push(createViolation(NAME, event, { members: [member], index, term, damage }))
      }
      return found
    },
    clone: () => checker(new Map(last)),
  }
}
