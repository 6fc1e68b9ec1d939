import type { Session } from '../session/session.ts'
import { computeLinkFingerprint, isSameLinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import type { AppState } from '../session/store/app-state.ts'
import type { UrlHashState } from './url-state.ts'

/** Warns the user if a shared link replays to a different state than it did for its author. The link still loads. */
export function verifyLinkFingerprint(
  session: Session,
  { recording, at, engine, expect }: UrlHashState,
): void {
  if (recording === null || at === null || expect === null) return
  const verify = ({ moment }: AppState): void => {
    const is = moment === null ? expect : computeLinkFingerprint(moment.world)
    if (!isSameLinkFingerprint(expect, is))
      session.showError({ why: 'replay-mismatch', engine: engine ?? '?', was: expect, is })
  }
  const now = session.store.getState()
  if (isMomentReady(now)) return verify(now)
  const stop = session.store.subscribe((state) => {
    if (!isMomentReady(state)) return
    stop()
    verify(state)
  })
}

function isMomentReady({ moment, status }: AppState): boolean {
  return moment !== null && status.kind === 'ready'
}
