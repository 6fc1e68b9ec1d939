import type { FoldedLine } from '../../model/protocol/view/drill.ts'
import type { TraceOf } from '../../model/events/trace.ts'

/** What servers wrote: a line that comes again and again, with other numbers in it, is one. */
export class FoldedLines {
  private readonly lines = new Map<string, FoldedLine>()

  add({ member, text, at }: Pick<TraceOf<'log-line'>, 'member' | 'text' | 'at'>): void {
    const key = `${member} ${text.replace(/\d+/g, '#')}`
    const count = (this.lines.get(key)?.count ?? 0) + 1
    this.lines.delete(key)
    this.lines.set(key, { member, text, at, count })
  }

  /** In the order in which each was written last; the last `most` of them. */
  last(most: number): readonly FoldedLine[] {
    return [...this.lines.values()].slice(-most)
  }
}
