import { useEffect, useEffectEvent } from 'react'

import { playbackOf } from '../../session/machines/modes.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Lifted } from './drill.ts'
import { nightSteps } from './night-steps.ts'

/** A whole night is seen in so many seconds. */
const SECONDS = 30

/** Plays what happened from the first fault on, fast, and stands where the cover was lifted: once by itself, unless motion is unwelcome. */
export function useReplay({ drill, lifted }: Lifted): () => void {
  const session = useSession()
  const now = useApp(({ moment }) => moment?.pos.at ?? 0)
  const replay = useEffectEvent(() => {
    const from = nightSteps(drill, [])[1]?.pos ?? drill.rings
    void session.seek(from).then(() => session.play((lifted.at - from.at) / 1_000_000 / SECONDS))
  })
  useEffect(() => {
    if (session.store.getState().view.motion === 'full') replay()
  }, [session])
  useEffect(() => {
    const { speed } = session.store.getState().playback
    if (now < lifted.at || speed === 'director' || playbackOf(session.modes.getSnapshot()) !== 'playing')
      return
    session.pause()
    session.setSpeed('director')
  }, [session, now, lifted.at])
  return () => replay()
}
