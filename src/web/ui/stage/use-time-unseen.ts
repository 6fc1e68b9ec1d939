import { useEffect } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { runFrames } from './frame-loop.ts'

/** The picture moves the playhead as it paints. Where it may be out of sight, this lets time go on without it. */
export function useTimeUnseen(mayBeUnseen: boolean): void {
  const session = useSession()
  useEffect(() => (mayBeUnseen ? runFrames(session, () => false) : undefined), [session, mayBeUnseen])
}
