import type { World } from '../../../../model/frames/world.ts'
import type { Name } from '../../../../model/name.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'

/**
 * Picks the member that a panel displays: the selected one, else the one a story highlights, else the leader, else the
 * first.
 */
export function pickDisplayedMember(
  world: World,
  selection: AppSelection | null,
  highlighted: Name | undefined,
): Name | null {
  const preferred =
    selection?.kind === 'member' || selection?.kind === 'file' || selection?.kind === 'entry'
      ? selection.member
      : highlighted
  const { members, cluster } = world
  return (
    (members.find(({ name }) => name === preferred) ?? members.find(({ name }) => name === cluster.leader))
      ?.name ??
    members[0]?.name ??
    null
  )
}
