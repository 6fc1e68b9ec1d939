import type { StoreApi } from 'zustand/vanilla'

import { isRevisionListed } from '../../../model/frames/revisions.ts'
import { getOpenedMember, selectInsideMember, selectStorage } from '../inside-member.ts'
import type { AppState } from '../store/app-state.ts'
import { isStoryMoving, isStoryNarrating, type StoryActor } from '../story/story-machine.ts'
import type { FramePlayer } from './frame-player.ts'
import type { WorkerRunManager } from './run-manager.ts'

/**
 * Keeps the worker informed of the member that the view has opened, so that frames include its storage. Returns a
 * function that stops this.
 * @param close Returns to the cluster view. Called if the code for the inside view fails to load.
 */
export function syncOpenedMember(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: WorkerRunManager,
  story: StoryActor,
  close: () => void,
): () => void {
  let isQueued = false
  const requestOpening = async (): Promise<void> => {
    // A queued request reads the view when its turn comes, so it covers this change too.
    if (isQueued) return
    isQueued = true
    const response = await run.change(() => {
      isQueued = false
      const state = store.getState()
      // A story's step may rest just before an input of the same instant, which must not happen yet.
      const at = isStoryNarrating(story.getSnapshot()) ? frames.pos() : frames.currentPos()
      return { kind: 'open-member', epoch: state.run.epoch, at, opened: getOpenedMember(state) }
    })
    if (response.ok || response.error.why !== 'not-loaded') return
    close()
    run.reportIfError(response)
  }
  const isMomentPending = (): boolean => isStoryMoving(story.getSnapshot())
  return followInsideMember(store, isMomentPending, () => void requestOpening())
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

/** Returns whether the line is outside the listed columns, and the worker has not been asked for its revision. */
function hasLineLeftColumns(state: AppState): boolean {
  const { line } = state.view
  if (line === null || line.cursor === line.revision) return false
  const history = selectStorage(state)?.revisions
  return history != null && !isRevisionListed(history, line.revision)
}
