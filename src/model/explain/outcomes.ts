import type { LogPoint } from '../pb/raft-state.ts'
import type { CommittedRun, CommittedView, LostRun } from '../protocol/view/world.ts'
import type { WriteCame } from '../claims/claim.ts'
import type { Name } from '../input/input.ts'
import type { SimMicros } from '../position.ts'
import type { TraceEvent, TraceOf } from '../events/trace.ts'

const NOTHING_COMMITTED: CommittedView = { last: 0, runs: [], lost: [] }

/**
 * What became of what clients wrote, gathered once from the events of a whole run, in order. Each question names the trace id up to
 * which it is answered. Invariant: every list ascends by trace id, so that a fork is a cut.
 */
export class Outcomes {
  private writes: (LogPoint & { readonly id: number; readonly request: number })[] = []
  private commits: (CommittedView & { readonly id: number })[] = []
  private revisions: Pick<TraceOf<'applied'>, 'id' | 'at' | 'index' | 'term' | 'revision'>[] = []
  private elected: { readonly id: number; readonly term: number }[] = []
  private readonly leaders = new Map<number, Name>()

  observe(event: TraceEvent): void {
    switch (event.kind) {
      case 'started':
        if (this.commits.length === 0 && event.commit > 0 && !event.restart)
          this.commits.push({
            id: event.id,
            last: event.commit,
            runs: [{ index: 1, term: 1, leader: null }],
            lost: [],
          })
        return
      case 'role':
        if (event.to !== 'leader') return
        this.leaders.set(event.term, event.member)
        this.elected.push(event)
        return
      case 'appended':
        for (const { index, term, asked } of event.entries)
          if (asked !== undefined) this.writes.push({ id: event.id, request: asked.request, index, term })
        return
      case 'committed':
        return this.commit(event)
      case 'applied':
        if (event.index > (this.revisions.at(-1)?.index ?? 0)) this.revisions.push(event)
        return
      default:
        return
    }
  }

  /** Forgets the event `id` and all after it. */
  cut(id: number): void {
    const before = (one: { readonly id: number }): boolean => one.id < id
    this.writes = this.writes.filter(before)
    this.commits = this.commits.filter(before)
    this.revisions = this.revisions.filter(before)
    this.elected = this.elected.filter(before)
  }

  clone(): Outcomes {
    const copy = new Outcomes()
    copy.writes = this.writes.slice()
    copy.commits = this.commits.slice()
    copy.revisions = this.revisions.slice()
    copy.elected = this.elected.slice()
    for (const [term, leader] of this.leaders) copy.leaders.set(term, leader)
    return copy
  }

  /** What was committed by the events before `until`. */
  committed(until: number): CommittedView {
    return this.commits[countBefore(this.commits, ({ id }) => id < until) - 1] ?? NOTHING_COMMITTED
  }

  /** The entry that a leader made of a request; null when none did. */
  entryOf(request: number, until: number): LogPoint | null {
    const place = this.writes.findLastIndex((write) => write.request === request && write.id < until)
    return this.writes[place] ?? null
  }

  /** Trace id behind all that had been settled by a time. */
  settledBy(at: SimMicros): number {
    return this.revisions[countBefore(this.revisions, (one) => one.at <= at)]?.id ?? Infinity
  }

  /** What became of a client's write; null while that is open, when it never entered a log, or where two histories leave it in doubt. */
  came(request: number, until: number): WriteCame | null {
    const entry = this.entryOf(request, until)
    if (entry === null) return null
    const { index, term } = entry
    const committed = this.committed(until)
    const run = runAt(committed, index)
    const place = countBefore(this.revisions, (one) => one.index < index)
    const made = this.revisions[place]
    if (run === null || made?.index !== index || made.id >= until) return null
    if (this.hadTwoLeaders(term, until) || this.hadTwoLeaders(run.term, until)) return null
    // Revisions are known of the entries that were applied first at each index.
    const isOfAnother = (one: LogPoint | undefined): boolean =>
      one !== undefined && one.term !== (runAt(committed, one.index)?.term ?? one.term)
    if (run.term === term && [made, this.revisions[place - 1]].some(isOfAnother)) return null
    return {
      kind: 'came',
      request,
      index,
      term,
      came: run.term === term ? 'committed' : 'struck',
      revision: made.revision === this.revisions[place - 1]?.revision ? 0 : made.revision,
      leader: run.leader,
      leaderTerm: run.term,
    }
  }

  /** In such a term an index does not name one entry. */
  private hadTwoLeaders(term: number, until: number): boolean {
    return this.elected.filter((win) => win.term === term && win.id < until).length > 1
  }

  /** A new leader commits again what it had not heard of; only what nobody committed before is new. */
  private commit({ id, leads, member, term, to, runs }: TraceOf<'committed'>): void {
    if (!leads) return
    const { last, runs: known, lost } = this.commits.at(-1) ?? NOTHING_COMMITTED
    // Members that lack a rule, or whose disks lost what they were trusted with, may agree on something else.
    const forgotten = runs.find(
      (run) => run.index <= last && (runAt({ last, runs: known }, run.index)?.term ?? 0) !== run.term,
    )
    const kept = forgotten === undefined ? known : known.filter(({ index }) => index < forgotten.index)
    const from = forgotten === undefined ? last : forgotten.index - 1
    if (to <= from) return
    const makerOf = (made: number): Name | null => {
      if (made === term) return member
      return this.hadTwoLeaders(made, id) ? null : (this.leaders.get(made) ?? null)
    }
    const fresh = [...foundAgain(lost, from + 1, runs[0]?.index ?? 0, term), ...runs]
      .filter((_, i, all) => (all[i + 1]?.index ?? to + 1) > from + 1)
      .map(({ index, term }) => ({
        index: Math.max(index, from + 1),
        term,
        leader: makerOf(term),
      }))
      .filter((run, i) => i > 0 || run.term !== kept.at(-1)?.term || run.leader !== kept.at(-1)?.leader)
    this.commits.push({
      id,
      last: to,
      runs: fresh.length === 0 ? kept : [...kept, ...fresh],
      lost:
        forgotten === undefined
          ? lost
          : [...lost, ...lostFrom(from + 1, last, known, { leader: member, term })],
    })
  }
}

/** The run that holds a committed entry; null for one that is not committed, or was before the run began. */
export function runAt(
  { last, runs }: Pick<CommittedView, 'last' | 'runs'>,
  index: number,
): CommittedRun | null {
  return index > last ? null : (runs.findLast((run) => run.index <= index) ?? null)
}

/** How an entry that had been committed was lost; null for any other. */
export function lostAt({ lost }: CommittedView, index: number, term: number): LostRun | null {
  return lost.findLast((run) => run.term === term && run.from <= index && index <= run.to) ?? null
}

/** A leader goes on behind what it had committed before, and others lost in between: the entries `from` up to `to`, without that. */
function foundAgain(
  lost: readonly LostRun[],
  from: number,
  to: number,
  leaderTerm: number,
): readonly LogPoint[] {
  const found: LogPoint[] = []
  for (let index = from; lost.length > 0 && index < to; index++) {
    const run = lost.findLast((one) => one.from <= index && index <= one.to && one.term <= leaderTerm)
    if (run !== undefined && run.term !== found.at(-1)?.term) found.push({ index, term: run.term })
  }
  return found
}

/** The committed runs from an index on, up to the last entry, as `by` has lost them. */
function lostFrom(
  index: number,
  last: number,
  runs: readonly CommittedRun[],
  by: LostRun['by'],
): readonly LostRun[] {
  return runs
    .map(({ index: from, term }, i) => ({
      from: Math.max(from, index),
      to: (runs[i + 1]?.index ?? last + 1) - 1,
      term,
      by,
    }))
    .filter(({ from, to }) => from <= to)
}

/** How many leading items satisfy `is`, which holds for a prefix. */
function countBefore<T>(items: readonly T[], is: (item: T) => boolean): number {
  let [low, high] = [0, items.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (is(items[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
