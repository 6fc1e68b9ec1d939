import type { StoreApi } from 'zustand/vanilla'

import type { Name } from '../../model/name.ts'
import { comparePos } from '../../model/position.ts'
import { getKeyCursor, isRevisionListed, type RevisionsCursor } from '../../model/frames/revisions.ts'
import type { OpenedMember, StorageView } from '../../model/frames/storage.ts'
import { seatMembers } from '../../renderer/layout/seating.ts'
import type { AppState } from './store/app-state.ts'
import type { InsideRenderer } from '../../renderer/shared/draw-context.ts'

/** A value of `view.inside` that names no member, so that the default one is opened once there is a run. */
export const DEFAULT_MEMBER = ''

let insideView: InsideRenderer | null = null

/** Returns the code that draws an opened member. It is null until `loadInsideView` has succeeded. */
export function getInsideView(): InsideRenderer | null {
  return insideView
}

/** Loads the code that draws an opened member, and resolves to whether that worked. */
export async function loadInsideView(): Promise<boolean> {
  insideView ??= await import('../../renderer/inside-view.ts').then(
    ({ INSIDE_VIEW }) => INSIDE_VIEW,
    () => null,
  )
  return insideView !== null
}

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

/** Returns the opened member's storage at the displayed moment, or null if it has not arrived yet. */
export function selectStorage({ run, moment, view }: AppState): StorageView | null {
  const storage = moment && run.storage.findLast(({ pos }) => comparePos(pos, moment.pos) <= 0)?.view
  return storage?.member === view.inside ? storage : null
}

/** Returns the opened member and its close-up, or null if the stage shows the whole cluster. */
export function getOpenedMember(state: AppState): OpenedMember | null {
  const { inside, focus } = state.view
  if (inside === null) return null
  return { member: inside, focus, ...(focus === 'revisions' && { cursor: getRevisionsCursor(state) }) }
}

/** Returns the selected key or else the story's, and the revision that the user has moved a line to. */
function getRevisionsCursor({ view: { selection, storyKey, line } }: AppState): RevisionsCursor {
  return {
    ...getKeyCursor(storyKey),
    ...(selection?.kind === 'key' && { key: selection.key }),
    revision: line?.cursor,
  }
}

/** Returns whether the line is outside the listed columns, and the worker has not been asked for its revision. */
function hasLineLeftColumns(state: AppState): boolean {
  const { line } = state.view
  if (line === null || line.cursor === line.revision) return false
  const history = selectStorage(state)?.revisions
  return history != null && !isRevisionListed(history, line.revision)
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
    else {
      if (
        view !== before.view &&
        JSON.stringify(getOpenedMember(state)) !== JSON.stringify(getOpenedMember(before))
      )
        onChange()
      if (view.line !== null && hasLineLeftColumns(state))
        store.setState({ view: { ...view, line: { ...view.line, cursor: view.line.revision } } })
    }
  })
}
