import { AppendList } from '../../base/append-list.ts'
import { assert } from '../../base/assert.ts'
import { compareRevisions, type Revision } from './revision.ts'

/**
 * One generation of a key: its revisions from the put that created it to the tombstone that deleted it.
 * Invariant: revisions increase, and the last revision of a closed generation is the tombstone.
 */
export interface KeyGeneration {
  readonly created: Revision
  readonly revisions: AppendList<Revision>
  /** Number of leading revisions that compaction removed. They still count toward the key's version. */
  readonly compacted: number
}

/** A key's mod revision, create revision and version as of some revision. */
export interface KeyVersion {
  readonly modified: Revision
  readonly created: Revision
  readonly version: number
}

/**
 * All revisions of one key (etcd's mvcc `keyIndex`). Immutable: `put` and `tombstone` return a new index.
 * DIFF(etcd): the empty generation that etcd appends after a tombstone is represented as `open: null`.
 */
export class KeyIndex {
  static readonly EMPTY = new KeyIndex(AppendList.of<KeyGeneration>(), null)
  readonly closed: AppendList<KeyGeneration>
  readonly open: KeyGeneration | null

  /**
   * Builds a key's index from its oldest row in the backend (etcd's `restore`). Its creation and earlier versions may
   * have been compacted.
   */
  static restored(modified: Revision, createRevision: number, version: number): KeyIndex {
    const created = createRevision === modified.main ? modified : { main: createRevision, sub: 0 }
    const open = { created, revisions: AppendList.of(modified), compacted: version - 1 }
    return new KeyIndex(KeyIndex.EMPTY.closed, open)
  }

  private constructor(closed: AppendList<KeyGeneration>, open: KeyGeneration | null) {
    this.closed = closed
    this.open = open
  }

  put(revision: Revision): KeyIndex {
    this.assertLater(revision)
    const { open } = this
    const next =
      open === null
        ? { created: revision, revisions: AppendList.of(revision), compacted: 0 }
        : { ...open, revisions: open.revisions.push(revision) }
    return new KeyIndex(this.closed, next)
  }

  /** Closes the current generation with a tombstone. The key must be live. */
  tombstone(revision: Revision): KeyIndex {
    this.assertLater(revision)
    const { open } = this
    assert(open !== null, 'only a live key can be deleted')
    return new KeyIndex(this.closed.push({ ...open, revisions: open.revisions.push(revision) }), null)
  }

  /** Returns the key's version as of revision `main`, or null if it did not exist then. */
  get(main: number): KeyVersion | null {
    const generation = this.generationAt(main)
    if (generation === null) return null
    const { revisions, created, compacted } = generation
    const seen = revisions.partitionPoint((revision) => revision.main <= main)
    return seen === 0 ? null : { modified: revisions.at(seen - 1), created, version: compacted + seen }
  }

  /**
   * Drops everything that no read at `main` or later needs: generations that ended by then, and revisions superseded by
   * then. With `keepsTombstone`, a tombstone at exactly `main` stays. Returns null if nothing is left.
   */
  compact(main: number, keepsTombstone = false): KeyIndex | null {
    const { closed, open } = this
    const until = keepsTombstone ? main - 1 : main
    const ended = closed.partitionPoint((generation) => lastRevision(generation).main <= until)
    const [next, ...later] = closed.slice(ended)
    if (next !== undefined) return new KeyIndex(AppendList.of(trimGeneration(next, main), ...later), open)
    return open === null ? null : new KeyIndex(AppendList.of(), trimGeneration(open, main))
  }

  /** Iterates over all revisions, including tombstones, oldest first. */
  *revisions(): Iterable<Revision> {
    for (const generation of this.closed) yield* generation.revisions
    if (this.open !== null) yield* this.open.revisions
  }

  private generationAt(main: number): KeyGeneration | null {
    const { open, closed } = this
    if (open !== null && open.created.main <= main) return open
    const begun = closed.partitionPoint((generation) => generation.created.main <= main)
    if (begun === 0) return null
    const last = closed.at(begun - 1)
    return lastRevision(last).main <= main ? null : last
  }

  private assertLater(revision: Revision): void {
    const last = this.open ?? (this.closed.length > 0 ? this.closed.at(this.closed.length - 1) : null)
    if (last === null) return
    assert(compareRevisions(lastRevision(last), revision) < 0, 'a key’s revisions increase')
  }
}

function lastRevision({ revisions }: KeyGeneration): Revision {
  return revisions.at(revisions.length - 1)
}

/** Drops a generation's revisions before the newest one at or below `main`. */
function trimGeneration(generation: KeyGeneration, main: number): KeyGeneration {
  const { created, revisions, compacted } = generation
  const drop = Math.max(0, revisions.partitionPoint((revision) => revision.main <= main) - 1)
  if (drop === 0) return generation
  return { created, revisions: AppendList.from(revisions.slice(drop)), compacted: compacted + drop }
}
