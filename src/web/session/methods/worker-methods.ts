import { ok, type Result } from '../../../base/result.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import type { PanelQuery, PanelResponseOf } from '../../../model/panels/panel.ts'
import type { Pos } from '../../../model/position.ts'
import type { WorkerResult } from '../../../model/protocol/messages.ts'
import type { WorkerQuery } from '../../../model/protocol/queries.ts'
import type { SessionParts } from '../session-parts.ts'

/** Session methods that query the worker. Queries do not wait for commands. */
export interface WorkerMethods {
  /**
   * Queries the worker for panel data at the displayed moment, or at `at`. The result includes the position it
   * describes.
   */
  queryPanel<Q extends PanelQuery>(
    query: Q,
    at?: Pos,
  ): Promise<Result<{ readonly at: Pos; readonly view: PanelResponseOf<Q> }, UserError>>
  /** Sends one of the `WorkerQueries`, which leave the run unchanged. Its kind determines the type of the response. */
  readonly query: <Q extends WorkerQuery>(query: Q) => Promise<WorkerResult<Q['kind']>>
}

export function createWorkerMethods({ frames, run, client }: SessionParts): WorkerMethods {
  return {
    queryPanel: async <Q extends PanelQuery>(query: Q, moment?: Pos) => {
      await run.opened()
      const at = moment ?? frames.currentPos()
      const response = await client.request({ kind: 'panel', at, query })
      if (!response.ok) return response
      const { value } = response
      const view =
        'console' in value ? { ...value, console: { ...value.console, ...run.source?.readConsole() } } : value
      return ok({ at, view: view as PanelResponseOf<Q> })
    },
    query: async (query) => {
      await run.opened()
      return client.request(query)
    },
  }
}
