import type { Name } from '../../name.ts'
import type { TraceEvent } from '../../events/trace.ts'

/**
 * What lenses tell of a whole run, however much happened since: what the servers log, and the changes of the members
 * that clients asked for.
 */
export type ChronicleEvent = Extract<
  TraceEvent,
  { readonly kind: 'log-line' | 'member-refused' | 'client-sent' | 'client-done' }
>

/** So many of each member's lines are kept, and of what is no line. */
const KEPT = 600

/** The newest: a server that writes much pushes out nobody else's lines, and no change that was asked for. */
export function newestOfEach(events: readonly ChronicleEvent[]): readonly ChronicleEvent[] {
  const counts = new Map<Name | null, number>()
  const isKept = (event: ChronicleEvent): boolean => {
    const whose = event.kind === 'log-line' ? event.member : null
    const count = (counts.get(whose) ?? 0) + 1
    counts.set(whose, count)
    return count <= KEPT
  }
  return events.toReversed().filter(isKept).reverse()
}
