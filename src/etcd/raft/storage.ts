import { assert } from '../../base/assert.ts'
import { EMPTY_HARD_STATE, type ConfState, type Entry, type HardState, type Snapshot } from '../pb/raftpb.ts'
import { entrySize } from '../pb/raftpb-codec.ts'
import { ContiguousEntries } from './entry-seq.ts'
import { limitSize } from './entry-size.ts'

/** The error for an index that has already been compacted. */
export type ErrCompacted = 'ErrCompacted'
/** The error for an index past the end of the log. */
export type ErrUnavailable = 'ErrUnavailable'
/** The error for a snapshot that is not newer than the stored one. */
export type ErrSnapOutOfDate = 'ErrSnapOutOfDate'

export const EMPTY_CONF_STATE: ConfState = {
  voters: [],
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
}

export const EMPTY_SNAPSHOT: Snapshot = {
  data: null,
  metadata: { confState: EMPTY_CONF_STATE, index: 0, term: 0 },
}

/**
 * The stable part of a Raft log, which etcd keeps in memory alongside its WAL: a snapshot, the hard state, and the
 * entries after the last compacted index, `firstIndex() - 1`, whose term is still known. It performs no I/O, and clones
 * share entries.
 */
export class MemoryStorage {
  private state: HardState = EMPTY_HARD_STATE
  private stored: Snapshot = EMPTY_SNAPSHOT
  private compactedTerm = 0
  private log = ContiguousEntries.startingAt(1)
  /** A snapshot of the currently applied state, which a leader sends instead of the stored one. Null if none is set. */
  private toSend: Snapshot | null = null

  clone(): MemoryStorage {
    const copy = new MemoryStorage()
    copy.state = this.state
    copy.stored = this.stored
    copy.compactedTerm = this.compactedTerm
    copy.log = this.log.clone()
    copy.toSend = this.toSend
    return copy
  }

  get hardState(): HardState {
    return this.state
  }

  /** The stored snapshot's ConfState, from which a starting node takes its configuration. */
  get confState(): ConfState {
    return this.stored.metadata.confState
  }

  /** Overrides the ConfState, for a restart that gets its configuration from somewhere other than the snapshot. */
  setConfState(confState: ConfState): void {
    this.stored = { ...this.stored, metadata: { ...this.stored.metadata, confState } }
  }

  firstIndex(): number {
    return this.log.first
  }

  lastIndex(): number {
    return this.log.end - 1
  }

  /** Returns the term of an entry. Terms are available for [firstIndex() - 1, lastIndex()]. */
  term(index: number): number | ErrCompacted | ErrUnavailable {
    if (index < this.log.first - 1) return 'ErrCompacted'
    if (index >= this.log.end) return 'ErrUnavailable'
    return index === this.log.first - 1 ? this.compactedTerm : this.log.at(index).term
  }

  /** Returns the entries in [low, high), limited to `maxSize` bytes but always at least one. */
  entries(low: number, high: number, maxSize: number, sizeOf = entrySize): readonly Entry[] | ErrCompacted {
    if (low < this.log.first) return 'ErrCompacted'
    assert(high <= this.log.end, `entries' hi(${high}) is out of bound lastindex(${this.lastIndex()})`)
    return limitSize(this.log.slice(low, high), maxSize, sizeOf)
  }

  /** Returns the snapshot that a leader would send now. It is empty (index 0) if there is none. */
  snapshot(): Snapshot {
    return this.toSend ?? this.stored
  }

  /** Sets the snapshot that a leader sends. Null reverts to the stored snapshot. */
  setSnapshotToSend(snapshot: Snapshot | null): void {
    this.toSend = snapshot
  }

  setHardState(state: HardState): void {
    this.state = state
  }

  /** Appends entries, overwriting any from the first new index on. Entries that are already compacted are skipped. */
  append(entries: readonly Entry[]): void {
    const head = entries[0]
    if (head === undefined) return
    const first = this.log.first
    if (head.index + entries.length - 1 < first) return
    const from = Math.max(head.index, first)
    assert(from <= this.log.end, `missing log entry [last: ${this.lastIndex()}, append at: ${from}]`)
    if (from < this.log.end) this.log.truncate(from)
    for (let i = from - head.index; i < entries.length; i++) this.log.push(entries[i] as Entry)
  }

  /** Replaces the stored snapshot and discards all entries. */
  applySnapshot(snapshot: Snapshot): null | ErrSnapOutOfDate {
    const { index, term } = snapshot.metadata
    if (this.stored.metadata.index >= index) return 'ErrSnapOutOfDate'
    this.stored = snapshot
    this.compactedTerm = term
    this.log = ContiguousEntries.startingAt(index + 1)
    return null
  }

  /**
   * Stores a snapshot of the state machine at `index` without compacting the log. A null `confState` keeps the previous
   * one.
   */
  createSnapshot(
    index: number,
    confState: ConfState | null,
    data: Uint8Array | null,
  ): Snapshot | ErrSnapOutOfDate {
    if (index <= this.stored.metadata.index) return 'ErrSnapOutOfDate'
    assert(index <= this.lastIndex(), `snapshot ${index} is out of bound lastindex(${this.lastIndex()})`)
    const term = this.term(index)
    assert(typeof term === 'number', 'the term at a new snapshot is known')
    this.stored = { data, metadata: { confState: confState ?? this.confState, index, term } }
    return this.stored
  }

  /** Discards the entries up to and including `index`. */
  compact(index: number): null | ErrCompacted {
    if (index < this.log.first) return 'ErrCompacted'
    assert(index <= this.lastIndex(), `compact ${index} is out of bound lastindex(${this.lastIndex()})`)
    this.compactedTerm = this.log.at(index).term
    this.log.dropBefore(index + 1)
    return null
  }
}
