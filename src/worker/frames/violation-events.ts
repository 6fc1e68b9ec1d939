import type { TraceEvent } from '../../model/events/trace.ts'
import type { FoundViolation } from '../seekable-run.ts'

/**
 * Converts invariant violations to events for the feed and captions. The trace has none, because checking must not
 * affect a run. Their IDs are fractions between those of the trace.
 */
export function violationsToTraceEvents(found: readonly FoundViolation[]): readonly TraceEvent[] {
  return found.map(({ pos, violation }, i) => {
    const { event, invariant, members, index, term, detail } = violation
    const facts = { kind: 'violation', invariant, members, index, term, detail } as const
    return { id: event + (i + 1) / 1024, at: pos.at, seq: pos.seq, cause: event, ...facts }
  })
}
