import type { Lang } from '../../../base/lang.ts'
import type { StoreApi } from 'zustand/vanilla'

import type {
  AppState,
  ClientFormFields,
  UiViewState,
  AppSelection,
  StageView,
  ThemeSetting,
  PanelId,
} from '../store/app-state.ts'
import { selectInsideMember } from '../inside-member.ts'
import type { UiModesActor } from '../modes/modes.ts'

/** Session methods that change the view and the interaction mode. None of them changes the run. */
export interface ViewStateMethods {
  select(selection: AppSelection | null): void
  hover(selection: AppSelection | null): void
  /**
   * Switches to the inside of a member, or with null back to the cluster view or the Logs view. `focus` is a close-up, or null
   * for the overview. Without it, the close-up stays as it is. A switch clears the selection.
   */
  readonly lookInside: (member: UiViewState['inside'], focus?: UiViewState['focus']) => void
  /** Switches the stage to one of its four views. `inside` opens `member`, by default the one that its tab names. */
  switchView(view: StageView | 'inside', member?: UiViewState['inside']): void
  /** Changes view settings. In the playground, choosing a `panel` also opens Details. */
  setView(view: {
    inside?: UiViewState['inside']
    focus?: UiViewState['focus']
    stage?: UiViewState['stage']
    showsNotation?: boolean
    logsEnd?: UiViewState['logsEnd']
    stretch?: UiViewState['stretch']
    half?: UiViewState['half']
    line?: UiViewState['line']
    slash?: UiViewState['slash']
    panel?: PanelId
    serverLog?: UiViewState['serverLog']
    theme?: ThemeSetting
    lang?: Lang
    motion?: 'full' | 'reduced'
    present?: boolean
    isDetailsOpen?: boolean
    detail?: UiViewState['detail']
    simplifiesLessons?: boolean
    showsSideView?: boolean
    isSummaryOpen?: boolean
    selection?: AppSelection | null
    hover?: AppSelection | null
  }): void
  setFormOpen(isOpen: boolean): void
  updateForm(change: Partial<ClientFormFields>): void
}

export function createViewStateMethods(store: StoreApi<AppState>, modes: UiModesActor): ViewStateMethods {
  const change = (part: Partial<UiViewState>): void => {
    store.setState((state) => ({ view: { ...state.view, ...part } }))
  }
  const lookInside: ViewStateMethods['lookInside'] = (inside, wanted) => {
    const { view } = store.getState()
    const focus = inside === null ? null : wanted === undefined ? view.focus : wanted
    if (inside === view.inside && focus === view.focus) return
    const stage = view.stage === 'logs' ? 'logs' : 'cluster'
    change({
      inside,
      focus,
      stage,
      stretch: null,
      half: null,
      line: null,
      slash: null,
      selection: null,
      hover: null,
    })
  }
  return {
    select: (selection) => change({ selection }),
    hover: (hover) => change({ hover }),
    lookInside,
    switchView: (view, member) => {
      if (view === 'inside') return lookInside(member ?? selectInsideMember(store.getState()))
      lookInside(null)
      change({ stage: view, stretch: null, logsEnd: null })
    },
    setView: (view) => {
      if (view.panel === undefined) return change(view)
      const isPlayground = store.getState().route.page === 'playground'
      change({ showsSideView: false, ...(isPlayground && { isDetailsOpen: true }), ...view })
    },
    setFormOpen: (isOpen) => modes.send({ type: isOpen ? 'OPEN_FORM' : 'CLOSE_FORM' }),
    updateForm: (fields) => change({ clientForm: { ...store.getState().view.clientForm, ...fields } }),
  }
}
