import { useEffect } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { startFrameLoop } from './frame-loop.ts'

/** Keeps playback advancing while the stage, which normally drives it, may not be mounted. */
export function useBackgroundPlayback(isEnabled: boolean): void {
  const session = useSession()
  useEffect(() => (isEnabled ? startFrameLoop(session, () => false) : undefined), [session, isEnabled])
}
