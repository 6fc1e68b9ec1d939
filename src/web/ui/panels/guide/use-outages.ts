import { useEffect, useState } from 'react'

import { useSession } from '../../../session/session-context.tsx'
import type { OutageSettings, Outage } from '../../../../model/claims/outage.ts'

export const RUNS = 100
/** So many are asked for at once: in between the worker does what else is asked of it. */
const AT_ONCE = 5

/** A hundred runs with these dials, as they come; none for null. */
export function useOutages(dials: OutageSettings | null): readonly Outage[] {
  const session = useSession()
  const key = dials === null ? null : JSON.stringify(dials)
  const [known, setKnown] = useState<{ readonly key: string; readonly outages: readonly Outage[] } | null>(
    null,
  )
  useEffect(() => {
    if (key === null) return
    let left = false
    const ask = async (): Promise<void> => {
      let outages: readonly Outage[] = []
      for (let first = 1; first <= RUNS && !left; first += AT_ONCE) {
        const last = first + AT_ONCE - 1
        const more = await session.askGuide({
          about: 'outages',
          dials: JSON.parse(key) as OutageSettings,
          first,
          last,
        })
        if (more === null || left) return
        outages = [...outages, ...more.outages]
        setKnown({ key, outages })
      }
    }
    void ask()
    return () => void (left = true)
  }, [session, key])
  return known !== null && known.key === key ? known.outages : []
}
