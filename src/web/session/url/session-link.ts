import type { Session } from '../session.ts'
import { isRunPrivate } from '../store/app-state.ts'

/** Error message given instead of a link or API reply while the run starts from the user's files. */
export const PRIVATE_DATA_OPEN_MESSAGE = 'private data open'

/** Returns the error message of `Session.link`, or null if the run has a link. The page lacks a live run's remote traffic. */
export function findLinkObstacle({ store, isLive }: Pick<Session, 'store' | 'isLive'>): string | null {
  if (isRunPrivate(store.getState())) return PRIVATE_DATA_OPEN_MESSAGE
  return isLive ? 'a live run has no link' : null
}
