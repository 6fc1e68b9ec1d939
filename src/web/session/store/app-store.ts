import { createStore, type StoreApi } from 'zustand/vanilla'

import type { AppState } from './app-state.ts'

export interface AppStore extends StoreApi<AppState> {
  /** Returns true while the subscribers are being called. They only read, and queue a command for anything else. */
  isNotifying(): boolean
}

/**
 * Creates the store.
 * @param complete Adds the consequences of a change to the same update, so that no subscriber sees a state without them.
 */
export function createAppStore(initial: AppState, complete: (state: AppState) => AppState): AppStore {
  const store = createStore(() => initial)
  const replace = store.setState
  let depth = 0
  const setState = (change: Partial<AppState> | ((state: AppState) => Partial<AppState>)): void => {
    const before = store.getState()
    const part = typeof change === 'function' ? change(before) : change
    if (part === before) return
    if (depth > 0) console.error(new Error('A subscriber of the store must not change it.'))
    const next = complete({ ...before, ...part })
    depth++
    try {
      replace(next, true)
    } finally {
      depth--
    }
  }
  return Object.assign(store, { setState, isNotifying: () => depth > 0 })
}
