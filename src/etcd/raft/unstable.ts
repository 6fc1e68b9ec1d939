import type { TermAndIndex } from '../../model/raft-state.ts'
import { assert } from '../../base/assert.ts'
import type { Entry, Snapshot } from '../pb/raftpb.ts'
import { ContiguousEntries } from './entry-seq.ts'
import type { RaftEventBuffer } from './journal.ts'

/**
 * The part of a Raft log that is not yet in stable storage: an optional snapshot, then entries from `offset` on.
 * Entries below `offsetInProgress` were returned in a Ready and are being written. An entry here shadows a stable entry
 * with the same index until that is overwritten.
 */
export class UnstableLog {
  private readonly journal: RaftEventBuffer
  private pending: Snapshot | null
  private entries: ContiguousEntries
  private inProgress: number
  private snapshotInProgress: boolean

  private constructor(
    journal: RaftEventBuffer,
    pending: Snapshot | null,
    entries: ContiguousEntries,
    inProgress: number,
    snapshotInProgress: boolean,
  ) {
    this.journal = journal
    this.pending = pending
    this.entries = entries
    this.inProgress = inProgress
    this.snapshotInProgress = snapshotInProgress
  }

  static startingAt(journal: RaftEventBuffer, offset: number): UnstableLog {
    return new UnstableLog(journal, null, ContiguousEntries.startingAt(offset), offset, false)
  }

  clone(journal: RaftEventBuffer): UnstableLog {
    return new UnstableLog(
      journal,
      this.pending,
      this.entries.clone(),
      this.inProgress,
      this.snapshotInProgress,
    )
  }

  get snapshot(): Snapshot | null {
    return this.pending
  }

  get offset(): number {
    return this.entries.first
  }

  get offsetInProgress(): number {
    return this.inProgress
  }

  get length(): number {
    return this.entries.length
  }

  firstIndex(): number | null {
    return this.pending === null ? null : this.pending.metadata.index + 1
  }

  lastIndex(): number | null {
    if (this.entries.length > 0) return this.entries.end - 1
    return this.pending === null ? null : this.pending.metadata.index
  }

  term(index: number): number | null {
    if (index < this.entries.first) {
      return this.pending !== null && this.pending.metadata.index === index
        ? this.pending.metadata.term
        : null
    }
    return index < this.entries.end ? this.entries.at(index).term : null
  }

  /** Returns the entries that have not been included in a Ready yet. */
  nextEntries(): readonly Entry[] {
    return this.entries.slice(this.inProgress, this.entries.end)
  }

  hasNextEntries(): boolean {
    return this.inProgress < this.entries.end
  }

  nextSnapshot(): Snapshot | null {
    return this.snapshotInProgress ? null : this.pending
  }

  /** Marks all entries and the snapshot as being written. */
  acceptInProgress(): void {
    if (this.entries.length > 0) this.inProgress = this.entries.end
    if (this.pending !== null) this.snapshotInProgress = true
  }

  /** Marks the entries up to `last` as persisted. Does nothing if that entry was overwritten in the meantime. */
  stableTo(last: TermAndIndex): void {
    const term = this.term(last.index)
    if (term === null) {
      this.journal.info(`entry at index ${last.index} missing from unstable log; ignoring`)
      return
    }
    if (last.index < this.entries.first) {
      this.journal.info(`entry at index ${last.index} matched unstable snapshot; ignoring`)
      return
    }
    if (term !== last.term) {
      this.journal.info(
        `entry at (index,term)=(${last.index},${last.term}) mismatched with ` +
          `entry at (${last.index},${term}) in unstable log; ignoring`,
      )
      return
    }
    this.entries.dropBefore(last.index + 1)
    this.inProgress = Math.max(this.inProgress, this.entries.first)
  }

  stableSnapTo(index: number): void {
    if (this.pending === null || this.pending.metadata.index !== index) return
    this.pending = null
    this.snapshotInProgress = false
  }

  restore(snapshot: Snapshot): void {
    this.entries = ContiguousEntries.startingAt(snapshot.metadata.index + 1)
    this.inProgress = this.entries.first
    this.pending = snapshot
    this.snapshotInProgress = false
  }

  /** Appends entries, replacing any from the first new index on. */
  truncateAndAppend(entries: readonly Entry[]): void {
    const head = entries[0]
    if (head === undefined) return
    const from = head.index
    if (from !== this.entries.end) {
      if (from <= this.entries.first) {
        this.journal.info(`replace the unstable entries from index ${from}`)
        this.entries = ContiguousEntries.startingAt(from)
        this.inProgress = from
      } else {
        assert(from < this.entries.end, 'no gap between the unstable entries and the new ones')
        this.journal.info(`truncate the unstable entries before index ${from}`)
        this.entries.truncate(from)
        // Writes in progress below `from` remain valid. Entries from there on must be written again.
        this.inProgress = Math.min(this.inProgress, from)
      }
    }
    this.entries.pushAll(entries)
  }

  slice(low: number, high: number): readonly Entry[] {
    return this.entries.slice(low, high)
  }
}
