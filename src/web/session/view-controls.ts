import type { Lang } from '../../base/lang.ts'
import type { StoreApi } from 'zustand/vanilla'

import type { AppState, ClientFormFields, ViewState, AppSelection, ThemeSetting } from './store/app-state.ts'
import type { PanelId } from './store/panels.ts'
import type { ArmedTool } from './machines/mode-events.ts'
import type { ModesActor } from './machines/modes.ts'

/** Session methods that change the view and the interaction mode. None of them changes the run. */
export interface ViewControls {
  select(selection: AppSelection | null): void
  hover(selection: AppSelection | null): void
  setView(view: {
    panel?: PanelId
    serverLog?: ViewState['serverLog']
    theme?: ThemeSetting
    lang?: Lang
    motion?: 'full' | 'reduced'
    present?: boolean
    isTimelineOpen?: boolean
    tour?: ViewState['tour']
    detail?: ViewState['detail']
    simplifiesLessons?: boolean
    showsSideView?: boolean
    showsDbPages?: boolean
    handout?: boolean | string
    selection?: AppSelection | null
  }): void
  /** Arms a stage tool to wait for its target, or disarms with null. */
  armTool(tool: ArmedTool | null): void
  /** Opens or closes the stage toolbar on a phone. */
  setToolbarOpen(isOpen: boolean): void
  setFormOpen(isOpen: boolean): void
  updateForm(change: Partial<ClientFormFields>): void
  setBranchListOpen(isOpen: boolean): void
  /** Records whether private files are open. While they are, `link` throws. */
  setPrivateFilesOpen(open: boolean): void
}

export function createViewControls(store: StoreApi<AppState>, modes: ModesActor): ViewControls {
  const change = (part: Partial<ViewState>): void => {
    store.setState((state) => ({ view: { ...state.view, ...part } }))
  }
  return {
    select: (selection) => {
      change({ selection })
      modes.send({ type: 'CLOSE_TOOLS' })
    },
    hover: (hover) => change({ hover }),
    setView: (view) => change(view.panel === undefined ? view : { showsSideView: false, ...view }),
    armTool: (tool) => modes.send(tool === null ? { type: 'DISARM' } : { type: 'ARM', tool }),
    setToolbarOpen: (isOpen) => modes.send({ type: isOpen ? 'OPEN_TOOLS' : 'CLOSE_TOOLS' }),
    setFormOpen: (isOpen) => modes.send({ type: isOpen ? 'OPEN_FORM' : 'CLOSE_FORM' }),
    updateForm: (fields) => change({ clientForm: { ...store.getState().view.clientForm, ...fields } }),
    setBranchListOpen: (isOpen) => modes.send({ type: isOpen ? 'OPEN_BRANCHES' : 'CLOSE_BRANCHES' }),
    setPrivateFilesOpen: (hasPrivateFiles) => change({ hasPrivateFiles }),
  }
}
