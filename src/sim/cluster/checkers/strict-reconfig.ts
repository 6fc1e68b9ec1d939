import { quorumSize } from '../../../base/quorum.ts'
import type { Id64 } from '../../../base/id64.ts'
import { parseId64 } from '../../../base/id64.ts'
import type { MembershipRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'
import type { Damage } from '../../../model/invariants.ts'

const NAME = 'strict-reconfig-check'
const EVENT_KINDS = ['client-sent', 'proposed', 'configured'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Invariant behind --strict-reconfig-check: adding or removing a member never costs a cluster its quorum. As in etcd, a
 * single voter adding a second one is exempt, and so are promotions, which do not check connectivity.
 */
export const strictReconfigChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map(), new Map()),
}

/** A membership change that a member accepted, with the voters it could reach at that time. */
interface AcceptedChange {
  readonly by: Name
  readonly what: MembershipRequest
  readonly voters: readonly Id64[]
  readonly reached: readonly Id64[]
}

function checker(
  initialRequests: ReadonlyMap<number, MembershipRequest>,
  before: ReadonlyMap<number, AcceptedChange>,
): InvariantChecker<ObservedKind> {
  const requests = new Map(initialRequests)
  const accepted = new Map(before)
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'client-sent') {
          const { what } = event
          if (what.verb === 'member-add' || what.verb === 'member-remove') requests.set(event.request, what)
        } else if (event.kind === 'proposed' && !accepted.has(event.request)) {
          const what = requests.get(event.request)
          if (what === undefined) continue
          // Only the member that the client asked runs the check, so its flag decides.
          if (sim.member(event.member).server?.options.config.strictReconfigCheck === false)
            requests.delete(event.request)
          else accepted.set(event.request, acceptedChange(event.member, what, sim))
        } else if (event.kind === 'configured') {
          for (const one of accepted.values()) {
            if (!matchesEvent(one, event, sim)) continue
            const damage = findQuorumLoss(one, event, sim)
            if (damage === null) continue
            found.push(createViolation(NAME, event, { members: [one.by], index: event.index, damage }))
            break
          }
        }
      }
      return found
    },
    clone: () => checker(requests, accepted),
  }
}

function acceptedChange(by: Name, what: MembershipRequest, sim: Simulation): AcceptedChange {
  const voters = sim.member(by).server?.membership.voters.map(({ id }) => id) ?? []
  return { by, what, voters, reached: reachableFrom(by, voters, sim) }
}

/** Returns the members of `ids` that have a two-way connection to member `by`, including `by` itself. */
function reachableFrom(by: Name, ids: readonly Id64[], sim: Simulation): readonly Id64[] {
  return ids.filter((id) => {
    const name = sim.memberById(id)?.name
    return name !== undefined && (name === by || sim.connectedSince(by, name) !== null)
  })
}

function matchesEvent({ what }: AcceptedChange, event: TraceEventOf<'configured'>, sim: Simulation): boolean {
  if (what.verb === 'member-add')
    return (event.change === 'added' || event.change === 'learner-added') && event.subject === what.name
  return (
    what.verb === 'member-remove' &&
    event.change === 'removed' &&
    parseId64(what.id) === subjectId(event, sim)
  )
}

function subjectId(event: TraceEventOf<'configured'>, sim: Simulation): Id64 {
  return sim.member(event.subject).id
}

/**
 * Returns how a change lost a quorum that existed both when it was accepted and when it was applied, or null.
 */
function findQuorumLoss(
  one: AcceptedChange,
  event: TraceEventOf<'configured'>,
  sim: Simulation,
): Damage | null {
  const subject = subjectId(event, sim)
  const after =
    event.change === 'removed'
      ? one.voters.filter((id) => id !== subject)
      : event.change === 'added'
        ? [...one.voters, subject]
        : one.voters
  // If other changes intervened or the member's view was stale, this change alone is not at fault.
  if (after.length !== event.voters || one.voters.length <= 1) return null
  const now = reachableFrom(one.by, [...one.voters, subject], sim)
  const had = one.voters.filter((id) => one.reached.includes(id) && now.includes(id)).length
  const has = after.filter((id) => one.reached.includes(id) || now.includes(id)).length
  const [need, needs] = [quorumSize(one.voters.length), quorumSize(after.length)]
  if (had < need || has >= needs) return null
  return { kind: 'quorum-lost', member: one.by, has, voters: after.length, needs }
}
