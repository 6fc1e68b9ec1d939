import type { ArmedStageTool } from '../../../session/modes/mode-events.ts'
import type { Session } from '../../../session/session.ts'
import type { World } from '../../../../model/frames/world.ts'
import type { Name } from '../../../../model/name.ts'
import type { Input } from '../../../../model/input/input.ts'
import { playAction, sendSimInputs } from '../../shared/session-actions.ts'

/** Handles a click on a member: applies the active tool to it, or selects it if there is none. */
export function handleMemberClick(
  session: Session,
  world: World,
  armed: ArmedStageTool | null,
  name: Name,
): void {
  if (armed === null) {
    session.select({ kind: 'member', member: name })
    return
  }
  switch (armed.kind) {
    case 'crash':
    case 'pause': {
      const fault = { kind: armed.kind, member: name }
      return finishTool(session, () => session.act(fault))
    }
    case 'remove':
      return finishTool(session, () => session.removeMember(name))
    case 'slow-disk':
      return finishTool(session, () => session.act(createSlowDiskFault(name)))
    case 'cut': {
      if (armed.from === null || armed.from === name) {
        session.armTool({ kind: 'cut', from: armed.from === name ? null : name })
        return
      }
      const faults = createLinkCutFaults(armed.from, name)
      return finishTool(session, () => sendSimInputs(session, faults))
    }
    case 'partition': {
      const side = armed.side.includes(name)
        ? armed.side.filter((one) => one !== name)
        : [...armed.side, name]
      if (side.length < world.members.length) session.armTool({ kind: 'partition', side })
    }
  }
}

/** Applies the partition picked with the partition tool. Returns false and does nothing if no member is picked. */
export function applyPickedPartition(session: Session, world: World, armed: ArmedStageTool | null): boolean {
  if (armed?.kind !== 'partition' || armed.side.length === 0) return false
  finishTool(session, () => session.act(createPartitionFault(world, armed.side)))
  return true
}

/** Plays the tool's action, deactivates the tool, and closes any menu that could cover the effect. */
function finishTool(session: Session, start: () => Promise<void>): void {
  playAction(session, () => {
    const action = start()
    session.armTool(null)
    session.select(null)
    return action
  })
}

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
