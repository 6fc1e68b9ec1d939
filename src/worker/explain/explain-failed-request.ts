import type { WhyCardData } from '../../model/claims/why-card.ts'
import type { ClusterStateClaim, UnansweredWriteStatus } from '../../model/claims/claim.ts'
import type { LostWrites } from '../../model/events/clients.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import { createWhyCard, findLastEvent, type WhyCardInputs } from './explain-context.ts'
import { findLostEntryRange, findCommittedEntryRange } from '../../model/frames/entry-status.ts'
import { isReadOnlyRequest } from '../../model/input/client-request.ts'
import { termAtIndex } from '../../model/frames/world.ts'

type Done = TraceEventOf<'client-done'>

/** Builds the why-card for a client request that failed or got no response. */
export function explainFailedRequest(event: Done, context: WhyCardInputs): WhyCardData {
  const isRefused = event.status === 'error' || event.status === 'unavailable'
  if (event.what.verb === 'get')
    return createWhyCard(event, 'failed-read', [isRefused ? null : waitedFact(event, context)])
  if (isRefused) return createWhyCard(event, 'an-error', [writtenAnyway(event, context)])
  return createWhyCard(event, 'no-answer', [waitedFact(event, context), ...writeFacts(event, context)])
}

const RULE_BY_LOSS = {
  'never-appended': 'leader-appends',
  uncommitted: 'leaders-log',
  acknowledged: 'commit',
} as const

/** Builds the why-card for writes that are lost, have committed unknown to their client, or have survived an outage. */
export function explainWriteFate(
  event: TraceEventOf<'write-lost' | 'write-committed' | 'outage-ended'>,
  context: WhyCardInputs,
): WhyCardData {
  const explainLoss = ({ request, why }: LostWrites): WhyCardData =>
    createWhyCard(event, RULE_BY_LOSS[why], [why === 'uncommitted' ? context.outcomeOf(request) : null])
  if (event.kind === 'write-lost') return explainLoss(event)
  if (event.kind === 'write-committed')
    return createWhyCard(event, 'no-answer', [context.outcomeOf(event.request)])
  if (event.lost !== null) return explainLoss(event.lost)
  if (event.survived === null) return createWhyCard(event, 'commit')
  return createWhyCard(event, event.survived.isLate ? 'no-answer' : 'fsync-first')
}

/** Returns the outcome of a write that was applied despite its error, as happens to a put that exceeds the quota. */
function writtenAnyway({ request }: Done, context: WhyCardInputs): ClusterStateClaim | null {
  const outcome = context.outcomeOf(request)
  return outcome === null || outcome.revision === 0 ? null : outcome
}

function waitedFact(
  { request, client, status, at }: Done,
  { past }: WhyCardInputs,
): ClusterStateClaim | null {
  // After a lost connection, the client may have been waiting on a different member than it first contacted.
  if (status === 'lost') return null
  const sent = findLastEvent(past, 'client-sent', (event) => event.request === request)
  return sent === null ? null : { kind: 'waited', request, client, to: sent.to, micros: at - sent.at }
}

/** Request verbs that never go through the Raft log. */
const NON_WRITE_VERBS: ReadonlySet<string> = new Set([
  'lease-list',
  'lease-timetolive',
  'member-list',
  'status',
  'hash-kv',
  'snapshot',
  'watch',
  'watch-progress',
  'lease-keep-alive',
  'defragment',
  'move-leader',
])

/** Returns the status of a write when its client stopped waiting, and its eventual outcome. */
function writeFacts({ request, what }: Done, context: WhyCardInputs): readonly (ClusterStateClaim | null)[] {
  if (isReadOnlyRequest(what) || NON_WRITE_VERBS.has(what.verb)) return []
  const { world } = context
  const entry = context.entryOf(request)
  const outcome = context.outcomeOf(request)
  if (entry === null)
    return [{ kind: 'write', request, status: 'nowhere', index: 0, term: 0, members: [] }, outcome]
  const { index, term } = entry
  const isCommitted = findCommittedEntryRange(world.cluster.committed, index)?.term === term
  // The entry was committed and then lost to another leader, so the logs do not show which members still have its
  // effect.
  if (!isCommitted && findLostEntryRange(world.cluster.committed, index, term) !== null) return [outcome]
  const members = isCommitted
    ? []
    : world.members.filter((one) => termAtIndex(one, index) === term).map(({ name }) => name)
  const status: UnansweredWriteStatus['status'] = isCommitted
    ? 'committed'
    : members.length === 0
      ? 'nowhere'
      : 'uncommitted'
  return [{ kind: 'write', request, status, index, term, members }, outcome]
}
