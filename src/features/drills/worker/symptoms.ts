import type { TraceEvent } from '../../../model/events/trace.ts'
import type { DrillSymptoms } from '../model/symptoms.ts'
import { WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { SeekableRun } from '../../../worker/seekable-run.ts'
import { TraceFold } from '../../../worker/trace-fold.ts'
import { RepeatedLogLineGrouper } from './folded-lines.ts'
import { ok } from '../../../base/result.ts'
import { withRun, type QueryHandler } from '../../../worker/query-handler.ts'

const MAX_LOG_LINES = 60

const FOLDS = new WeakMap<SeekableRun, TraceFold<SymptomTracker>>()

/** Returns the state of the background client's writes and the recent server log lines. */
export const handleSymptoms: QueryHandler<'symptoms'> = withRun(({ at }, run) => {
  const fold = FOLDS.get(run) ?? new TraceFold(run, new SymptomTracker())
  FOLDS.set(run, fold)
  const { waiting, writes, logs } = fold.at(at)
  return ok({ ...writes, waiting: [...waiting.values()], logs: logs.last(MAX_LOG_LINES) })
})

export class SymptomTracker {
  constructor(
    /** The start times of the pending writes, by request. */
    readonly waiting = new Map<number, SimMicros>(),
    public writes: Omit<DrillSymptoms, 'waiting' | 'logs'> = {
      failed: 0,
      unanswered: 0,
      since: null,
      took: null,
    },
    readonly logs = new RepeatedLogLineGrouper(),
  ) {}

  observe(event: TraceEvent): void {
    if (event.kind === 'log-line') this.logs.add(event)
    if (event.kind !== 'client-sent' && event.kind !== 'client-done') return
    if (event.client !== WORKLOAD_CLIENT_NAME) return
    if (event.kind === 'client-sent') {
      this.waiting.set(event.request, event.at)
      return
    }
    const { failed, unanswered, since, took } = this.writes
    this.writes =
      event.status === 'ok'
        ? {
            failed: 0,
            unanswered,
            since: null,
            took: event.at - (this.waiting.get(event.request) ?? event.at),
          }
        : { failed: failed + 1, unanswered: unanswered + 1, since: since ?? event.at, took }
    this.waiting.delete(event.request)
  }

  clone(): SymptomTracker {
    return new SymptomTracker(new Map(this.waiting), this.writes, this.logs.clone())
  }
}
