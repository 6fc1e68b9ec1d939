import type { StoreApi } from 'zustand/vanilla'

import type { AppState, UiViewState } from './app-state.ts'

/** Changes some of the view's settings at once, and nothing else. `setView` also opens the panel that it is given. */
export function changeView(store: StoreApi<AppState>, part: Partial<UiViewState>): void {
  store.setState(({ view }) => ({ view: { ...view, ...part } }))
}
