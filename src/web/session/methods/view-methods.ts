import type { StoreApi } from 'zustand/vanilla'

import type { AppState, ClientFormFields, UiViewState, AppSelection } from '../store/app-state.ts'
import { selectInsideMember } from '../inside-member.ts'
import type { SessionParts } from '../session-parts.ts'
import { isViewSwitch, type CommandHandlers, applyViewSwitch, type Command } from '../commands/command.ts'
import { hasTrait, isSameView } from '../../../model/view.ts'
import { readCapabilities } from '../capabilities.ts'
import { changeView } from '../store/change-view.ts'

/** Session methods that change the view and the interaction mode. None of them changes the run. */
export interface ViewStateMethods {
  select(selection: AppSelection | null): void
  hover(selection: AppSelection | null): void
  /** Changes view settings. In the playground, choosing a `panel` also opens Details. */
  setView(view: Partial<Omit<UiViewState, 'embed'>>): void
  /** Sets the name on the open attempt. A command would update its field too late to keep the caret in place. */
  setStudentName(name: string): void
  setFormOpen(isOpen: boolean): void
  updateForm(change: Partial<ClientFormFields>): void
}

export function createViewStateMethods({ store, modes, story, commands }: SessionParts): ViewStateMethods {
  const change = (part: Partial<UiViewState>): void => changeView(store, part)
  return {
    select: (selection) => {
      change({ selection })
      // An earlier switch of view or selection would overwrite it when its turn comes.
      const { waiting } = commands.actor.getSnapshot().context
      if (waiting.some(({ command }) => isViewSwitch(command) || command.type === 'setView'))
        void commands.dispatch({ type: 'setView', view: { selection } })
    },
    hover: (hover) => change({ hover }),
    setView: (view) => setView(store, view),
    setStudentName: (student) => story.send({ type: 'SIGN', student }),
    setFormOpen: (isOpen) => {
      const canSend = readCapabilities({ store, story }).canAct
      modes.send({ type: isOpen && canSend ? 'OPEN_FORM' : 'CLOSE_FORM' })
    },
    updateForm: (fields) => change({ clientForm: { ...store.getState().view.clientForm, ...fields } }),
  }
}

/** Creates the handlers of the commands that switch views. They take their turn because steps and actions depend on the view. */
export function createViewHandlers(store: StoreApi<AppState>) {
  const switchView = (command: Command<'lookInside' | 'switchView'>): void => {
    const state = store.getState()
    const from = state.view.stage
    const stage = applyViewSwitch(from, command, selectInsideMember(state))
    if (isSameView(from, stage)) return
    const isAboutMember = (from.member ?? stage.member) !== null
    changeView(store, {
      stage,
      stretch: null,
      ...(isAboutMember && { line: null, slash: null, selection: null, hover: null }),
    })
  }
  return {
    lookInside: (fields) => switchView({ type: 'lookInside', ...fields }),
    switchView: (fields) => {
      switchView({ type: 'switchView', ...fields })
      if (!hasTrait(fields.view, 'hasMember')) changeView(store, { stretch: null, logsEnd: null })
    },
    setView: ({ view }) => setView(store, view),
  } satisfies Partial<CommandHandlers>
}

/** Implements `ViewStateMethods.setView`. */
export function setView(store: StoreApi<AppState>, view: Partial<UiViewState>): void {
  if (view.panel === undefined) return changeView(store, view)
  const {
    route,
    view: { present },
  } = store.getState()
  const isPlayground = route.page === 'playground' || present
  changeView(store, { showsSideView: false, ...(isPlayground && { isDetailsOpen: true }), ...view })
}
