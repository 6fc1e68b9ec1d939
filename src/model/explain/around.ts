import type { LogPoint } from '../pb/raft-state.ts'
import type { World } from '../protocol/view/world.ts'
import type { Card, Rule } from '../claims/card.ts'
import type { Claim, Count, Fact, WriteCame } from '../claims/claim.ts'
import type { ClusterConfig } from '../recording/config.ts'
import type { TraceEvent, TraceKind, TraceOf } from '../events/trace.ts'

/**
 * What an explanation is made of: the run as it was right after the event that is explained, and what became of it. Where the
 * reader stands in time has no part in it.
 */
export interface Around {
  readonly world: World
  readonly config: ClusterConfig
  /** Everything that happened up to the event's step, the event included. */
  readonly past: PastEvents
  /** The entry that a leader had made of a client's request by then; null when none had. */
  entryOf(request: number): LogPoint | null
  /** What became of a client's write, however much later; null when nothing did. */
  came(request: number): WriteCame | null
}

export interface PastEvents {
  readonly firstHeld: number
  readonly length: number
  at(id: number): TraceEvent
}

/** A card of claims, without those that most do not have. */
export function card(
  of: Claim,
  rule: Rule,
  more: readonly (Fact | null)[] = [],
  counts: readonly Count[] = [],
): Card {
  return { of, rule, more: more.filter((fact) => fact !== null), counts }
}

/** The newest event of a kind that `is` true of, down to `from`. */
export function findBack<K extends TraceKind>(
  past: PastEvents,
  kind: K,
  is: (event: TraceOf<K>) => boolean,
  from = past.firstHeld,
): TraceOf<K> | null {
  for (let id = past.length - 1; id >= Math.max(from, past.firstHeld); id--) {
    const event = past.at(id)
    if (event.kind === kind && is(event as TraceOf<K>)) return event as TraceOf<K>
  }
  return null
}

/** The other events of the same step. */
export function sameStep({ past }: Around, { id, at, seq }: TraceEvent): readonly TraceEvent[] {
  const events: TraceEvent[] = []
  const isSame = (event: TraceEvent): boolean => event.at === at && event.seq === seq
  for (let i = id - 1; i >= past.firstHeld && isSame(past.at(i)); i--) events.unshift(past.at(i))
  for (let i = id + 1; i < past.length && isSame(past.at(i)); i++) events.push(past.at(i))
  return events
}
