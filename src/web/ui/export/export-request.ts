import { useSyncExternalStore } from 'react'

let isRequested = false
const listeners = new Set<() => void>()

/** Opens or closes the Export dialog. A request outlives a change of page, and takes effect once a cluster is shown. */
export function setExportRequested(value: boolean): void {
  isRequested = value
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

export function useExportRequested(): boolean {
  return useSyncExternalStore(subscribe, () => isRequested)
}
