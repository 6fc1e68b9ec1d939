import { useEffect, useState } from 'react'

import { useT } from '../ui/kit/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import { watchElectionWinners, type ElectionWinner } from '../session/election-winners.ts'
import kit from '../ui/kit/controls.module.css'

/** Live region for the winner of each election. The caption's own is throttled, and some layouts have no caption. */
export function ElectionAnnouncer() {
  const t = useT('shell')
  const session = useSession()
  const [winner, setWinner] = useState<ElectionWinner | null>(null)
  useEffect(() => watchElectionWinners(session, setWinner), [session])
  return (
    <span className={kit.srOnly} aria-live="polite" aria-atomic>
      {winner !== null && t('elected', winner)}
    </span>
  )
}
