import { quorumSize } from '../../base/quorum.ts'
import { err, ok } from '../../base/result.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Name } from '../../model/name.ts'
import type { DemoGoal, PlanGoal } from '../../model/steps/plan.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { restoreFaults } from './faults.ts'
import { planAddMember, planRemoveMember } from './membership.ts'
import { IDLE_MS, Rehearsal, type PlanResult, type Script } from './rehearsal.ts'
import { repair } from './repair.ts'
import { STORAGE_ACTIONS } from './storage-actions.ts'
import { planAskForVotes } from './ask-for-votes.ts'

export { chooseSendTime } from './membership.ts'

/** Times to try a script after a repair. A retry gets past one-off faults, such as a message that is due to be dropped. */
const TRIES = 3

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

/**
 * Plans the inputs that reach a valid goal from the state of `sim`, which it consumes. Deterministic. Demos are planned by
 * `planDemo`, so that their scripts load only when one is played.
 */
export function planGoal(
  sim: Simulation,
  goal: Exclude<PlanGoal, DemoGoal>,
  { since = sim.pos.at, joining = [] }: EarlierChanges = {},
): PlanResult {
  const rehearsal = new Rehearsal(sim, since)
  if (since < rehearsal.now) {
    rehearsal.play([0, IDLE_MS])
    rehearsal.endStep(null)
  }
  switch (goal.kind) {
    case 'add-member':
      return planAddMember(rehearsal, goal, joining)
    case 'remove-member':
      return planRemoveMember(rehearsal, goal, joining)
    case 'ask-for-votes':
      return planAskForVotes(rehearsal, goal)
    case 'storage':
      return STORAGE_ACTIONS[goal.action](rehearsal, goal.member)
    case 'end-demo':
      return ok(rehearsal)
  }
}

/** Plans the inputs that end a demo at the instant of `sim`, which it consumes. The demo began in `original`. */
export function planCleanup(sim: Simulation, original: Simulation): readonly RecordedInput[] {
  const rehearsal = new Rehearsal(sim)
  restoreFaults(rehearsal, original)
  return rehearsal.inputs
}

/** Tries a demo's script on the cluster as it is, and then after more and more thorough repairs. */
export function planScript(from: Rehearsal, script: Script, inside: Name | null): PlanResult {
  const obstacle = script.obstacle?.(from)
  if (obstacle != null) return err(obstacle)
  let result = script.attempt(from.clone(), inside)
  let repaired = from
  for (const level of ['outages', 'faults', 'alarms'] as const) {
    if (result.ok) return result
    if (level === 'alarms' && result.error.why !== 'write-rejected') break
    repaired = from.clone()
    repair(repaired, level)
    result = script.attempt(repaired.clone(), inside)
    for (let i = 1; i < TRIES && level !== 'outages' && !result.ok; i++) {
      repaired.wait(repaired.electionMicros)
      repaired.play([0, IDLE_MS])
      repair(repaired, 'outages')
      result = script.attempt(repaired.clone(), inside)
    }
  }
  if (result.ok) return result
  const { voters } = repaired
  const lost = voters.filter(({ status }) => status === 'down').map(({ name }) => name)
  if (voters.length - lost.length < quorumSize(voters.length))
    return err({ why: 'majority-lost', members: lost })
  return err(script.obstacle?.(repaired) ?? result.error)
}
