/** Builds the inputs with which the user breaks and repairs the cluster. */
import { isRemovedMember, type World, type MemberView } from '../../model/frames/world.ts'
import type { Name } from '../../model/name.ts'
import type { Input } from '../../model/input/input.ts'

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
export function createPowerInput({ name, status, unstarted }: MemberView) {
  return {
    kind: status !== 'down' ? 'crash' : unstarted ? 'start' : 'restart',
    member: name,
  } as const satisfies Input
}

/** Returns the member that a one-press fault is about: the chosen one, or else the leader or any that runs. */
export function findFaultTarget({ members, cluster }: World, chosen: Name | null): MemberView | undefined {
  const name = chosen ?? cluster.leader
  return members.find((one) => one.name === name) ?? members.find(({ status }) => status === 'running')
}

export function canPartition({ members }: World): boolean {
  return members.filter((member) => !isRemovedMember(member)).length > 1
}

export function isNetworkFaulty({ links }: World): boolean {
  return links.groups !== null || links.cuts.length > 0
}
