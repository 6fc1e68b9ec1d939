import { partitionPoint } from '../../base/partition-point.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import type { StoryCondition } from '../../story/conditions/parse-condition.ts'
import type { PlaythroughItem } from '../../story/page/outline.ts'
import type { ParsedStoryLine } from '../../story/page/script-line.ts'

/** This many upcoming conditions are tested before each line, which bounds the work for an untrusted story. */
const MAX_LOOKAHEAD = 4

/** Follows the `wait until` conditions of one playthrough, to find those that are true too early. */
export class WaitTracker {
  private readonly items: readonly PlaythroughItem[]
  private readonly waits: readonly { readonly index: number; readonly condition: StoryCondition }[]
  /** The last line that began while each condition was false. */
  private readonly causes = new Map<StoryCondition, ParsedStoryLine>()
  /** The step's next condition, and whether it has been false since the previous wait. */
  private next: { readonly condition: StoryCondition; wasFalse: boolean } | null = null

  constructor(items: readonly PlaythroughItem[], skipLine: number | undefined) {
    this.items = items
    this.waits = items.flatMap((item, index) =>
      item.kind === 'line' && item.action.kind === 'wait' && item.line !== skipLine
        ? { index, condition: item.action.condition }
        : [],
    )
  }

  /** Whether the step's next condition has been false since the previous wait. */
  get wasFalse(): boolean {
    return this.next?.wasFalse === true
  }

  /** Starts tracking the step's next condition, from item `index` on. */
  trackNext(index: number, now: StoryEvalContext): void {
    const [wait] = this.listUpcoming(index)
    const isInStep =
      wait !== undefined && this.items.slice(index, wait.index).every(({ kind }) => kind === 'line')
    this.next = isInStep ? { condition: wait.condition, wasFalse: false } : null
    this.update(now)
  }

  /** Call it after every simulation step. */
  update(now: StoryEvalContext): void {
    if (this.next !== null) this.next.wasFalse ||= !this.next.condition.test(now)
  }

  /** Call it before each line that can change the cluster. */
  startLine(line: ParsedStoryLine, index: number, now: StoryEvalContext): void {
    for (const { condition } of this.listUpcoming(index + 1))
      if (!condition.test(now)) this.causes.set(condition, line)
  }

  /** Returns the line during which a condition became true, if that is known. */
  findCause(condition: StoryCondition): ParsedStoryLine | undefined {
    return this.causes.get(condition)
  }

  private listUpcoming(from: number): WaitTracker['waits'] {
    const first = partitionPoint(this.waits, ({ index }) => index < from)
    return this.waits.slice(first, first + MAX_LOOKAHEAD)
  }
}
