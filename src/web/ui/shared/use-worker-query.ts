import { useEffect, useEffectEvent, useState } from 'react'

import { useSession } from '../../session/session-context.tsx'

export interface WorkerQueryOptions {
  /** Sends a query only after it has stayed the same for this long. */
  readonly debounceMs?: number
  /** Sends the query again whenever `key()` changes with the session's store, at most once per `throttleMs`. */
  readonly refresh?: { readonly key: () => unknown; readonly throttleMs: number }
}

export interface WorkerQueryResult<R> {
  /** The latest response, which may belong to an earlier query. Null before the first one, and while the query is null. */
  readonly data: R | null
  /** Whether `data` belongs to the current query. */
  readonly isFresh: boolean
}

/**
 * Sends a query to a worker and returns the response. Responses to superseded queries are dropped.
 * @param query JSON data, compared by content. Null sends nothing.
 * @param send Resolves to the response, or to null to keep the previous one.
 */
export function useWorkerQuery<const Q, R>(
  query: Q | null,
  send: (query: Q) => Promise<R | null>,
  { debounceMs = 0, refresh }: WorkerQueryOptions = {},
): WorkerQueryResult<R> {
  const { store } = useSession()
  const json = query === null ? null : JSON.stringify(query)
  const [latest, setLatest] = useState<{ readonly json: string; readonly data: R } | null>(null)
  const sendQuery = useEffectEvent(send)
  const refreshKey = useEffectEvent(() => refresh?.key())
  const throttleMs = refresh?.throttleMs

  useEffect(() => {
    if (json === null) return
    let isCurrent = true
    let isPending = true
    let sentKey: unknown
    let timer: ReturnType<typeof setTimeout> | undefined
    const run = async (): Promise<void> => {
      sentKey = refreshKey()
      const data = await sendQuery(JSON.parse(json) as Q)
      if (!isCurrent) return
      if (data !== null) setLatest({ json, data })
      isPending = false
      scheduleRefresh()
    }
    const scheduleRefresh = (): void => {
      if (isPending || refreshKey() === sentKey) return
      isPending = true
      timer = setTimeout(() => void run(), throttleMs)
    }
    if (debounceMs > 0) timer = setTimeout(() => void run(), debounceMs)
    else void run()
    const unsubscribe = throttleMs === undefined ? undefined : store.subscribe(scheduleRefresh)
    return () => {
      isCurrent = false
      clearTimeout(timer)
      unsubscribe?.()
    }
  }, [store, json, debounceMs, throttleMs])

  if (json === null || latest === null) return { data: null, isFresh: false }
  return { data: latest.data, isFresh: latest.json === json }
}
