import { useApp } from '../../../session/session-context.tsx'
import type { World } from '../../../../model/protocol/view/world.ts'
import type { Name } from '../../../../model/input/input.ts'
import type { Selection } from '../../../session/store/app-state.ts'

/** Whose disk the lens shows: the selected member's, else whose a story speaks of, else the leader's, else the first one's. */
export function shownMember(
  world: World,
  selection: Selection | null,
  spokenOf: Name | undefined,
): Name | null {
  const meant =
    selection?.kind === 'member' || selection?.kind === 'file' || selection?.kind === 'entry'
      ? selection.member
      : spokenOf
  const { members, cluster } = world
  return (
    (members.find(({ name }) => name === meant) ?? members.find(({ name }) => name === cluster.leader))
      ?.name ??
    members[0]?.name ??
    null
  )
}

/** Whether the address keeps the reader from acting. */
export function useLocked(): boolean {
  return useApp(({ view }) => view.embed?.lock === 'act' || view.embed?.lock === 'all')
}
