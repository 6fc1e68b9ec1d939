import type { TraceEventKind } from '../../model/events/trace.ts'
import type { StorageView } from '../../model/frames/storage.ts'

/** The differences between two states of a member. Each picture derives the phases of its transition from this. */
export type StorageChange = ReturnType<typeof describeChange>

/** Compares two states. `causes` are the kinds of the member's trace events between them. */
export function describeChange(before: StorageView, after: StorageView, causes: readonly TraceEventKind[]) {
  const [was, is] = [before.memory, after.memory]
  const runs = was !== null && is !== null
  const starts = was === null && is !== null
  const restores = causes.includes('snapshot-restored')
  const [oldRevision, newRevision] = [lastRevision(before), lastRevision(after)]
  const [oldSegment, newSegment] = [before.wal.segments.at(-1), after.wal.segments.at(-1)]
  const keepsDb = runs && !restores
  const unindexes = newRevision === oldRevision && countIndexedRows(after) < countIndexedRows(before)
  return {
    before,
    after,
    causes,
    /** Whether the member is up in both states. */
    runs,
    crashes: was !== null && is === null,
    starts,
    /** Whether a restart has cut a torn record off the WAL. */
    repairs: starts && hasTornRecord(before) && !hasTornRecord(after),
    /** Whether the leader's snapshot has replaced the db. */
    restores,
    /** Whether the WAL has a new entry record. */
    writes: is !== null && locateLastEntry(before) !== locateLastEntry(after),
    rotates: oldSegment !== undefined && newSegment !== undefined && newSegment.seq > oldSegment.seq,
    /** Whether there is a new revision. */
    applies: !restores && newRevision > oldRevision,
    /** Whether a compaction has begun, or removed revisions from the key index. */
    compacts: keepsDb && (after.db?.compacted !== before.db?.compacted || unindexes),
    splits: keepsDb && (after.db?.leafCount ?? 0) > (before.db?.leafCount ?? 0),
    shrinks: keepsDb && (after.db?.bytes ?? 0) < (before.db?.bytes ?? 0),
    /** Whether the member has served a new read by the user. */
    reads: is?.read != null && is.read.request !== was?.read?.request,
  }
}

function lastRevision({ db }: StorageView): number {
  return db?.rows.at(-1)?.main ?? 0
}

function countIndexedRows({ db }: StorageView): number {
  return db?.rows.filter(({ isIndexed }) => isIndexed).length ?? 0
}

function hasTornRecord({ wal }: StorageView): boolean {
  return wal.segments.some(({ records }) => records.some(({ type }) => type === 'torn'))
}

function locateLastEntry({ wal }: StorageView): string {
  const segment = wal.segments.findLast(({ records }) => records.some(({ type }) => type === 'entry'))
  return `${segment?.seq} ${segment?.records.findLast(({ type }) => type === 'entry')?.offset}`
}
