import { useEffect, useState } from 'react'

import { useSession } from '../../session/session-context.tsx'
import type { FailoverSettings, FailoverSample } from '../../../model/claims/outage.ts'

export const FAILOVER_SAMPLE_COUNT = 100
/** Runs per worker request. Small batches let the worker serve other requests in between. */
const BATCH_SIZE = 5

/**
 * Simulates a leader crash on 100 seeds with the given settings, and returns the results received so far. Returns none
 * if `settings` is null.
 */
export function useFailoverSamples(settings: FailoverSettings | null): readonly FailoverSample[] {
  const session = useSession()
  const key = settings === null ? null : JSON.stringify(settings)
  const [known, setKnown] = useState<{
    readonly key: string
    readonly outages: readonly FailoverSample[]
  } | null>(null)
  useEffect(() => {
    if (key === null) return
    let isCanceled = false
    const fetchAll = async (): Promise<void> => {
      let outages: readonly FailoverSample[] = []
      for (let first = 1; first <= FAILOVER_SAMPLE_COUNT && !isCanceled; first += BATCH_SIZE) {
        const last = first + BATCH_SIZE - 1
        const more = await session.query({
          kind: 'measure-failovers',
          settings: JSON.parse(key) as FailoverSettings,
          first,
          last,
        })
        if (!more.ok || isCanceled) return
        outages = [...outages, ...more.value]
        setKnown({ key, outages })
      }
    }
    void fetchAll()
    return () => void (isCanceled = true)
  }, [session, key])
  return known !== null && known.key === key ? known.outages : []
}
