import type { Name } from '../name.ts'
import type { TraceEvent, TraceEventOf } from '../events/trace.ts'

/** A line of a member's server log. The newest lines are kept however old they are. */
export type ServerLogLine = TraceEventOf<'log-line'>

export function isServerLogLine(event: TraceEvent): event is ServerLogLine {
  return event.kind === 'log-line'
}

const MAX_LINES_PER_MEMBER = 600

/** Keeps the newest lines per member, so that a noisy server cannot evict those of the others. */
export function trimServerLog(events: readonly ServerLogLine[]): readonly ServerLogLine[] {
  const counts = new Map<Name, number>()
  const isKept = ({ member }: ServerLogLine): boolean => {
    const count = (counts.get(member) ?? 0) + 1
    counts.set(member, count)
    return count <= MAX_LINES_PER_MEMBER
  }
  return events.toReversed().filter(isKept).reverse()
}
