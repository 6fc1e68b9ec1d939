import { err } from '../../base/result.ts'
import type { Name } from '../../model/name.ts'
import type { PlanGoal } from '../../model/protocol/view/plan.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { planAddMember, planRemoveMember, finishJoins } from './membership.ts'
import { Rehearsal, type PlanResult } from './rehearsal.ts'

/**
 * Plans the inputs that reach a goal from the state of `sim`, which it consumes. Deterministic. `joining` names members
 * that an interrupted plan was about to start; the new plan starts them first.
 */
export function planGoal(sim: Simulation, goal: PlanGoal, joining: readonly Name[] = []): PlanResult {
  const rehearsal = new Rehearsal(sim)
  finishJoins(rehearsal, joining)
  switch (goal.kind) {
    case 'add-member':
      return planAddMember(rehearsal, goal)
    case 'remove-member':
      return planRemoveMember(rehearsal, goal.member)
    case 'show':
      return err({ why: 'not-found' })
  }
}

/** Plans only the start of the `joining` members, once etcd has added them. Consumes `sim`. */
export function planJoins(sim: Simulation, joining: readonly Name[]): readonly RecordedInput[] {
  const rehearsal = new Rehearsal(sim)
  finishJoins(rehearsal, joining)
  return rehearsal.inputs
}
