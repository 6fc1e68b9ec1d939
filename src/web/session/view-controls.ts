import type { Lang } from '../../base/lang.ts'
import type { StoreApi } from 'zustand/vanilla'

import type { AppState, ClientFormFields, ViewState, Selection, ThemeChoice } from './store/app-state.ts'
import type { LensId } from './store/lenses.ts'
import type { ArmedTool } from './machines/mode-events.ts'
import type { ModesActor } from './machines/modes.ts'

/** What the reader looks at, and what the hand is busy with. Nothing here changes the run. */
export interface ViewControls {
  select(selection: Selection | null): void
  hover(selection: Selection | null): void
  show(view: {
    lens?: LensId
    serverLog?: ViewState['serverLog']
    theme?: ThemeChoice
    lang?: Lang
    motion?: 'full' | 'reduced'
    present?: boolean
    tape?: boolean
    opening?: ViewState['opening']
    shown?: ViewState['shown']
    plainLessons?: boolean
    subject?: boolean
    pages?: boolean
    handout?: boolean | string
    selection?: Selection | null
  }): void
  /** A tool of the stage waits for its target; null puts it down. */
  arm(tool: ArmedTool | null): void
  /** A phone shows the stage's tools, or puts them away. */
  offerTools(offered: boolean): void
  /** The reader fills in a form, or is done with it. */
  write(writing: boolean): void
  /** Changes what stands in the client's form. */
  form(change: Partial<ClientFormFields>): void
  /** The list of old branches is open, or was closed. */
  chooseBranch(choosing: boolean): void
  /** While private files are open `link` refuses. */
  holdPrivate(open: boolean): void
}

export function viewControls(store: StoreApi<AppState>, modes: ModesActor): ViewControls {
  const change = (part: Partial<ViewState>): void => {
    store.setState((state) => ({ view: { ...state.view, ...part } }))
  }
  return {
    select: (selection) => {
      change({ selection })
      modes.send({ type: 'FOLD' })
    },
    hover: (hover) => change({ hover }),
    show: (view) => change(view.lens === undefined ? view : { subject: false, ...view }),
    arm: (tool) => modes.send(tool === null ? { type: 'DISARM' } : { type: 'ARM', tool }),
    offerTools: (offered) => modes.send({ type: offered ? 'OFFER' : 'FOLD' }),
    write: (writing) => modes.send({ type: writing ? 'WRITE' : 'WRITTEN' }),
    form: (fields) => change({ clientForm: { ...store.getState().view.clientForm, ...fields } }),
    chooseBranch: (choosing) => modes.send({ type: choosing ? 'CHOOSE' : 'CHOSEN' }),
    holdPrivate: (privateOpen) => change({ privateOpen }),
  }
}
