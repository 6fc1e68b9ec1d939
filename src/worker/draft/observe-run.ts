import type { TraceEventOf } from '../../model/events/trace.ts'
import { type ClientRequest, isStreamingRequest } from '../../model/input/client-request.ts'
import { comparePos, type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { WorkBudget } from '../../sim/story/budget.ts'
import { isCampaigning, listMilestones } from './describe-run.ts'

/** An input with what it caused. The simulations are read-only copies. */
export interface ObservedInput extends RecordedInput {
  /** The cluster just before the input, and just after it. */
  readonly before: Simulation
  readonly after: Simulation
  /** The cluster just before the next input, or at the end of the run. */
  readonly settled: Simulation
  /** The request that the input sent, if any. */
  readonly request: ObservedRequest | undefined
  /** The requests that ended before the next input, including earlier ones, in that order. */
  readonly ended: readonly ObservedRequest[]
}

export interface ObservedRequest {
  readonly what: ClientRequest
  /** Undefined if the request is still open at the end of the run. */
  readonly reply: TraceEventOf<'client-done'> | undefined
}

/** The time in which a change reaches every member and its disk. */
const SETTLE_MICROS: SimMicros = 300_000
/** The longest wait for an open request. etcdctl's default timeout is shorter. */
const MAX_REPLY_MICROS: SimMicros = 10_000_000

/**
 * Replays a run, and returns its inputs from index `first` on. The replay reaches `seenTo`, and lets the last input and
 * any open requests finish. `end` leaves out the idle time after that. Throws `WorkBudgetExceededError`.
 */
export function observeRun(
  recording: Recording,
  first: number,
  seenTo: SimMicros,
  budget: WorkBudget,
): { readonly inputs: readonly ObservedInput[]; readonly end: Pos; readonly sim: Simulation } {
  const player = RecordingPlayer.start(recording)
  const { sim } = player
  const runTo = (pos: Pos): void => player.runTo(pos, () => budget.spend(sim))
  const applied = recording.inputs.slice(first).flatMap(({ pos, input }, i) => {
    while (player.inputsDone < first + i || comparePos(player.nextPos() ?? pos, pos) <= 0) {
      // An input at the end of an instant has a position that is before its own.
      if (player.inputsDone === first + i && (sim.nextAt() ?? Infinity) > pos.at) break
      player.step()
      budget.spend(sim)
    }
    sim.advanceTo(pos.at)
    const before = sim.clone()
    player.step()
    return before.validate(input) === null ? { pos, input, before, after: sim.clone() } : []
  })
  runTo(posAtEndOfInstant(Math.max(Math.floor(seenTo), sim.pos.at + SETTLE_MICROS)))
  for (const limit = sim.pos.at + MAX_REPLY_MICROS; hasOpenRequest(sim) && sim.pos.at < limit;)
    runTo(posAtEndOfInstant(sim.pos.at + SETTLE_MICROS))

  const requests = listRequests(sim)
  const inputs = applied.map((one, i): ObservedInput => {
    const settled = applied[i + 1]?.before ?? sim
    const ended = sim.trace
      .range(one.before.trace.length, settled.trace.length)
      .flatMap((event) => (event.kind === 'client-done' ? (requests.get(event.request) ?? []) : []))
    const request = one.input.kind === 'client' ? requests.get(one.after.requestCount) : undefined
    return { ...one, settled, ended, request }
  })
  const last = listMilestones(sim).findLast((one) => !isCampaigning(one))
  const settledAt = Math.max(last?.event.at ?? 0, applied.at(-1)?.pos.at ?? 0) + SETTLE_MICROS
  return { inputs, end: posAtEndOfInstant(Math.min(sim.pos.at, settledAt - (settledAt % 1000))), sim }
}

function hasOpenRequest({ clients }: Simulation): boolean {
  return clients.some(({ requests }) =>
    requests.some(
      ({ isForeground, state, what }) => isForeground && state === 'waiting' && !isStreamingRequest(what),
    ),
  )
}

/** Returns a run's foreground requests by number, in the order sent. */
function listRequests({ trace }: Simulation): ReadonlyMap<number, ObservedRequest> {
  const requests = new Map<number, ObservedRequest>()
  for (const event of trace.since(0)) {
    if (event.kind === 'client-sent' && event.isForeground)
      requests.set(event.request, { what: event.what, reply: undefined })
    if (event.kind === 'client-done' && requests.has(event.request))
      requests.set(event.request, { what: event.what, reply: event })
  }
  return requests
}
