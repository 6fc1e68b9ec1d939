import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { DrillSymptoms } from '../../model/protocol/view/drill.ts'
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { SimMicros } from '../../model/position.ts'
import { RepeatedLogLineGrouper } from './folded-lines.ts'

const MAX_LOG_LINES = 60

/** Builds the drill panel's view: the state of the background client's writes and the recent server log lines. */
export function buildDrillSymptoms(sim: Simulation): DrillSymptoms {
  const { trace } = sim
  const waiting = new Map<number, SimMicros>()
  let [failed, unanswered] = [0, 0]
  let since: SimMicros | null = null
  let took: SimMicros | null = null
  const logs = new RepeatedLogLineGrouper()
  for (let id = trace.firstRetainedId; id < trace.length; id++) {
    const event = trace.at(id)
    if (event.kind === 'log-line') logs.add(event)
    if (event.kind !== 'client-sent' && event.kind !== 'client-done') continue
    if (event.client !== WORKLOAD_CLIENT_NAME) continue
    if (event.kind === 'client-sent') waiting.set(event.request, event.at)
    else {
      const isOk = event.status === 'ok'
      if (isOk) took = event.at - (waiting.get(event.request) ?? event.at)
      waiting.delete(event.request)
      since = isOk ? null : (since ?? event.at)
      failed = isOk ? 0 : failed + 1
      unanswered += isOk ? 0 : 1
    }
  }
  const open = [...waiting.values()]
  return { waiting: open, failed, since, took, unanswered, logs: logs.last(MAX_LOG_LINES) }
}
