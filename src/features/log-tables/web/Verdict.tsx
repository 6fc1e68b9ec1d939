import { useEffect, useRef, useState } from 'react'

import type { LogHistory } from '../model/history.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import styles from './LogTablePage.module.css'
import { useTexts } from '../../../web/ui/kit/use-t.ts'
import type { LogTableVerdict } from '../model/decide.ts'
import { formatLogTable, type LogTable } from '../../../model/raft-logs/table.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import { WorkerClient } from '../../../web/session/run/worker-client.ts'

/** The answer to "Can these logs happen?", or the state of the search for it. */
export function Verdict({
  search: { verdict, cancel, restart },
  onPlay,
}: {
  readonly search: VerdictSearch
  readonly onPlay: (history: LogHistory) => void
}) {
  const t = useTexts('logTable')
  const [headline, why, action]: readonly [string, string?, (readonly [string, () => void])?] =
    verdict === 'searching'
      ? [t.deciding, '', [t.cancel, cancel]]
      : verdict === 'stopped'
        ? [t.question, '', [t.decide, restart]]
        : verdict.possible === null
          ? [t.undecided, t.undecidedWhy]
          : verdict.possible
            ? [t.possible, '', [t.playHistory, () => onPlay(verdict.history)]]
            : [t.impossible, t.violation(verdict.violation)]
  return (
    <div className={styles.verdict}>
      <div role="status">
        <h3>{headline}</h3>
        {why !== '' && <p>{why}</p>}
      </div>
      {action !== undefined && (
        <button type="button" className={controls.link} onClick={action[1]}>
          {action[0]}
        </button>
      )}
    </div>
  )
}

/** Time in milliseconds that the table must stay unchanged before a search starts. */
const DEBOUNCE_MS = 200

interface VerdictSearch {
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
  const idle = useRef<WorkerClient | null>(null)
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
      const client = idle.current ?? new WorkerClient()
      idle.current = null
      if (!client.isConnected) client.connect(await session.spawnWorker())
      if (signal.aborted) return client.disconnect()
      signal.addEventListener('abort', () => idle.current !== client && client.disconnect())
      const response = await client.request({ kind: 'decide-log-table', text: key })
      if (!response.ok) return stop()
      idle.current = client
      setResult({ key, verdict: response.value })
    }
    const timer = setTimeout(() => void run().catch(stop), DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      search.abort()
    }
  }, [session, key, isSearching])
  useEffect(
    () => () => {
      idle.current?.disconnect()
      idle.current = null
    },
    [],
  )
  return { verdict, cancel: () => setResult({ key, verdict: 'stopped' }), restart: () => setResult(null) }
}
