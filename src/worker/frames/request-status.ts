import type { ClientRequestView, RequestStatus, RequestVerdict } from '../../model/frames/world.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { WriteOutcomeIndex } from '../explain/write-outcomes.ts'

/** The run's history, from which a status is read. */
interface RequestHistory {
  readonly outcomes: WriteOutcomeIndex
  readonly verdicts?: { get(request: number): RequestVerdict | undefined }
}

/** Returns a request's status now. This is the only place that weighs the facts about it against each other. */
export function findRequestStatus(
  { request, state, isForeground, failure }: ClientRequestView,
  sim: Simulation,
  { outcomes, verdicts }: RequestHistory,
): RequestStatus | undefined {
  const isWaiting = state === 'waiting'
  if (isWaiting && !isForeground) return undefined
  const isUnanswered = isWaiting || state === 'timeout' || state === 'lost' || failure === 'interrupted'
  const outcome = isUnanswered ? outcomes.outcomeOf(request, sim.trace.length) : null
  const verdict = isWaiting ? undefined : verdicts?.get(request)
  const reportedAt = isForeground ? sim.writeLostAt(request) : null
  const supersededIn = outcome?.outcome === 'superseded' ? outcome.leaderTerm : null
  const obstacle = verdict?.kind === 'blocked' ? verdict.obstacle : null
  if (reportedAt !== null || supersededIn !== null)
    return { kind: 'lost', reportedAt, supersededIn, obstacle }
  if (!isWaiting)
    return outcome === null ? verdict : { kind: 'committed', revision: outcome.revision, obstacle }
  const isReplying = [...sim.flights.values()].some(
    (one) => one.type === 'ClientReply' && one.request === request,
  )
  return isReplying ? { kind: 'replying' } : findProgress(request, sim, outcomes)
}

/** Returns how far a request has got toward the leader's log, whether or not its client still waits. */
export function findProgress(
  request: number,
  { trace }: Simulation,
  outcomes: WriteOutcomeIndex,
): RequestStatus | undefined {
  const entry = outcomes.entryOf(request, trace.length)
  if (entry === null)
    return outcomes.transitOf(request, trace.length) === 'lost' ? { kind: 'dropped' } : undefined
  const isCommitted = outcomes.outcomeOf(request, trace.length)?.outcome === 'committed'
  return { kind: 'appended', entry: { index: entry.index, term: entry.term }, isCommitted }
}
