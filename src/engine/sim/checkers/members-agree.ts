import { compareBytes } from '../../../base/bytes.ts'
import type { Name } from '../../../run/input/input.ts'
import { violation, type Checker, type CheckerKind, type Violation } from './checker.ts'
import { type Change, changeOf, keyOf } from './key-changes.ts'

const NAME = 'members-agree'
const HEARS = ['started', 'applied'] as const
type Heard = (typeof HEARS)[number]

/** What each revision changed is compared with what it changed on the first member that came to it. Older ones are forgotten. */
export const membersAgree: CheckerKind = {
  name: NAME,
  claim: 'members at the same revision hold the same keys and values',
  hears: HEARS,
  create: () => checker(new Map(), new Map()),
}

/** Who is further behind gets a snapshot, or is judged by what comes later. */
const KEPT_REVISIONS = 5000

interface First {
  readonly by: Name
  readonly change: Change
}

function checker(firsts: Map<number, First>, reached: Map<Name, number>): Checker<Heard> {
  return {
    observe(events, sim) {
      const found: Violation[] = []
      for (const event of events) {
        if (event.kind === 'started') reached.delete(event.member)
        if (event.kind !== 'applied') continue
        const { member, revision, index, term } = event
        const change = changeOf(event, sim, reached.get(member) ?? 0)
        reached.set(member, revision)
        if (change === null) continue
        const first = firsts.get(revision)
        if (first === undefined) {
          firsts.set(revision, { by: member, change })
          firsts.delete(revision - KEPT_REVISIONS)
        } else if (!isSame(first.change, change)) {
          const detail = `revision ${revision} is not the same on ${first.by} and on ${member}`
          found.push(violation(NAME, event, { members: [first.by, member], index, term, detail }))
        }
      }
      return found
    },
    clone: () => checker(new Map(firsts), new Map(reached)),
  }
}

function isSame(one: Change, other: Change): boolean {
  return (
    one.length === other.length &&
    one.every((row, i) => {
      const beside = other[i]
      if (row === beside) return true
      if (beside?.kind !== row.kind || compareBytes(keyOf(row), keyOf(beside)) !== 0) return false
      return (
        row.kind === 'delete' || beside.kind === 'delete' || compareBytes(row.kv.value, beside.kv.value) === 0
      )
    })
  )
}
