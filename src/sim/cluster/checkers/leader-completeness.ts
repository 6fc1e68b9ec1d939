import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
  hasStoredEntry,
  isCoveredBySnapshot,
  storedEntryTerm,
} from './checker.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/name.ts'
import type { Simulation } from '../simulation.ts'

const NAME = 'leader-completeness'
const EVENT_KINDS = ['applied', 'committed', 'role'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Leader Completeness (Raft paper, figure 3), checked at each election. It compares the term in which an entry was
 * committed, not the entry's own term, because a paused process may learn late that it won an older term.
 */
export const leaderCompletenessChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: () => checker(new CommittedLog()),
}

function checker(log: CommittedLog): InvariantChecker<ObservedKind> {
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        log.record(event, sim)
        if (event.kind !== 'role' || event.to !== 'leader') continue
        const member = sim.member(event.member)
        if (member.server === null) continue
        for (let index = member.server.node.storage.firstIndex(); index <= log.lastIndex; index++) {
          const term = log.term(index)
          if (term === 0 || log.committedIn(index) >= event.term || hasStoredEntry(member, index, term))
            continue
          const damage = {
            kind: 'entry-missing',
            member: event.member,
            leaderTerm: event.term,
            index,
            term,
          } as const
          found.push(createViolation(NAME, event, { members: [event.member], index, term, damage }))
          break
        }
      }
      return found
    },
    clone: () => checker(log.clone()),
  }
}

/** Consecutive entries from index `from` on that have the same term and were committed in the same term. */
interface CommittedRun {
  readonly from: number
  readonly term: number
  /** Term of the leader that first committed them. Higher than `term` if an earlier leader appended them. */
  readonly committedIn: number
}

/** The term of each entry that a leader was observed to commit, by index, up to `lastIndex`. Run-length encoded. */
export class CommittedLog {
  private runs: readonly CommittedRun[] = []
  private last = 0

  /** Highest index observed to be committed. */
  get lastIndex(): number {
    return this.last
  }

  /** Returns the term of a committed entry, or 0 if it is not known yet. */
  term(index: number): number {
    return this.runAt(index)?.term ?? 0
  }

  /** Returns the term in which an entry was committed, or 0 if it is not known. */
  committedIn(index: number): number {
    return this.runAt(index)?.committedIn ?? 0
  }

  /**
   * Records the entries that `event` commits, reading their terms from the leader's log. Terms of entries compacted in
   * the same step are filled in when a member applies them. `compacted` returns the term of an entry compacted earlier,
   * or 0.
   */
  record(event: TraceEvent, sim: Simulation, compacted?: (member: Name, index: number) => number): void {
    if (event.kind === 'applied') this.fillInTerm(event.index, event.term)
    if (event.kind !== 'committed' || !event.leads) return
    const member = sim.member(event.member)
    for (let index = this.last + 1; index <= event.to; index++) {
      // A leader can commit an entry that its followers have stored before it is on its own disk.
      const term = member.server?.node.term(index) ?? storedEntryTerm(member, index)
      if (term === 0 && !isCoveredBySnapshot(member, index)) return
      const run = {
        from: index,
        term: term || (compacted?.(event.member, index) ?? 0),
        committedIn: event.term,
      }
      if (!isContinuation(run, this.runs.at(-1))) this.runs = [...this.runs, run]
      this.last = index
    }
  }

  /** Discards entries from `index` on, after data loss on disk has let the cluster commit different ones. */
  truncateFrom(index: number): void {
    this.last = Math.min(this.last, index - 1)
    this.runs = this.runs.filter(({ from }) => from < index)
  }

  clone(): CommittedLog {
    const copy = new CommittedLog()
    copy.runs = this.runs
    copy.last = this.last
    return copy
  }

  private runAt(index: number): CommittedRun | undefined {
    return index > this.last ? undefined : this.runs.findLast(({ from }) => from <= index)
  }

  private fillInTerm(index: number, term: number): void {
    const run = this.runAt(index)
    if (run?.term !== 0) return
    const after = this.runAt(index + 1)
    this.runs = [
      ...this.runs.filter(({ from }) => from < index),
      { ...run, from: index, term },
      ...(after === undefined ? [] : [{ ...after, from: index + 1 }]),
      ...this.runs.filter(({ from }) => from > index + 1),
    ].filter((one, i, all) => !isContinuation(one, all[i - 1]))
  }
}

function isContinuation(run: CommittedRun, before: CommittedRun | undefined): boolean {
  return run.term === before?.term && run.committedIn === before.committedIn
}
