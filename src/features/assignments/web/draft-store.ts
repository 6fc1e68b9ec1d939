import { create, type StoreApi, type UseBoundStore } from 'zustand'
import { createJSONStorage, persist, type StateStorage } from 'zustand/middleware'

import { writeBrowserStorage, readBrowserStorage } from '../../../web/session/store/browser-storage.ts'

const TAB_STORAGE: StateStorage = {
  getItem: (key) => readBrowserStorage(key, 'tab'),
  setItem: (key, value) => writeBrowserStorage(key, value, 'tab'),
  removeItem: (key) => writeBrowserStorage(key, 'null', 'tab'),
}

/**
 * Creates a store whose listed fields, which must be plain data, survive a reload of this tab. Nothing is persisted in
 * embeds.
 */
export function createDraftStore<T extends object>(
  name: string,
  empty: T,
  persisted: readonly (keyof T & string)[],
): UseBoundStore<StoreApi<T>> {
  return create<T>()(
    persist(() => empty, {
      name: `draft.${name}`,
      storage: createJSONStorage(() => TAB_STORAGE),
      partialize: (state) => Object.fromEntries(persisted.map((field) => [field, state[field]])),
    }),
  )
}
