import { create, type StoreApi, type UseBoundStore } from 'zustand'

import { remember, remembered } from '../../session/store/stored.ts'

/** A store whose fields `kept` outlive a reload of this tab. They are plain data. In somebody's page nothing is kept. */
export function keptDraft<T extends object>(
  name: string,
  empty: T,
  kept: readonly (keyof T & string)[],
): UseBoundStore<StoreApi<T>> {
  const key = `draft.${name}`
  const only = (state: Partial<T>): object =>
    Object.fromEntries(kept.flatMap((field) => (field in state ? [[field, state[field]]] : [])))
  const store = create<T>(() => {
    try {
      return { ...empty, ...only(JSON.parse(remembered(key, 'tab') ?? '{}') as Partial<T>) }
    } catch {
      return empty
    }
  })
  store.subscribe((now, before) => {
    if (kept.some((field) => now[field] !== before[field])) remember(key, JSON.stringify(only(now)), 'tab')
  })
  return store
}
