import type { Session } from '../session/session.ts'
import { expectedOf, isAsExpected } from '../../model/recording/expected.ts'
import type { AppState } from '../session/store/app-state.ts'
import type { HashState } from './url-state.ts'

/** Tells the reader when the moment of a link is not what it was for whoever made it. The rest of the link still counts. */
export function holdToLink(session: Session, { recording, at, engine, expect }: HashState): void {
  if (recording === null || at === null || expect === null) return
  const hold = ({ moment }: AppState): void => {
    const is = moment === null ? expect : expectedOf(moment.world)
    if (!isAsExpected(expect, is))
      session.refuse({ why: 'plays-otherwise', engine: engine ?? '?', was: expect, is })
  }
  const now = session.store.getState()
  if (isShown(now)) return hold(now)
  const stop = session.store.subscribe((state) => {
    if (!isShown(state)) return
    stop()
    hold(state)
  })
}

function isShown({ moment, status }: AppState): boolean {
  return moment !== null && status.kind === 'ready'
}
