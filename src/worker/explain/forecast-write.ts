import type { WriteOutcome } from '../../model/claims/claim.ts'
import { isRemoteTraffic } from '../../model/input/remote-traffic.ts'
import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import type { RequestTracker } from '../frames/request-tracker.ts'

/** Time without an action after which a cluster that can settle is assumed to have settled. */
export const CLUSTER_SETTLE_MICROS: SimMicros = 10_000_000

/** Write outcomes simulated beyond a run's reach, by the run's player. A fork replaces the player, which discards them. */
const forecasts = new WeakMap<
  RecordingPlayer,
  { readonly until: SimMicros; readonly requests: RequestTracker }
>()

/**
 * Returns the eventual outcome of a client's write. Looks well past `at` and the last action, simulating ahead on a
 * clone if needed, so the result does not depend on how much has been played.
 */
export function forecastWriteOutcome(run: SeekableRun, at: SimMicros, request: number): WriteOutcome | null {
  const lastAction = run.recording.inputs.findLast(({ input }) => !isRemoteTraffic(input))
  const settledAt = Math.max(at, lastAction?.pos.at ?? 0) + CLUSTER_SETTLE_MICROS
  const until = Math.min(settledAt, run.knownUntil)
  const requests = trackRequestsUntil(run, until)
  return requests.outcomeOf(request, requests.commits.settledBy(until))
}

function trackRequestsUntil(run: SeekableRun, until: SimMicros): RequestTracker {
  if (run.reach.at >= until) return run.history.requests
  const cached = forecasts.get(run.player)
  if (cached !== undefined && cached.until >= until) return cached.requests
  const requests = run.history.requests.clone()
  let traced = run.reachTraced
  const player = run.player.clone()
  player.seek(run.reach)
  player.runTo(posAtEndOfInstant(until), (sim) => {
    const { trace } = sim
    for (const event of trace.since(traced)) requests.observe(event, sim)
    traced = Math.max(traced, trace.length)
  })
  forecasts.set(run.player, { until, requests })
  return requests
}
