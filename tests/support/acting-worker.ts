import { assert } from '../../src/base/assert.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { WorkerRequest } from '../../src/model/protocol/messages.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import type { PlanGoal, StorageAction } from '../../src/model/steps/plan.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import * as line from '../../src/worker/actions/run-line.ts'
import * as plan from '../../src/worker/plan/planner.ts'
import { RUN_LIMITS } from '../../src/worker/run/run-limits.ts'
import { startSyncWorker } from './sync-worker.ts'

export const ADD_MEMBER: PlanGoal = { kind: 'add-member', learner: false, start: true }

export function storageGoal(action: StorageAction): PlanGoal {
  return { kind: 'storage', action, member: 'n1' }
}

/** Opens a run in a worker host, and acts at its playhead as a paused page does. Actions return the response or the error. */
export function startActingWorker(recording = DEFAULT_RECORDING, at = PLAYGROUND_START_POS) {
  const worker = startSyncWorker(RUN_LIMITS, { line, plan })
  let reset = worker.move({ kind: 'load', recording, at })
  let { branches } = reset
  const send = (request: WorkerRequest): unknown => {
    const reports = worker.send(request)
    reset = reports.find((report) => report.kind === 'reset') ?? reset
    branches = reset.branches ?? branches
    const last = reports.at(-1)
    assert(last?.kind === 'done' || last?.kind === 'failed', 'the worker responds')
    return last.kind === 'done' ? last.response : last.error
  }
  return {
    state: () => reset,
    act: (...inputs: Input[]) => send({ kind: 'act', at: reset.pos, inputs }),
    plan: (goal: PlanGoal) => send({ kind: 'plan', at: reset.pos, goal }),
    line: (text: string, options: { watch?: boolean; typed?: boolean; isScheduled?: boolean } = {}) =>
      send({ kind: 'run-line', at: reset.pos, line: text, watch: true, ...options }),
    undo: () => send({ kind: 'undo', at: reset.pos, input: null }),
    redo: () => send({ kind: 'redo' }),
    /** Loads the run and its history from JSON, as the page does from browser storage. */
    reload: () => {
      const request = {
        kind: 'load',
        recording: reset.recording,
        at: reset.pos,
        undo: reset.undoPoints,
        branches,
      }
      return send(JSON.parse(JSON.stringify(request)) as WorkerRequest)
    },
    /** The size of the history as JSON. */
    historyLength: () => JSON.stringify(branches).length,
    skip: (ms: number) => {
      if (ms !== 0) reset = worker.seek(posAtEndOfInstant(reset.pos.at + ms * 1000))
    },
    /** Returns the verb or kind of each input since the run was opened, including those ahead of the playhead. */
    verbs: (): string[] =>
      reset.recording.inputs
        .slice(recording.inputs.length)
        .map(({ input }) => (input.kind === 'client' ? input.request.verb : input.kind)),
    /** Replays the recording until its last request must have ended. */
    replay: () => {
      const player = RecordingPlayer.start(reset.recording)
      player.runTo(posAtEndOfInstant((reset.recording.inputs.at(-1)?.pos.at ?? 0) + 5_100_000))
      const replies = player.sim.trace.since(0).filter((event) => event.kind === 'client-done')
      return { sim: player.sim, replies: replies.filter((event) => event.at >= at.at) }
    },
  }
}
