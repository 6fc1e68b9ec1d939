import type { TermAndIndex } from '../../model/raft-state.ts'
import type { World } from '../../model/frames/world.ts'
import type { WhyCardData, WhyCardRuleId } from '../../model/claims/why-card.ts'
import type { Claim, VoterTally, ClusterStateClaim, WriteOutcome } from '../../model/claims/claim.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'

/**
 * The input for explaining an event: the state of the run right after it, plus later outcomes. It does not depend on
 * the playhead.
 */
export interface WhyCardInputs {
  readonly world: World
  readonly config: ClusterConfig
  /** All events up to and including the step of the event being explained. */
  readonly past: PastEvents
  /** Returns the speed of a member's clock. */
  readonly clockPercentOf: (member: string) => number
  /** Returns the log entry that a leader had appended for a client request by then, or null if none had. */
  entryOf(request: number): TermAndIndex | null
  /** Returns the eventual outcome of a client's write, however much later, or null if it has none. */
  outcomeOf(request: number): WriteOutcome | null
}

export interface PastEvents {
  readonly firstRetainedId: number
  readonly length: number
  at(id: number): TraceEvent
  findLast(matches: (event: TraceEvent) => boolean, from?: number): TraceEvent | null
}

/** Creates a why-card. Related facts and tallies are optional, and null facts are dropped. */
export function createWhyCard(
  subject: Claim,
  rule: WhyCardRuleId,
  more: readonly (ClusterStateClaim | null)[] = [],
  counts: readonly VoterTally[] = [],
): WhyCardData {
  return { subject, rule, relatedFacts: more.filter((fact) => fact !== null), counts }
}

/**
 * Returns the latest event of a kind that satisfies `predicate`, searching back to event ID `from`. Null if there is
 * none.
 */
export function findLastEvent<K extends TraceEventKind>(
  past: PastEvents,
  kind: K,
  predicate: (event: TraceEventOf<K>) => boolean,
  from = 0,
): TraceEventOf<K> | null {
  const matches = (event: TraceEvent): boolean => event.kind === kind && predicate(event as TraceEventOf<K>)
  return past.findLast(matches, from) as TraceEventOf<K> | null
}
