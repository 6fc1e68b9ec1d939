import { readBrowserStorage, writeBrowserStorage } from './store/browser-storage.ts'

/** Returns whether a URL hash starts the tour: it is empty, and the tour was never finished or skipped in this browser. */
export function startsTour(hash: string): boolean {
  return hash.length < 2 && readBrowserStorage('shows') !== 'all'
}

/** Records whether later visits skip the tour. */
export function setTourCompleted(isCompleted: boolean): void {
  writeBrowserStorage('shows', isCompleted ? 'all' : 'less')
}
