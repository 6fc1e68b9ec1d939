import type { World } from '../../../model/frames/world.ts'
import type { Name } from '../../../model/name.ts'
import type { Input } from '../../../model/input/input.ts'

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
