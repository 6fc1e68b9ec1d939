import type { Input } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import type { ActionTask } from '../../model/protocol/messages.ts'
import type { PlanGoal } from '../../model/steps/plan.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { listOpenRequests, requestOf } from './backlog.ts'

/** Returns whether the effect of an input already holds, or one of the `unfinished` tasks will bring it about. */
export function isRedundantInput(
  sim: Simulation,
  input: Input,
  unfinished: readonly ActionTask[] = [],
): boolean {
  const member = 'member' in input ? sim.findMember(input.member) : undefined
  switch (input.kind) {
    case 'crash':
    case 'stop':
      return member?.status === 'down'
    case 'pause':
      return member?.status === 'paused'
    case 'restart':
    case 'resume':
    case 'start': {
      const hasOptions =
        input.kind === 'restart' && (input.flags ?? input.quotaBytes ?? input.forceNewCluster) !== undefined
      const isStarting = unfinished.some(
        (task) => 'input' in task && task.input.kind === 'start' && task.input.member === input.member,
      )
      return !hasOptions && (isStarting || member?.status === 'running')
    }
    case 'partition':
      return sim.links.groups !== null && formatGroups(sim.links.groups) === formatGroups(input.groups)
    case 'traffic':
      return sim.isTrafficOn === input.on
    case 'loss':
      return sim.links.lossPermille === input.permille
    case 'disk-full':
      return member?.disk.full === input.full
    case 'slow-disk':
      return member?.fsyncMicros === input.micros
    default:
      return ['not-partitioned', 'cut-already', 'not-cut', 'leads-already'].includes(
        sim.validate(input)?.why ?? '',
      )
  }
}

/** Returns whether a goal removes a member that is already removed, or being removed. */
export function isRedundantGoal(
  sim: Simulation,
  goal: PlanGoal,
  unfinished: readonly ActionTask[] = [],
): boolean {
  if (goal.kind !== 'remove-member') return false
  const member = sim.findMember(goal.member)
  return (
    member?.membershipStatus === 'removed' ||
    [...listOpenRequests(sim), ...unfinished.map(requestOf)].some(
      (request) => request?.verb === 'member-remove' && request.id === member?.id,
    )
  )
}

function formatGroups(groups: readonly (readonly Name[])[]): string {
  return groups
    .map((group) => group.toSorted().join())
    .toSorted()
    .join('|')
}
