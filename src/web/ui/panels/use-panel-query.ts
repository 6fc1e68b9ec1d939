import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { PanelQuery, PanelResponseOf } from '../../../model/protocol/view/panel.ts'
import type { Pos } from '../../../model/position.ts'
import { formatUserError } from '../../../model/recording/user-error-text.ts'
import { useWorkerQuery } from '../kit/use-worker-query.ts'
import { ok, type Result } from '../../../base/result.ts'
import type { UserError } from '../../../model/recording/user-error.ts'

/** Minimum time between a panel's queries during playback, because the worker also has to serve the playhead. */
const THROTTLE_MS = 120

export type PanelQueryResult<Q extends PanelQuery> = PlayheadQueryResult<PanelResponseOf<Q>>

interface PlayheadQueryResult<View> {
  /** The position that the view was computed for. */
  readonly at: Pos
  readonly view: View
  /** The `run.epoch` that the view was computed for. */
  readonly epoch: number
}

/**
 * Queries the worker for a view at the playhead, and again whenever the playhead moves. Keeps the last result
 * until a newer one arrives, so it is exact once playback pauses.
 *
 * Returns null before the first result, and an error message if the query fails. Queries are compared by value.
 */
export function usePlayheadQuery<const Q, View>(
  question: Q,
  send: (query: Q, at: Pos) => Promise<Result<View, UserError>>,
): PlayheadQueryResult<View> | string | null {
  const t = useT()
  const session = useSession()
  const { store } = session
  const { data } = useWorkerQuery(
    question,
    async (query) => {
      const { moment, run } = store.getState()
      if (moment === null) return null
      const at = session.currentPos()
      const response = await send(query, at)
      // An input in the meantime has forked the run, and the response belongs to the old branch.
      if (store.getState().run.epoch !== run.epoch) return null
      return response.ok ? { at, view: response.value, epoch: run.epoch } : response.error
    },
    { refresh: { key: () => store.getState().moment, throttleMs: THROTTLE_MS } },
  )
  if (data === null || !('why' in data)) return data
  return t('shell.userError', { text: formatUserError(data), error: data })
}

/** Returns a panel's view at the playhead. See `usePlayheadQuery`. */
export function usePanelQuery<Q extends PanelQuery>(question: Q): PanelQueryResult<Q> | string | null {
  const session = useSession()
  return usePlayheadQuery(question, async (query, at) => {
    const response = await session.queryPanel(query, at)
    return response.ok ? ok(response.value.view) : response
  })
}

/** Returns a panel's view of one fixed position, wherever the playhead is. Null until it arrives. */
export function usePanelQueryAt<Q extends PanelQuery>(
  question: Q,
  { at, seq }: Pos,
): PanelResponseOf<Q> | null {
  const session = useSession()
  return useWorkerQuery({ question, pos: { at, seq } }, async (query) => {
    const response = await session.queryPanel(query.question, query.pos)
    return response.ok ? response.value.view : null
  }).data
}
