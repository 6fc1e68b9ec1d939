import type { StoreApi } from 'zustand/vanilla'

import { isRevisionListed } from '../../../model/frames/revisions.ts'
import { getOpenedMember, selectInsideMember, selectStorage } from '../inside-member.ts'
import type { AppState } from '../store/app-state.ts'
import type { SessionParts } from '../session-parts.ts'
import { isStoryMoving, isStoryNarrating } from '../story/story-state.ts'
import { withMember } from '../../../model/view.ts'

/**
 * Keeps the worker informed of the member that the view has opened, so that frames include its storage. Returns a
 * function that stops this.
 */
export function syncOpenedMember({ store, frames, run, story, commands }: SessionParts): () => void {
  // A story's step may rest just before an input of the same instant, which must not happen yet.
  const open = (): Promise<void> =>
    run.syncOpenedMember(isStoryNarrating(story.getSnapshot()) ? frames.pos() : frames.currentPos())
  const isMomentPending = (): boolean => isStoryMoving(story.getSnapshot())
  return followInsideMember(store, isMomentPending, () => commands.followUp(open))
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
    const opened = view.stage.member
    const member =
      opened === null || moment === null || isMomentPending() ? opened : selectInsideMember(state)
    if (member !== opened)
      store.setState({ view: { ...view, stage: withMember(view.stage, member), line: null } })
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

/** Returns whether the line is outside the listed columns, and the worker has not been asked for its revision. */
function hasLineLeftColumns(state: AppState): boolean {
  const { line } = state.view
  if (line === null || line.cursor === line.revision) return false
  const history = selectStorage(state)?.revisions
  return history != null && !isRevisionListed(history, line.revision)
}
