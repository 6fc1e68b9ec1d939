import type { AppState } from '../session/store/app-state.ts'

/** Returns whether the page shows a cluster. Inspect does only while the run comes from the user's files or text. */
export function selectHasCluster({ route: { page }, view }: Pick<AppState, 'route' | 'view'>): boolean {
  return page === 'inspect' ? view.isRunPrivate : page !== 'learn' && page !== 'teach' && page !== 'bugs'
}
