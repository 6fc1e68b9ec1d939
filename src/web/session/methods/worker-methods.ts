import type { StoreApi } from 'zustand/vanilla'

import { ok, type Result } from '../../../base/result.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import type { PanelQuery, PanelResponseOf } from '../../../model/panels/panel.ts'
import type { Pos } from '../../../model/position.ts'
import type { WorkerResult } from '../../../model/protocol/messages.ts'
import type { WorkerQuery } from '../../../model/protocol/queries.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { UiModesActor } from '../modes/modes.ts'
import type { FramePlayer } from '../run/frame-player.ts'
import type { WorkerRunManager } from '../run/run-manager.ts'
import type { WorkerClient } from '../run/worker-client.ts'
import type { AppState } from '../store/app-state.ts'

/** Session methods that query the worker, wait for it and restart it. */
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
  /** Resolves when the first run is shown, or has failed to load. */
  loaded(): Promise<void>
  /** Starts a new worker with the same recording after a crash. */
  restart(): Promise<void>
}

/** @param first The run that the session started with. A restart returns to it if no run was ever shown. */
export function createWorkerMethods(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: WorkerRunManager,
  modes: UiModesActor,
  client: WorkerClient,
  first: { readonly recording: Recording; readonly at: Pos | null },
): WorkerMethods {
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
    loaded: () => run.opened(),
    restart: async () => {
      const { status, run: shown } = store.getState()
      const died = status.kind === 'halted' ? status.recording : null
      await run.open(
        died ?? shown.recording ?? first.recording,
        shown.recording === null ? first.at : frames.currentPos(),
        shown.userActions,
      )
      if (store.getState().status.kind === 'ready') modes.send({ type: 'RESTART' })
    },
  }
}
