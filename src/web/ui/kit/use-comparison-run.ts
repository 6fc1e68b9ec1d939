import { useEffect, useRef, useState } from 'react'

import type { Result } from '../../../base/result.ts'
import { createSession } from '../../session/create-session.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { EmbedSettings } from '../../session/store/app-state.ts'

/** Embed settings for a read-only stage. The user acts in the first run, and the second follows. */
const READ_ONLY_STAGE: EmbedSettings = { parts: [], controls: 'none', lock: 'all' }

export interface ComparisonRunState {
  /** Session of the second run, or null until it has started. */
  readonly session: Session | null
  readonly recording: Recording | null
  /** English message explaining why the change cannot be applied, or null. */
  readonly problem: string | null
}

/**
 * Runs a variant of the current recording, produced by `changed`, in its own worker and in sync with the main playhead.
 */
export function useComparisonRun(changed: (base: Recording) => Result<Recording>): ComparisonRunState {
  const session = useSession()
  const [second, setSecond] = useState<Session | null>(null)
  const live = useRef<Session | null>(null)
  // A seek delivers an equal recording as a new object, so compare by content.
  const played = useApp(({ run }) => (run.recording === null ? null : contentOf(run.recording)))
  const variant = played === null ? null : changed(JSON.parse(played) as Recording)
  const recording = variant?.ok === true ? variant.value : null
  const content = recording === null ? null : contentOf(recording)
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
      view: { ...view, selection: null, isInTour: false, embed: READ_ONLY_STAGE },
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
  return { session: second, recording, problem: variant?.ok === false ? variant.error : null }
}

/** Serializes only the fields of a recording that determine its run. */
function contentOf({ version, seed, config, inputs }: Recording): string {
  return JSON.stringify({ version, seed, config, inputs })
}
