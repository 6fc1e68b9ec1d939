import { quorumSize } from '../../base/quorum.ts'
import { err, ok } from '../../base/result.ts'
import type { Input } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import type { DemoGoal, PlanGoal } from '../../model/steps/plan.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { restoreFaults } from './faults.ts'
import { finishMemberChanges, planAddMember, planRemoveMember } from './membership.ts'
import { IDLE_MS, Rehearsal, type PlanResult, type Script } from './rehearsal.ts'
import { repair } from './repair.ts'
import { STORAGE_ACTIONS } from './storage-actions.ts'
import { planAskForVotes } from './ask-for-votes.ts'

/** Times to try a script after a repair. A retry gets past one-off faults, such as a message that is due to be dropped. */
const TRIES = 3

/**
 * Plans the inputs that reach a goal from the state of `sim`, which it consumes. Deterministic. `followUps` are the
 * inputs that an interrupted membership change still owes; the new plan begins with them. Demos are planned by
 * `planDemo`, so that their scripts load only when one is played.
 */
export function planGoal(
  sim: Simulation,
  goal: Exclude<PlanGoal, DemoGoal>,
  followUps: readonly Input[] = [],
): PlanResult {
  const rehearsal = finishMemberChanges(new Rehearsal(sim), followUps)
  switch (goal.kind) {
    case 'add-member':
      return planAddMember(rehearsal, goal)
    case 'remove-member':
      return planRemoveMember(rehearsal, goal)
    case 'ask-for-votes':
      return planAskForVotes(rehearsal, goal)
    case 'storage':
      return planScript(rehearsal, STORAGE_ACTIONS[goal.action], goal.member)
    case 'end-demo':
      return ok(rehearsal)
  }
}

/** Plans only the `followUps` of an interrupted membership change. Consumes `sim`. */
export function planFollowUps(sim: Simulation, followUps: readonly Input[]): readonly RecordedInput[] {
  const rehearsal = new Rehearsal(sim)
  // An input at the same instant would take the caption of the action that interrupted the plan.
  if (followUps.some(({ kind }) => kind !== 'start')) rehearsal.wait(rehearsal.heartbeatMicros / 2)
  return finishMemberChanges(rehearsal, followUps).inputs
}

/** Plans the inputs that end a demo at the instant of `sim`, which it consumes. The demo began in `original`. */
export function planCleanup(sim: Simulation, original: Simulation): readonly RecordedInput[] {
  const rehearsal = new Rehearsal(sim)
  restoreFaults(rehearsal, original)
  return rehearsal.inputs
}

/** Tries a script on the cluster as it is, and then after more and more thorough repairs. */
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
