import { useEffect } from 'react'

import { useSession } from '../../session/session-context.tsx'

/** Suspends playback while `isActive`, so that the cluster does not move on while the user is reading. */
export function usePlaybackHold(isActive: boolean): void {
  const session = useSession()
  useEffect(() => (isActive ? session.hold() : undefined), [session, isActive])
}
