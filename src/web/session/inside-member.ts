import type { StoreApi } from 'zustand/vanilla'

import type { Name } from '../../model/name.ts'
import { REVISION_LIMITS, type RevisionsCursor } from '../../model/protocol/view/revisions.ts'
import type { OpenedMember } from '../../model/protocol/view/storage.ts'
import { seatMembers } from '../renderer/seating.ts'
import type { AppState } from './store/app-state.ts'

/** A value of `view.inside` that names no member, so that the default one is opened once there is a run. */
export const DEFAULT_MEMBER = ''

/** Returns the member that the inside view shows or would show: the opened one, the selected one, the leader or the first. */
export function selectInsideMember({ view: { inside, selection }, moment }: AppState): Name | null {
  if (moment === null) return null
  const { members } = seatMembers(moment.world)
  const selected = selection !== null && 'member' in selection ? selection.member : null
  const wanted = [inside, selected, moment.world.cluster.leader, ...members]
  return wanted.find((name) => moment.world.members.some((member) => member.name === name)) ?? null
}

/**
 * Returns the member that the stage draws from the inside, or null. Until the opened member's storage has arrived from the
 * worker, the stage keeps its previous picture, so that the member never appears as an empty box.
 */
export function selectDrawnMember({ view, run }: Pick<AppState, 'view' | 'run'>): Name | null {
  return view.inside === null ? null : run.reportedMember
}

/** Returns the opened member and its close-up, or null if the stage shows the whole cluster. */
export function getOpenedMember(state: AppState): OpenedMember | null {
  const { inside, focus } = state.view
  if (inside === null) return null
  return { member: inside, focus, ...(focus === 'revisions' && { cursor: getRevisionsCursor(state) }) }
}

/** Returns the selected key, and the revision of the line that the user is moving if the worker would not list it anyway. */
function getRevisionsCursor({ view: { inside, selection, line }, moment }: AppState): RevisionsCursor {
  const current = moment?.world.members.find(({ name }) => name === inside)?.revision ?? 0
  const isListed = line === null || line.revision > current - REVISION_LIMITS.columns / 2
  return {
    key: selection?.kind === 'key' ? selection.key : undefined,
    revision: isListed ? undefined : line.revision,
  }
}

/**
 * Calls `onChange` whenever another member, or none, is opened, and when the close-up or its cursor changes. If the opened member does not exist, as after undoing
 * its addition, opens the default one. Returns a function that stops both.
 * @param isMomentPending Returns true while the member was opened for a moment that is not displayed yet.
 */
export function followInsideMember(
  store: StoreApi<AppState>,
  isMomentPending: () => boolean,
  onChange: () => void,
): () => void {
  return store.subscribe((state, before) => {
    const { view, moment } = state
    const member =
      view.inside === null || moment === null || isMomentPending() ? view.inside : selectInsideMember(state)
    if (member !== view.inside) store.setState({ view: { ...view, inside: member, half: null, line: null } })
    else if (
      view !== before.view &&
      JSON.stringify(getOpenedMember(state)) !== JSON.stringify(getOpenedMember(before))
    )
      onChange()
  })
}
