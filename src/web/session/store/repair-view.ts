import { isRevisionListed } from '../../../model/frames/revisions.ts'
import { withMember } from '../../../model/view.ts'
import { selectInsideMember, selectStorage } from '../inside-member.ts'
import type { AppState } from './app-state.ts'

/**
 * Makes the view fit the displayed moment. The store applies this to every update.
 * @param isMomentPending True while the view belongs to a moment that is not displayed yet.
 */
export function repairView(state: AppState, isMomentPending: boolean): AppState {
  return repairLine(isMomentPending ? state : repairOpenedMember(state))
}

/** Opens the default member if the opened one does not exist, as after undoing its addition. */
function repairOpenedMember(state: AppState): AppState {
  const { view, moment } = state
  if (view.stage.member === null || moment === null) return state
  const member = selectInsideMember(state)
  if (member === view.stage.member) return state
  return { ...state, view: { ...view, stage: withMember(view.stage, member), line: null } }
}

/** Moves the revisions' cursor to the line once that has left the listed columns, so that the worker lists its revision. */
function repairLine(state: AppState): AppState {
  const { line } = state.view
  if (line === null || line.cursor === line.revision) return state
  const history = selectStorage(state)?.revisions
  if (history == null || isRevisionListed(history, line.revision)) return state
  return { ...state, view: { ...state.view, line: { ...line, cursor: line.revision } } }
}
