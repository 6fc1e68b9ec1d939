import type { Name } from '../../model/name.ts'
import { comparePos } from '../../model/position.ts'
import { getKeyCursor, type RevisionsCursor } from '../../model/frames/revisions.ts'
import type { OpenedMember, StorageView } from '../../model/frames/storage.ts'
import { seatMembers } from '../../renderer/shared/seating.ts'
import type { AppState } from './store/app-state.ts'
import type { InsideRenderer } from '../../renderer/shared/draw-context.ts'
import { withMember, type View } from '../../model/view.ts'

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
export function selectInsideMember({ view: { stage, selection }, moment }: AppState): Name | null {
  if (moment === null) return null
  const { members } = seatMembers(moment.world)
  const selected = selection !== null && 'member' in selection ? selection.member : null
  const wanted = [stage.member, selected, moment.world.cluster.leader, ...members]
  return wanted.find((name) => moment.world.members.some((member) => member.name === name)) ?? null
}

/**
 * Returns the view that the stage draws. Until the opened member's storage has arrived from the worker, the stage keeps its
 * previous member or picture, so that a member never appears as an empty box.
 */
export function selectDrawnView({ view: { stage }, run }: Pick<AppState, 'view' | 'run'>): View {
  return stage.member === null ? stage : withMember(stage, run.reportedMember)
}

/** Returns the opened member's storage at the displayed moment, or null if it has not arrived yet. */
export function selectStorage({ run, moment, view }: AppState): StorageView | null {
  const storage = moment && run.storage.findLast(({ pos }) => comparePos(pos, moment.pos) <= 0)?.view
  return storage?.member === view.stage.member ? storage : null
}

/** Returns the opened member and its close-up, or null if the stage shows the whole cluster. */
export function getOpenedMember(state: AppState): OpenedMember | null {
  const { kind, member } = state.view.stage
  if (member === null) return null
  return {
    kind,
    member,
    ...((kind === 'revisions' || kind === 'inside') && { cursor: getRevisionsCursor(state) }),
  }
}

/** Returns the selected key or else the story's, and the revision that the user has moved a line to. */
function getRevisionsCursor({ view: { selection, storyKey, line } }: AppState): RevisionsCursor {
  return {
    ...getKeyCursor(storyKey),
    ...(selection?.kind === 'key' && { key: selection.key }),
    revision: line?.cursor,
  }
}
