import type { AppState } from './store/app-state.ts'

/** Returns true if the run starts from real files. It then stays out of the URL, links and messages to other pages. */
export function isRunPrivate({ run }: Pick<AppState, 'run'>): boolean {
  return run.recording?.config.dataDirs !== undefined
}
