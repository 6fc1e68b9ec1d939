import { useEffect, useMemo, useState } from 'react'

import type { StageOptions } from '../../../renderer/shared/input.ts'
import { useStepSelector } from '../../session/session-context.tsx'

/** Longer than the ghost's entrance takes at the slowest tempo. */
const JOINING_MEMORY_MS = 2000

/** Returns the member that an action is waiting to add. It is remembered for a moment afterward, so that its ghost appears only once. */
export function useJoiningMember(): StageOptions['joining'] {
  const waiting = useStepSelector(({ context: { sequence, index } }) => {
    const caption = sequence?.kind === 'action' ? sequence.planned[index]?.caption : null
    return caption != null && 'joining' in caption ? caption.joining : undefined
  })
  const [name, setName] = useState(waiting)
  if (waiting !== undefined && waiting !== name) setName(waiting)
  useEffect(() => {
    if (waiting !== undefined || name === undefined) return
    const timer = setTimeout(() => setName(undefined), JOINING_MEMORY_MS)
    return () => clearTimeout(timer)
  }, [waiting, name])
  return useMemo(
    () => (name === undefined ? undefined : { name, isWaiting: name === waiting }),
    [name, waiting],
  )
}
