import type { TraceEvent } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/input/input.ts'
import type { Simulation } from '../simulation.ts'
import { isCovered, storedTerm } from './log-terms.ts'

/** What leaders committed, as far as anybody saw it: term by index. Entries up to `known` are in. */
export class CommittedLog {
  private terms: number[] = [0]
  /** Term of the leader that committed it first: later than the entry's own, for an older leader's entry. */
  private committers: number[] = [0]

  /** Highest index whose commitment was seen. */
  get known(): number {
    return this.terms.length - 1
  }

  /** Term of a committed entry; 0 for one that is not known (yet). */
  term(index: number): number {
    return this.terms[index] ?? 0
  }

  /** Term in which an entry was committed; 0 for one that is not known. */
  committedIn(index: number): number {
    return this.committers[index] ?? 0
  }

  /**
   * Takes in what `event` says is committed, from the log of the leader that says so. What that has compacted in the same step is
   * learnt from whoever applies it; `compacted` knows the term of what it has compacted earlier, or says 0.
   */
  learn(event: TraceEvent, sim: Simulation, compacted?: (member: Name, index: number) => number): void {
    if (event.kind === 'applied' && this.terms[event.index] === 0) this.terms[event.index] = event.term
    if (event.kind !== 'committed' || !event.leads) return
    const member = sim.member(event.member)
    for (let index = this.terms.length; index <= event.to; index++) {
      // A leader may commit what the others have stored before its own disk has it.
      const term = member.server?.node.term(index) ?? storedTerm(member, index)
      if (term === 0 && !isCovered(member, index)) return
      this.terms.push(term || (compacted?.(event.member, index) ?? 0))
      this.committers.push(event.term)
    }
  }

  /** Disks that lost what they were trusted with have agreed on something else from `index` on. */
  forgetFrom(index: number): void {
    this.terms.length = Math.min(this.terms.length, index)
    this.committers.length = this.terms.length
  }

  clone(): CommittedLog {
    const copy = new CommittedLog()
    copy.terms = this.terms.slice()
    copy.committers = this.committers.slice()
    return copy
  }
}
