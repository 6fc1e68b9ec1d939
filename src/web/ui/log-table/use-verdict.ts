import { useEffect, useRef, useState } from 'react'

import type { MessageFromWorker, WorkerRequest } from '../../../model/protocol/messages.ts'
import type { LogTableVerdict } from '../../../model/raft-logs/decide.ts'
import { formatLogTable, type LogTable } from '../../../model/raft-logs/table.ts'
import { useSession } from '../../session/session-context.tsx'

/** Time in milliseconds that the table must stay unchanged before a search starts. */
const DEBOUNCE_MS = 200

export interface VerdictSearch {
  /** `stopped` if the user canceled the search, or its worker failed. */
  readonly verdict: LogTableVerdict | 'searching' | 'stopped'
  readonly cancel: () => void
  readonly restart: () => void
}

/**
 * Decides whether a table's logs can happen, in a worker of its own. The search cannot be interrupted, so canceling it or
 * changing the table terminates the worker. An idle worker is reused. Nothing runs while `table` is null.
 */
export function useVerdict(table: LogTable | null): VerdictSearch {
  const session = useSession()
  const key = table === null ? null : formatLogTable(table)
  const [result, setResult] = useState<{ key: string | null; verdict: LogTableVerdict | 'stopped' } | null>(
    null,
  )
  const idle = useRef<Worker | null>(null)
  const verdict = result !== null && result.key === key ? result.verdict : 'searching'
  const isSearching = verdict === 'searching'
  useEffect(() => {
    if (key === null || !isSearching) return
    const search = new AbortController()
    const { signal } = search
    const stop = (): void => {
      if (!signal.aborted) setResult({ key, verdict: 'stopped' })
    }
    const run = async (): Promise<void> => {
      const worker = idle.current ?? (await session.spawnWorker())
      idle.current = null
      if (signal.aborted) return worker.terminate()
      signal.addEventListener('abort', () => idle.current !== worker && worker.terminate())
      const onMessage = ({ data }: MessageEvent<MessageFromWorker>): void => {
        if (data.kind === 'crashed' || data.kind === 'refused') stop()
        if (data.kind !== 'done' || data.response.kind !== 'guide' || data.response.view.about !== 'logs')
          return
        idle.current = worker
        setResult({ key, verdict: data.response.view.verdict })
      }
      worker.addEventListener('message', onMessage, { signal })
      worker.addEventListener('error', stop, { signal })
      worker.postMessage({
        kind: 'guide',
        request: 1,
        query: { about: 'logs', text: key },
      } satisfies WorkerRequest)
    }
    const timer = setTimeout(() => void run().catch(stop), DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      search.abort()
    }
  }, [session, key, isSearching])
  useEffect(
    () => () => {
      idle.current?.terminate()
      idle.current = null
    },
    [],
  )
  return { verdict, cancel: () => setResult({ key, verdict: 'stopped' }), restart: () => setResult(null) }
}
