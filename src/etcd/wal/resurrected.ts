import type { TermAndIndex } from '../../model/raft-state.ts'

/**
 * Counts the entries that `ReadAll` returns although Raft had discarded them (etcd issue 22442). It skips every record at or
 * before its snapshot, and with it the truncation that the record stands for. Give this the same records, in order.
 */
export class ResurrectedEntryCounter {
  private readonly start: TermAndIndex
  /** The number of such entries. They are the first ones after the snapshot. */
  count = 0
  /** The number of entries that `ReadAll` has collected, and the term of the first. */
  private length = 0
  private firstTerm = 0
  /** The term of the latest entry that has the snapshot's index, or null if that is in an earlier segment. */
  private termAtStart: number | null = null

  constructor(start: TermAndIndex) {
    this.start = start
  }

  addEntry(index: number, term: number): void {
    const before = index - this.start.index - 1
    if (before === -1) this.termAtStart = term
    if (before === 0) this.firstTerm = term
    this.count = before < 0 ? this.length : Math.min(this.count, before)
    if (before >= 0) this.length = before + 1
  }

  /** A leader's snapshot that does not match the log replaces all of it, but leaves only this record. */
  addSnapshot(index: number, term: number): void {
    if (index !== this.start.index) return
    if ((this.termAtStart ?? term) !== term || this.firstTerm < term) this.count = this.length
    this.termAtStart = term
  }
}
