/** Builds the inputs with which the user breaks and repairs the cluster. */
import type { Session } from '../../session/session.ts'
import { isRemovedMember, type World, type MemberView } from '../../../model/frames/world.ts'
import type { Name } from '../../../model/name.ts'
import type { Input } from '../../../model/input/input.ts'
import { playAction } from './session-actions.ts'
import type { AppState } from '../../session/store/app-state.ts'

/** Duration of an fsync on a disk made slow from the stage, in simulated microseconds. */
export const SLOW_FSYNC_MICROS = 100_000

/** Returns the inputs that cut a link in both directions. */
export function createLinkCutFaults(a: Name, b: Name): readonly Input[] {
  return [
    { kind: 'cut', from: a, to: b },
    { kind: 'cut', from: b, to: a },
  ]
}

/** Returns the input that partitions the members in `side` from all the others. */
export function createPartitionFault(world: World, side: readonly Name[]): Input {
  const rest = world.members.map((member) => member.name).filter((name) => !side.includes(name))
  return { kind: 'partition', groups: [rest, side].filter((group) => group.length > 0) }
}

export function createSlowDiskFault(member: Name, micros: number = SLOW_FSYNC_MICROS): Input {
  return { kind: 'slow-disk', member, micros }
}

/** Returns the input of a member's power button: a crash, a restart, or the first start of a new member. */
export function createPowerInput({ name, status, unstarted }: MemberView): Input {
  return { kind: status !== 'down' ? 'crash' : unstarted ? 'start' : 'restart', member: name }
}

/** Returns the member that a one-press fault is about: the selected one, or else the leader or any that runs. */
export function selectFaultTarget({ view: { selection }, moment }: AppState): MemberView | undefined {
  const { members = [], cluster } = moment?.world ?? {}
  const name = selection?.kind === 'member' ? selection.member : cluster?.leader
  return members.find((one) => one.name === name) ?? members.find(({ status }) => status === 'running')
}

/** Heals the network if it is partitioned or has cut links. Otherwise, cuts off the `selectFaultTarget`. */
export function togglePartition(session: Session): void {
  const state = session.store.getState()
  const [world, target] = [state.moment?.world, selectFaultTarget(state)]
  if (world === undefined) return
  const isolate = target && canPartition(world) ? createPartitionFault(world, [target.name]) : undefined
  const input = isNetworkFaulty(world) ? ({ kind: 'heal' } as const) : isolate
  session.select(null)
  if (input !== undefined) playAction(session, () => session.act(input))
}

export function canPartition({ members }: World): boolean {
  return members.filter((member) => !isRemovedMember(member)).length > 1
}

export function isNetworkFaulty({ links }: World): boolean {
  return links.groups !== null || links.cuts.length > 0
}
