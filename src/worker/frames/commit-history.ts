import type { TermAndIndex } from '../../model/raft-state.ts'
import type { CommittedEntryRange, CommittedLogView, LostEntryRange } from '../../model/frames/world.ts'
import type { WriteOutcome } from '../../model/claims/claim.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import { findCommittedEntryRange } from '../../model/frames/entry-status.ts'
import { partitionPoint } from '../../base/partition-point.ts'

const NOTHING_COMMITTED: CommittedLogView = { last: 0, runs: [], lost: [] }

/**
 * The entries that a run has committed, built from its events in order. Each query takes the trace ID up to which it
 * looks. Invariant: every list is sorted by trace ID, so forking a run only needs a truncation.
 */
export class CommitHistory {
  private commits: (CommittedLogView & { readonly id: number })[] = []
  private revisions: Pick<TraceEventOf<'applied'>, 'id' | 'at' | 'index' | 'term' | 'revision'>[] = []
  private elected: Pick<TraceEventOf<'role'>, 'id' | 'term' | 'member'>[] = []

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
        if (event.to === 'leader') this.elected.push(event)
        return
      case 'committed':
        return this.commit(event)
      case 'applied': {
        const { id, at, index, term, revision } = event
        if (index > (this.revisions.at(-1)?.index ?? 0))
          this.revisions.push({ id, at, index, term, revision })
        return
      }
      default:
        return
    }
  }

  /** Discards event `id` and all later events. */
  truncateFrom(id: number): void {
    const before = (one: { readonly id: number }): boolean => one.id < id
    this.commits = this.commits.filter(before)
    this.revisions = this.revisions.filter(before)
    this.elected = this.elected.filter(before)
  }

  /** Discards what only queries about the events before `id` need. */
  forgetBefore(id: number): void {
    for (const list of [this.commits, this.revisions])
      list.splice(0, partitionPoint<{ readonly id: number }>(list, (one) => one.id < id) - 1)
    // Later commits are of this term or of a later one.
    const oldestTerm = this.viewAt(id).runs.at(-1)?.term ?? 0
    this.elected = this.elected.filter((win) => win.id >= id || win.term >= oldestTerm)
  }

  clone(): CommitHistory {
    const copy = new CommitHistory()
    copy.commits = this.commits.slice()
    copy.revisions = this.revisions.slice()
    copy.elected = this.elected.slice()
    return copy
  }

  /** Returns the log as of the events before trace ID `until`. */
  viewAt(until: number): CommittedLogView {
    return this.commits[partitionPoint(this.commits, ({ id }) => id < until) - 1] ?? NOTHING_COMMITTED
  }

  /** Returns the trace ID of the first entry applied after time `at`, or Infinity if there is none. */
  settledBy(at: SimMicros): number {
    return this.revisions[partitionPoint(this.revisions, (one) => one.at <= at)]?.id ?? Infinity
  }

  /** Returns the outcome of a request's entry. Null if it is undecided, or ambiguous because histories diverged. */
  outcomeOf(request: number, { index, term }: TermAndIndex, until: number): WriteOutcome | null {
    const committed = this.viewAt(until)
    const run = findCommittedEntryRange(committed, index)
    const position = partitionPoint(this.revisions, (one) => one.index < index)
    const made = this.revisions[position]
    if (run === null || made?.index !== index || made.id >= until) return null
    if (this.hadTwoLeaders(term, until) || this.hadTwoLeaders(run.term, until)) return null
    // Revisions are recorded only for the first entry applied at each index.
    const isOfAnother = (one: TermAndIndex | undefined): boolean =>
      one !== undefined && one.term !== (findCommittedEntryRange(committed, one.index)?.term ?? one.term)
    if (run.term === term && [made, this.revisions[position - 1]].some(isOfAnother)) return null
    return {
      kind: 'write-outcome',
      request,
      index,
      term,
      outcome: run.term === term ? 'committed' : 'superseded',
      // An empty store is at revision 1.
      revision: made.revision === (this.revisions[position - 1]?.revision ?? 1) ? 0 : made.revision,
      leader: run.leader,
      leaderTerm: run.term,
    }
  }

  /** Returns whether a term had two leaders, in which case index and term do not identify an entry. */
  private hadTwoLeaders(term: number, until: number): boolean {
    return this.elected.filter((win) => win.term === term && win.id < until).length > 1
  }

  /**
   * Records a leader's commit. A new leader may recommit entries it did not know were committed; those are not recorded
   * again.
   */
  private commit({ id, leads, member, term, to, runs }: TraceEventOf<'committed'>): void {
    if (!leads) return
    const { last, runs: known, lost } = this.commits.at(-1) ?? NOTHING_COMMITTED
    // A cluster that is restored from a backup, or has lost its disks, uses the same terms again for other entries.
    const electedId = this.elected.findLast((win) => win.term === term)?.id ?? -1
    const reusesTerm = (this.commits.at(-1)?.id ?? 0) < electedId && known.some((run) => run.term === term)
    // With a disabled rule or a disk that lost acknowledged data, members may commit different entries at the same
    // index.
    const forgotten = runs.find(
      (run) =>
        run.index <= last &&
        ((reusesTerm && run.term === term) ||
          (findCommittedEntryRange({ last, runs: known }, run.index)?.term ?? 0) !== run.term),
    )
    const kept = forgotten === undefined ? known : known.filter(({ index }) => index < forgotten.index)
    const from = forgotten === undefined ? last : forgotten.index - 1
    if (to <= from) return
    const leaderOfTerm = (made: number): Name | null => {
      if (made === term) return member
      return this.hadTwoLeaders(made, id)
        ? null
        : (this.elected.find((win) => win.term === made)?.member ?? null)
    }
    const fresh = [...findRecoveredEntries(lost, from + 1, runs[0]?.index ?? 0, term), ...runs]
      .filter((_, i, all) => (all[i + 1]?.index ?? to + 1) > from + 1)
      .map(({ index, term }) => ({
        index: Math.max(index, from + 1),
        term,
        leader: leaderOfTerm(term),
      }))
      .filter((run, i) => i > 0 || run.term !== kept.at(-1)?.term || run.leader !== kept.at(-1)?.leader)
    this.commits.push({
      id,
      last: to,
      runs: fresh.length === 0 ? kept : [...kept, ...fresh],
      lost:
        forgotten === undefined
          ? lost
          : // A lost entry of the leader's own term could not be told from the one that takes its place.
            [...lost, ...markLostFrom(from + 1, last, known, { leader: member, term })].filter(
              (range) => !reusesTerm || range.term !== term,
            ),
    })
  }
}

/**
 * Returns the terms of lost entries in [`from`, `to`) that come back when a leader that still has them commits beyond
 * them.
 */
function findRecoveredEntries(
  lost: readonly LostEntryRange[],
  from: number,
  to: number,
  leaderTerm: number,
): readonly TermAndIndex[] {
  const found: TermAndIndex[] = []
  for (let index = from; lost.length > 0 && index < to; index++) {
    const run = lost.findLast((one) => one.from <= index && index <= one.to && one.term <= leaderTerm)
    if (run !== undefined && run.term !== found.at(-1)?.term) found.push({ index, term: run.term })
  }
  return found
}

/** Marks the committed ranges from `index` through `last` as lost to the leader `by`. */
function markLostFrom(
  index: number,
  last: number,
  runs: readonly CommittedEntryRange[],
  by: LostEntryRange['by'],
): readonly LostEntryRange[] {
  return runs
    .map(({ index: from, term }, i) => ({
      from: Math.max(from, index),
      to: (runs[i + 1]?.index ?? last + 1) - 1,
      term,
      by,
    }))
    .filter(({ from, to }) => from <= to)
}
