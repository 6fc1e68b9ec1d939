import type { ArmedStageTool } from '../../session/machines/mode-events.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import type { Input, Name } from '../../../model/input/input.ts'
import { createLinkCutFaults, createSlowDiskFault, createPartitionFault } from './stage-inputs.ts'

/** Sends inputs to the session one after another. */
export async function sendSimInputs(session: Session, inputs: readonly Input[]): Promise<void> {
  for (const input of inputs) await session.act(input)
}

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
    case 'restart':
    case 'pause':
      session.armTool(null)
      session.select({ kind: 'member', member: name })
      void session.act({ kind: armed.kind, member: name })
      return
    case 'slow-disk':
      session.armTool(null)
      void session.act(createSlowDiskFault(name))
      return
    case 'cut':
      if (armed.from === null || armed.from === name) {
        session.armTool({ kind: 'cut', from: armed.from === name ? null : name })
        return
      }
      session.armTool(null)
      session.select({ kind: 'link', a: armed.from, b: name })
      void sendSimInputs(session, createLinkCutFaults(armed.from, name))
      return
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
  session.armTool(null)
  session.select(null)
  void session.act(createPartitionFault(world, armed.side))
  return true
}

/** Returns a function that activates a tool, or deactivates it if it is already active. */
export function useToggleStageTool(armed: ArmedStageTool | null): (tool: ArmedStageTool) => void {
  const session = useSession()
  return (tool) => session.armTool(armed?.kind === tool.kind ? null : tool)
}
