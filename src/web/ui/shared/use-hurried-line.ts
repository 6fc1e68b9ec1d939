import { useEffect, useState } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { showLineFailure } from './line-failure.ts'

/** A line that has not ended after this much real time, as before a timeout, plays faster by `HURRY_FACTOR`. */
const NORMAL_SPEED_MS = 2500
const HURRY_FACTOR = 6

/** Returns a function that plays a button's line of lab script on the stage. If the line fails, it shows the error under `label`. */
export function useHurriedLine(): (label: string, line: string) => Promise<void> {
  const session = useSession()
  /** The latest line, while it is running. */
  const [pending, setPending] = useState<{ readonly line: string } | null>(null)
  useEffect(() => {
    if (pending === null) return
    const timer = setTimeout(() => session.hurry(HURRY_FACTOR), NORMAL_SPEED_MS)
    return () => {
      clearTimeout(timer)
      session.hurry(1)
    }
  }, [pending, session])

  return async (label, line) => {
    const started = { line }
    setPending(started)
    const { exit, stderr } = await session.runLine(line, true)
    setPending((latest) => (latest === started ? null : latest))
    if (exit !== 0 && stderr !== '') showLineFailure(session, label, stderr)
  }
}
