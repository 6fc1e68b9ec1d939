import { useEffect, useRef, useState } from 'react'

import { createSession } from '../../session/create-session.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { EmbedSettings } from '../../session/store/app-state.ts'

/** Embed settings for a read-only stage. The user acts in the first run, and the second follows. */
const READ_ONLY_STAGE: EmbedSettings = { parts: [], controls: 'none', lock: 'all' }

/**
 * Runs the current recording with another config, in its own worker and in sync with the main playhead. Returns the
 * session of that run, or null until it has started.
 */
export function useComparisonRun(config: ClusterConfig): Session | null {
  const session = useSession()
  const [second, setSecond] = useState<Session | null>(null)
  const live = useRef<Session | null>(null)
  // A seek delivers an equal recording as a new object, so compare by content.
  const content = useApp(({ run }) =>
    run.recording === null ? null : contentOf({ ...run.recording, config }),
  )
  useEffect(() => {
    if (content === null) return
    const next = JSON.parse(content) as Recording
    const at = { at: session.playhead(), seq: session.store.getState().moment?.pos.seq ?? 0 }
    if (live.current !== null) {
      void live.current.load(next, at)
      return
    }
    const { view } = session.store.getState()
    live.current = createSession({
      spawn: () => session.spawnWorker(),
      recording: next,
      at,
      view: { ...view, selection: null, embed: READ_ONLY_STAGE },
      play: false,
      mainSession: session,
    })
    setSecond(live.current)
  }, [session, content])
  useEffect(
    () => () => {
      live.current?.dispose()
      live.current = null
    },
    [],
  )
  return second
}

/** Serializes only the fields of a recording that determine its run. */
function contentOf({ version, seed, config, inputs }: Recording): string {
  return JSON.stringify({ version, seed, config, inputs })
}
