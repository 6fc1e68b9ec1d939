import type { AppState } from './app-state.ts'

/** Returns whether the cluster has started and the page shows everything that its URL names. */
export function selectIsReady({ status, isOpeningUrl }: AppState): boolean {
  return status.kind === 'ready' && !isOpeningUrl
}
