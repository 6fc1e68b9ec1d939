import type { GroupedLogLine } from '../model/symptoms.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'

/** Collects server log lines, merging a member's repeated lines that differ only in their numbers. */
export class RepeatedLogLineGrouper {
  constructor(private readonly lines = new Map<string, GroupedLogLine>()) {}

  add({ member, text, at }: Pick<TraceEventOf<'log-line'>, 'member' | 'text' | 'at'>): void {
    const key = `${member} ${text.replace(/\d+/g, '#')}`
    const count = (this.lines.get(key)?.count ?? 0) + 1
    this.lines.delete(key)
    this.lines.set(key, { member, text, at, count })
  }

  /** Returns the last `count` lines, ordered by their latest occurrence. */
  last(count: number): readonly GroupedLogLine[] {
    return [...this.lines.values()].slice(-count)
  }

  clone(): RepeatedLogLineGrouper {
    return new RepeatedLogLineGrouper(new Map(this.lines))
  }
}
