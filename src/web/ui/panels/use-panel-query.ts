import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { PanelQuery, PanelResponseOf } from '../../../model/panels/panel.ts'
import type { Pos } from '../../../model/position.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import { useWorkerQuery } from '../shared/use-worker-query.ts'

/** Minimum time between a panel's queries during playback, because the worker also has to serve the playhead. */
const THROTTLE_MS = 120

export interface PanelQueryResult<Q extends PanelQuery> {
  /** The position that the view was computed for. */
  readonly at: Pos
  readonly view: PanelResponseOf<Q>
  /** The `run.epoch` that the view was computed for. */
  readonly epoch: number
}

/**
 * Queries the worker for a panel's view at the playhead, and again whenever the playhead moves. Keeps the last result
 * until a newer one arrives, so it is exact once playback pauses.
 *
 * Returns null before the first result, and an error message if the query fails. Queries are compared by value.
 */
export function usePanelQuery<Q extends PanelQuery>(question: Q): PanelQueryResult<Q> | string | null {
  const t = useT()
  const session = useSession()
  const { store } = session
  const { data } = useWorkerQuery(
    question,
    async (query) => {
      const { moment, run } = store.getState()
      if (moment === null) return null
      const at = session.currentPos()
      const response = await session.queryPanel(query, at)
      // An input in the meantime has forked the run, and the response belongs to the old branch.
      if (store.getState().run.epoch !== run.epoch) return null
      return response.ok ? { at, view: response.value.view, epoch: run.epoch } : response.error
    },
    { refresh: { key: () => store.getState().moment, throttleMs: THROTTLE_MS } },
  )
  if (data === null || !('why' in data)) return data
  return t('shell.userError', { text: formatUserError(data), error: data })
}
