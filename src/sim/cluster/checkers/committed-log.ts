import type { TraceEvent } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/input/input.ts'
import type { Simulation } from '../simulation.ts'
import { isCoveredBySnapshot, storedEntryTerm } from './stored-log.ts'

/** The term of each entry that a leader was observed to commit, by index, up to `lastIndex`. */
export class CommittedLog {
  private terms: number[] = [0]
  /**
   * Term of the leader that first committed each entry. Higher than the entry's term if an earlier leader appended it.
   */
  private commitTerms: number[] = [0]

  /** Highest index observed to be committed. */
  get lastIndex(): number {
    return this.terms.length - 1
  }

  /** Returns the term of a committed entry, or 0 if it is not known yet. */
  term(index: number): number {
    return this.terms[index] ?? 0
  }

  /** Returns the term in which an entry was committed, or 0 if it is not known. */
  committedIn(index: number): number {
    return this.commitTerms[index] ?? 0
  }

  /**
   * Records the entries that `event` commits, reading their terms from the leader's log. Terms of entries compacted in
   * the same step are filled in when a member applies them. `compacted` returns the term of an entry compacted earlier,
   * or 0.
   */
  record(event: TraceEvent, sim: Simulation, compacted?: (member: Name, index: number) => number): void {
    if (event.kind === 'applied' && this.terms[event.index] === 0) this.terms[event.index] = event.term
    if (event.kind !== 'committed' || !event.leads) return
    const member = sim.member(event.member)
    for (let index = this.terms.length; index <= event.to; index++) {
      // A leader can commit an entry that its followers have stored before it is on its own disk.
      const term = member.server?.node.term(index) ?? storedEntryTerm(member, index)
      if (term === 0 && !isCoveredBySnapshot(member, index)) return
      this.terms.push(term || (compacted?.(event.member, index) ?? 0))
      this.commitTerms.push(event.term)
    }
  }

  /** Discards entries from `index` on, after data loss on disk has let the cluster commit different ones. */
  truncateFrom(index: number): void {
    this.terms.length = Math.min(this.terms.length, index)
    this.commitTerms.length = this.terms.length
  }

  clone(): CommittedLog {
    const copy = new CommittedLog()
    copy.terms = this.terms.slice()
    copy.commitTerms = this.commitTerms.slice()
    return copy
  }
}
