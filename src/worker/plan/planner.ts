import type { UserError } from '../../model/errors/user-error.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Name } from '../../model/name.ts'
import type { PlanGoal } from '../../model/steps/plan.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { planCompactEntry } from './compact-entry.ts'
import { planCorruptWal } from './corrupt-wal.ts'
import { planAddMember, planRemoveMember } from './membership.ts'
import { Rehearsal, type PlanResult } from './rehearsal.ts'
import { STORAGE_ACTIONS } from './storage-actions.ts'
import { planAskForVotes } from './ask-for-votes.ts'

export { chooseSendTime } from './membership.ts'

/** The earlier membership changes that a plan has waited for. */
interface EarlierChanges {
  /** The time at which the wait began. It is fast-forwarded. */
  readonly since?: SimMicros
  /** The members that they add if they succeed. */
  readonly joining?: readonly Name[]
}

/** Returns why a goal cannot be planned in the state of `sim`, or null if it can. */
export function validateGoal(sim: Simulation, goal: PlanGoal): UserError | null {
  if (!('member' in goal)) return null
  const { member } = goal
  const status = sim.findMember(member)?.status
  if (status === undefined) return { why: 'no-member', member }
  if (goal.kind !== 'storage') return null
  if (sim.members.every((one) => one.status !== 'running')) return { why: 'nobody-runs' }
  if (goal.action !== 'write-ten' && status !== 'running') return { why: status, member }
  return goal.action === 'torn-write' && sim.leader() === null ? { why: 'no-leader' } : null
}

/** Plans the inputs that reach a valid goal from the state of `sim`, which it consumes. Deterministic. */
export function planGoal(
  sim: Simulation,
  goal: PlanGoal,
  { since = sim.pos.at, joining = [] }: EarlierChanges = {},
): PlanResult {
  const rehearsal = new Rehearsal(sim, since)
  if (since < rehearsal.now) rehearsal.endQueuedStep()
  switch (goal.kind) {
    case 'add-member':
      return planAddMember(rehearsal, goal, joining)
    case 'remove-member':
      return planRemoveMember(rehearsal, goal, joining)
    case 'ask-for-votes':
      return planAskForVotes(rehearsal, goal)
    case 'compact-entry':
      return planCompactEntry(rehearsal, goal.index)
    case 'corrupt-wal':
      return planCorruptWal(rehearsal, goal.member)
    case 'storage':
      return STORAGE_ACTIONS[goal.action](rehearsal, goal.member)
  }
}
