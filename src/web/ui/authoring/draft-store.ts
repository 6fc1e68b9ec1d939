import { create, type StoreApi, type UseBoundStore } from 'zustand'

import { writeStored, readStored } from '../../session/store/browser-storage.ts'

/**
 * Creates a store whose listed fields, which must be plain data, survive a reload of this tab. Nothing is persisted in
 * embeds.
 */
export function createDraftStore<T extends object>(
  name: string,
  empty: T,
  persisted: readonly (keyof T & string)[],
): UseBoundStore<StoreApi<T>> {
  const key = `draft.${name}`
  const pickPersisted = (state: Partial<T>): object =>
    Object.fromEntries(persisted.flatMap((field) => (field in state ? [[field, state[field]]] : [])))
  const store = create<T>(() => {
    try {
      return { ...empty, ...pickPersisted(JSON.parse(readStored(key, 'tab') ?? '{}') as Partial<T>) }
    } catch {
      return empty
    }
  })
  store.subscribe((now, before) => {
    if (persisted.some((field) => now[field] !== before[field]))
      writeStored(key, JSON.stringify(pickPersisted(now)), 'tab')
  })
  return store
}
