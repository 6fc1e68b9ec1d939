import type { Lang } from '../../../base/lang.ts'
import type { StoreApi } from 'zustand/vanilla'

import type {
  AppState,
  ClientFormFields,
  UiViewState,
  AppSelection,
  ThemeSetting,
  PanelId,
} from '../store/app-state.ts'
import { selectInsideMember } from '../inside-member.ts'
import type { SessionParts } from '../session-parts.ts'
import { isViewSwitch, type CommandHandlers } from '../commands/command.ts'
import { findLock } from '../commands/locks.ts'
import { isCloseUp } from '../../../model/frames/storage.ts'

/** Session methods that change the view and the interaction mode. None of them changes the run. */
export interface ViewStateMethods {
  select(selection: AppSelection | null): void
  hover(selection: AppSelection | null): void
  /** Changes view settings. In the playground, choosing a `panel` also opens Details. */
  setView(view: {
    inside?: UiViewState['inside']
    focus?: UiViewState['focus']
    stage?: UiViewState['stage']
    showsNotation?: boolean
    logsEnd?: UiViewState['logsEnd']
    stretch?: UiViewState['stretch']
    line?: UiViewState['line']
    slash?: UiViewState['slash']
    panel?: PanelId
    serverLog?: UiViewState['serverLog']
    theme?: ThemeSetting
    lang?: Lang
    motion?: 'full' | 'reduced'
    present?: boolean
    isDetailsOpen?: boolean
    simplifiesLessons?: boolean
    showsSideView?: boolean
    isSummaryOpen?: boolean
    selection?: AppSelection | null
    hover?: AppSelection | null
  }): void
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
    setFormOpen: (isOpen) => {
      const canSend = findLock('sendForm', 'reader', store.getState(), story.getSnapshot()) === null
      modes.send({ type: isOpen && canSend ? 'OPEN_FORM' : 'CLOSE_FORM' })
    },
    updateForm: (fields) => change({ clientForm: { ...store.getState().view.clientForm, ...fields } }),
  }
}

/** Creates the handlers of the commands that switch views. They take their turn because steps and actions depend on the view. */
export function createViewHandlers(store: StoreApi<AppState>) {
  const lookInside = (inside: UiViewState['inside'], wanted?: UiViewState['focus']): void => {
    const { view } = store.getState()
    const focus = inside === null ? 'inside' : (wanted ?? view.focus)
    if (inside === view.inside && focus === view.focus) return
    const stage = view.stage === 'logs' ? 'logs' : 'cluster'
    changeView(store, {
      inside,
      focus,
      stage,
      stretch: null,
      line: null,
      slash: null,
      selection: null,
      hover: null,
    })
  }
  return {
    lookInside: ({ member, focus }) => lookInside(member, focus),
    switchView: ({ view, member }) => {
      if (isCloseUp(view)) return lookInside(member ?? selectInsideMember(store.getState()), view)
      lookInside(null)
      changeView(store, { stage: view, stretch: null, logsEnd: null })
    },
    setView: ({ view }) => setView(store, view),
  } satisfies Partial<CommandHandlers>
}

/** Implements `ViewStateMethods.setView`. */
export function setView(store: StoreApi<AppState>, view: Partial<UiViewState>): void {
  if (view.panel === undefined) return changeView(store, view)
  const isPlayground = store.getState().route.page === 'playground'
  changeView(store, { showsSideView: false, ...(isPlayground && { isDetailsOpen: true }), ...view })
}

export function changeView(store: StoreApi<AppState>, part: Partial<UiViewState>): void {
  store.setState(({ view }) => ({ view: { ...view, ...part } }))
}
