import type { TraceOf } from '../../model/events/trace.ts'
import { inputText } from '../../model/input/input-text.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { Goals } from '../../model/story/goals.ts'
import type { StoryNow } from '../../model/story/now.ts'
import type { Outline } from '../../model/story/outline.ts'
import { linesTyped, type Way } from '../../model/story/own-task.ts'
import { areWritesAnswered, isWrite } from '../../model/story/writes.ts'
import { GoalWatch, type Aim } from './goal-watch.ts'

/** Plays somebody's run of a task up to its goal, at most to `until`, and counts. `given`: Inputs of its beginning. Throws `BudgetSpent`. */
export function wayOf(outline: Outline, recording: Recording, given: number, begins: Pos, until: Pos): Way {
  const service = recording.config.workload > 0 ? 'writes' : 'leader'
  const count = new Count(new Goals(outline), begins.at, service)
  const watch = new GoalWatch(recording, begins, count, outline)
  const solved = watch.solvedAt(until)
  const ends = solved ?? until
  const took = Math.max(0, ends.at - begins.at)
  const actions = recording.inputs
    .slice(0, watch.inputsDone)
    .filter((_, place) => place >= given && !watch.others.done.has(place))
    .map(({ pos, input }) => ({ after: pos.at - begins.at, text: inputText(input) }))
  const silences = count.silences.map(({ from, to }) => ({ from, to: to ?? took }))
  return {
    solved,
    took,
    actions,
    lines: linesTyped(recording, begins, ends),
    service,
    silences,
    failed: count.failed,
    lost: count.lost,
  }
}

/** The goals, and on the way to them what clients had of it. */
class Count implements Aim {
  readonly silences: { readonly from: SimMicros; to: SimMicros | null }[] = []
  failed = 0
  lost = 0
  /** Puts that had their ok, and are not known to be lost. */
  private confirmed: TraceOf<'client-done'>[] = []
  private seen: number | null = null

  constructor(
    private readonly goals: Goals,
    private readonly begins: SimMicros,
    private readonly service: Way['service'],
  ) {}

  get areReached(): boolean {
    return this.goals.areReached
  }

  get parts(): readonly boolean[] {
    return this.goals.parts
  }

  look(now: StoryNow): void {
    this.goals.look(now)
    const after = now.m.at - this.begins
    const last = this.silences.at(-1)
    const isServed = this.service === 'writes' ? areWritesAnswered(now.m) : now.m.leader !== null
    if (last?.to === null) last.to = isServed ? after : null
    else if (!isServed) this.silences.push({ from: after, to: null })
    const done = now.m.told('client-done')
    const fresh = done.slice(this.seen ?? done.length)
    this.failed += fresh.filter(({ what, status }) => isWrite(what) && status !== 'ok').length
    for (const end of done.slice(this.seen ?? 0))
      if (end.what.verb === 'put' && end.status === 'ok') this.confirm(end, now)
    this.seen = done.length
  }

  private confirm(put: TraceOf<'client-done'>, { m }: StoryNow): void {
    if (put.revision <= (this.confirmed.at(-1)?.revision ?? 0)) {
      const sent = m.told('client-sent').findLast(({ request }) => request === put.request)?.id ?? 0
      const kept = this.confirmed.filter(({ id, revision }) => id > sent || revision < put.revision)
      if (this.seen !== null) this.lost += this.confirmed.length - kept.length
      this.confirmed = kept
    }
    this.confirmed.push(put)
  }
}
