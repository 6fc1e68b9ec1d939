import { useEffect, useRef, useState } from 'react'

import type { Result } from '../../../base/result.ts'
import { createSession } from '../../session/create-session.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { EmbedSettings } from '../../session/store/app-state.ts'

/** A picture without tools: whoever acts does so in the first run, and the second follows. */
const PICTURE: EmbedSettings = { parts: [], controls: 'none', lock: 'all' }

export interface SecondRun {
  /** null until it has begun. */
  readonly session: Session | null
  readonly recording: Recording | null
  /** Why there can be none with this change, in English. */
  readonly problem: string | null
}

/** The run that is shown once more, as `changed` makes it, in a worker of its own and always at the same virtual time. */
export function useSecondRun(changed: (own: Recording) => Result<Recording>): SecondRun {
  const session = useSession()
  const [second, setSecond] = useState<Session | null>(null)
  const live = useRef<Session | null>(null)
  // A seek brings the same recording anew.
  const played = useApp(({ run }) => (run.recording === null ? null : contentOf(run.recording)))
  const again = played === null ? null : changed(JSON.parse(played) as Recording)
  const recording = again?.ok === true ? again.value : null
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
      view: { ...view, selection: null, opening: null, embed: PICTURE },
      play: false,
      beside: session,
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
  return { session: second, recording, problem: again?.ok === false ? again.error : null }
}

/** What decides a run, and nothing else. */
function contentOf({ version, seed, config, inputs }: Recording): string {
  return JSON.stringify({ version, seed, config, inputs })
}
