import { idToHex } from '../../base/id64.ts'
import type { KeyGeneration, KeyIndex } from '../../etcd/mvcc/key-index.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { Revision } from '../../etcd/mvcc/revision.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type {
  KeyGenerationView,
  KeyHistoryLane,
  KeyChangeMarker,
  KeyValueView,
} from '../../model/protocol/view/keys.ts'
import type { RevisionToEntryLookup } from './revision-origins.ts'

/** The revision axis of the keys panel: `count` columns of `per` revisions each, starting at revision `from`. */
export interface RevisionColumnRange {
  readonly from: number
  readonly per: number
  readonly count: number
}

/** Maximum number of bytes of a value included in a lane. */
const VALUE_BYTES = 256

/** Builds one key's lane for a range of revisions. `at` is the revision to read, or 0 if that read would fail. */
export function buildKeyHistoryLane(
  kv: KvStore,
  key: string,
  index: KeyIndex,
  columns: RevisionColumnRange,
  at: number,
  origins: RevisionToEntryLookup,
): KeyHistoryLane {
  const generations = generationsIn(index, columns)
  return {
    key,
    generations: mergeGenerations(generations, index, columns),
    markers: marksOf(kv, generations, index, columns, origins),
    read: readAt(kv, index, at),
  }
}

/** Returns the key's generations that overlap the columns, oldest first. */
function generationsIn(
  { closed, open }: KeyIndex,
  { from, per, count }: RevisionColumnRange,
): readonly KeyGeneration[] {
  const end = from + per * count
  const before = closed.partitionPoint((generation) => lastOf(generation).main < from)
  const begun = closed.partitionPoint((generation) => generation.created.main < end)
  const generations = closed.slice(before, begun)
  return open === null || open.created.main >= end ? generations : [...generations, open]
}

/** Merges generations that end and begin within the same column. */
function mergeGenerations(
  generations: readonly KeyGeneration[],
  { open }: KeyIndex,
  columns: RevisionColumnRange,
): readonly KeyGenerationView[] {
  const out: KeyGenerationView[] = []
  for (const generation of generations) {
    const { created, compacted } = generation
    const ended = generation === open ? null : lastOf(generation).main
    const before = out.at(-1)
    const shares =
      columns.per > 1 &&
      before !== undefined &&
      before.ended !== null &&
      revisionToColumn(before.ended, columns) === revisionToColumn(created.main, columns)
    if (shares) out[out.length - 1] = { ...before, ended }
    else out.push({ created: created.main, ended, compacted })
  }
  return out
}

/** The changes that fall in one column. */
interface Group {
  readonly column: number
  readonly first: Revision
  last: Revision
  puts: number
  deletes: number
}

/** Builds one marker per column. A value is looked up only for a change that is alone in its column. */
function marksOf(
  kv: KvStore,
  generations: readonly KeyGeneration[],
  { open }: KeyIndex,
  columns: RevisionColumnRange,
  origins: RevisionToEntryLookup,
): readonly KeyChangeMarker[] {
  const groups: Group[] = []
  for (const generation of generations) addToGroups(groups, generation, generation !== open, columns)
  return groups.map(({ column, first, last, puts, deletes }): KeyChangeMarker => {
    const { index, term } = origins.entryFor(last.main)
    if (puts + deletes > 1) {
      return { kind: 'fold', column, first: first.main, last: last.main, puts, deletes, term }
    }
    const change = { column, revision: last.main, sub: last.sub, index, term }
    return deletes > 0 ? { kind: 'delete', ...change } : { kind: 'put', ...change, ...valueAt(kv, last) }
  })
}

/** Adds one generation's changes to the column groups, in order. */
function addToGroups(
  groups: Group[],
  { revisions }: KeyGeneration,
  closed: boolean,
  columns: RevisionColumnRange,
): void {
  const { from, per, count } = columns
  const end = revisions.partitionPoint(({ main }) => main < from + per * count)
  for (let i = revisions.partitionPoint(({ main }) => main < from); i < end; i++) {
    const revision = revisions.at(i)
    const column = revisionToColumn(revision.main, columns)
    const tombstone = closed && i === revisions.length - 1
    let last = groups.at(-1)
    if (last?.column !== column) {
      last = { column, first: revision, last: revision, puts: 0, deletes: 0 }
      groups.push(last)
    }
    last.last = revision
    if (tombstone) last.deletes++
    else last.puts++
  }
}

function readAt(kv: KvStore, index: KeyIndex, at: number): KeyValueView | null {
  const version = at === 0 ? null : index.get(at)
  return version === null ? null : valueAt(kv, version.modified)
}

function valueAt(kv: KvStore, revision: Revision): KeyValueView {
  const row = kv.rowAt(revision)
  return row?.kind === 'put' ? toKeyValueView(row.kv) : EMPTY_VALUE
}

function toKeyValueView({ value, createRevision, modRevision, version, lease }: KeyValue): KeyValueView {
  return {
    value: value.slice(0, VALUE_BYTES),
    valueBytes: value.length,
    create: createRevision,
    mod: modRevision,
    version,
    lease: idToHex(lease),
  }
}

const EMPTY_VALUE: KeyValueView = {
  value: new Uint8Array(0),
  valueBytes: 0,
  create: 0,
  mod: 0,
  version: 0,
  lease: '0',
}

function revisionToColumn(revision: number, { from, per }: RevisionColumnRange): number {
  return Math.floor((revision - from) / per)
}

function lastOf({ revisions }: KeyGeneration): Revision {
  return revisions.at(revisions.length - 1)
}
