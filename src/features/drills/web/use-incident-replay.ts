import { useEffect, useEffectEvent } from 'react'

import { selectPlaybackMode } from '../../../web/session/machines/modes.ts'
import { useApp, useSession } from '../../../web/session/session-context.tsx'
import type { FinishedDrill } from './drill.ts'
import { buildIncidentTimeline } from './incident-timeline.ts'

/** Real-time duration in seconds of a whole incident's replay. */
const REPLAY_SECONDS = 30

/**
 * Returns a function that replays a drill at high speed from its first fault and pauses where it ended. Also runs once
 * on mount, unless motion is reduced.
 */
export function useIncidentReplay({ drill, revealedAt }: FinishedDrill): () => void {
  const session = useSession()
  const now = useApp(({ moment }) => moment?.pos.at ?? 0)
  const replay = useEffectEvent(() => {
    const from = buildIncidentTimeline(drill, [])[1]?.pos ?? drill.alertPos
    void session.seek(from).then(() => session.play((revealedAt.at - from.at) / 1_000_000 / REPLAY_SECONDS))
  })
  useEffect(() => {
    if (session.store.getState().view.motion === 'full') replay()
  }, [session])
  useEffect(() => {
    const { speed } = session.store.getState().playback
    if (
      now < revealedAt.at ||
      speed === 'auto' ||
      selectPlaybackMode(session.modes.getSnapshot()) !== 'playing'
    )
      return
    session.pause()
    session.chooseSpeed('auto')
  }, [session, now, revealedAt.at])
  return () => replay()
}
