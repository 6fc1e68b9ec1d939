import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import { compareRevisions, type Revision, type MvccRevisionRow } from '../../etcd/mvcc/revision.ts'
import type { KeyRange, MvccKeyString } from '../../etcd/mvcc/tree-index.ts'
import {
  REVISION_LIMITS,
  type KeyLane,
  type RevisionRow,
  type RevisionsCursor,
  type RevisionsView,
} from '../../model/frames/revisions.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { RevisionToEntryLookup } from '../panels/revision-origins.ts'
import type { RunHistory } from './history.ts'
import { findRevisionRequest, listWatches, type WithRange } from './revision-requests.ts'
import { readKeyHistory } from './storage-db.ts'
import { listIndexedRevisions } from './storage-memory.ts'
import { formatKey, formatValue } from './storage-text.ts'
import {
  isBackgroundKey,
  type ApplicationCodec,
  listCodecs,
  type ObjectRevision,
} from '../../model/application.ts'
import { decodeUtf8, encodeUtf8, fromBinaryString, toBinaryString } from '../../base/bytes.ts'

type Change = readonly [Revision, MvccRevisionRow]

interface Column {
  readonly main: number
  readonly rowCount: number
  /** Its first `SCANNED_ROWS` rows. */
  readonly rows: readonly Change[]
}

/** The number of columns that are listed after a revision that the user wants to see. */
const COLUMNS_AFTER_CURSOR = 12
/** The number of keys at the start of the key index that can get a lane without a recent write. */
const SCANNED_KEYS = 32
/** The number of rows at the start of a revision whose keys can get a lane for being written. */
const SCANNED_ROWS = 16
/** The number of revisions, and of keys, that are searched for an application's foreground objects. */
const SCANNED_OBJECT_ROWS = 1000

/** Builds the window on a member's key history. Returns null if it is down and has no readable db. */
export function buildRevisionsView(
  sim: Simulation,
  member: SimMember,
  run: RunHistory,
  cursor: RevisionsCursor,
  picked?: number,
): RevisionsView | null {
  const history = readKeyHistory(member)
  if (history === null) return null
  const { kv, committedRevision } = history
  const origins = new RevisionToEntryLookup(run.revisions)
  const describe = (change: Change): RevisionRow => describeRow(change, kv, committedRevision, origins)
  const codec = findStoreCodec(kv)
  if (codec !== undefined) {
    const view = buildObjectsView(kv, codec, member, cursor.key, describe)
    return {
      ...view,
      application: { name: codec.name, ...run.exchanges.viewAt(sim.trace.length, view.rows) },
    }
  }
  const [request, watches] = [findRevisionRequest(sim, member, picked), listWatches(sim, member)]
  const wanted = cursor.revision ?? (request?.error === null ? request.revision : kv.rev)
  const end = Math.min(kv.rev, Math.max(wanted, kv.compactRev) + COLUMNS_AFTER_CURSOR)
  const columns = take(listColumns(kv, end), REVISION_LIMITS.columns).toReversed()
  const changes = columns.flatMap(({ rows }) => rows)
  const ranges = [request, ...watches.toReversed()].flatMap((one) => one?.range ?? [])
  const keys = pickKeys(kv, changes, ranges, cursor.key)
  const first = columns[0]?.main ?? 0
  const listed = [
    ...listValuesAt(kv, keys, first - 1),
    ...columns.flatMap((column) => listColumnRows(kv, column, keys)),
  ]
  const withLanes = <T>({ range, ...rest }: WithRange<T>) => ({
    ...rest,
    lanes: keys.filter((key) => range !== null && isInRange(key, range)).map(formatKeyText),
  })
  return {
    revision: kv.rev,
    compacted: Math.max(0, kv.compactRev),
    columns: columns.map(({ main, rowCount }) => ({ main, rowCount })),
    olderRows: kv.rowsBefore(first).count,
    newerRows: kv.rowCount - kv.rowsBefore(end + 1).count,
    rows: listed.map(describe),
    lanes: keys.map((key) => describeLane(key, kv, member)),
    keyCount: kv.keys,
    watches: watches.map(withLanes),
    request: request && withLanes(request),
  }
}

/** Builds the window on a store that an application uses, in which only the selected key and foreground objects count. */
function buildObjectsView(
  kv: KvStore,
  codec: ApplicationCodec,
  member: SimMember,
  selected: MvccKeyString | undefined,
  describe: (change: Change) => RevisionRow,
): RevisionsView {
  const isShown = (key: MvccKeyString): boolean => key === selected || !isBackgroundKey(key)
  const columns: Column[] = []
  const background: Change[] = []
  const gap: Change[] = []
  for (const column of take(listColumns(kv, kv.rev), SCANNED_OBJECT_ROWS)) {
    // The compaction revision has a column, so that its line stands between the right writes.
    if (column.main === kv.compactRev || column.rows.some((change) => isShown(keyOf(change)))) {
      background.push(...gap.splice(0))
      if (columns.unshift(column) === REVISION_LIMITS.columns) break
    } else if (gap.length < REVISION_LIMITS.background) gap.push(...column.rows.slice(0, 1))
  }
  if (columns.length === 0) background.push(...gap)
  const written = columns.flatMap(({ rows }) => rows.map(keyOf)).toReversed()
  const indexed = take(listKeysExcept(kv, codec.bulkPrefix), SCANNED_OBJECT_ROWS)
  const keys = [...new Set([...(selected === undefined ? [] : [selected]), ...written, ...indexed])]
    .filter((key) => isShown(key) && take(kv.keyIndexes(key), 1)[0]?.[0] === key)
    .slice(0, REVISION_LIMITS.lanes)
  const older = listValuesAt(kv, keys, (columns[0]?.main ?? kv.rev + 1) - 1)
  const listed = [...older, ...columns.flatMap((column) => listColumnRows(kv, column, keys))]
  const rows = [
    ...listed.map((change) => ({
      ...describe(change),
      object: describeObjectRow(kv, change[0].main, change[1]),
    })),
    ...background.map(describe),
  ]
  return {
    revision: kv.rev,
    compacted: Math.max(0, kv.compactRev),
    columns: columns.map(({ main, rowCount }) => ({ main, rowCount })),
    olderRows: older.length,
    newerRows: 0,
    rows: rows.sort((a, b) => a.main - b.main || a.sub - b.sub),
    lanes: keys.map((key) => describeLane(key, kv, member)),
    keyCount: kv.keys,
    watches: [],
    request: null,
  }
}

/** Yields the revisions up to `end` that have rows, newest first. Compaction leaves gaps between them. */
function* listColumns(kv: KvStore, end: number): Generator<Column> {
  let remaining = kv.rowsBefore(end + 1)
  while (remaining.last !== undefined) {
    const { main } = remaining.last
    const older = kv.rowsBefore(main)
    yield { main, rowCount: remaining.count - older.count, rows: take(kv.changes(main, main), SCANNED_ROWS) }
    remaining = older
  }
}

function take<T>(items: Iterable<T>, count: number): readonly T[] {
  const taken: T[] = []
  for (const item of items) if (taken.push(item) >= count) break
  return taken
}

/**
 * Ranks the keys for the lanes: the selected one, those being read or watched, the most recently written, and then the
 * rest in key order.
 */
function pickKeys(
  kv: KvStore,
  changes: readonly Change[],
  ranges: readonly KeyRange[],
  selected: MvccKeyString | undefined,
): readonly MvccKeyString[] {
  const listFrom = (start: MvccKeyString, count: number): readonly MvccKeyString[] =>
    take(kv.keyIndexes(start), count).map(([key]) => key)
  const first = listFrom('', SCANNED_KEYS)
  const ranked = new Set([
    ...listFrom(selected ?? '', 1).filter((key) => key === selected),
    ...ranges.flatMap((range) => listFrom(range.start, 1).filter((key) => isInRange(key, range))),
    ...changes.map(keyOf).toReversed(),
    ...first,
  ])
  const keys: MvccKeyString[] = []
  for (const key of ranked) if (listFrom(key, 1)[0] === key && keys.push(key) === REVISION_LIMITS.lanes) break
  return keys
}

/** Returns the first rows of a column, and those of the lanes' keys. The key index finds any that were not scanned. */
function listColumnRows(
  kv: KvStore,
  { main, rowCount, rows }: Column,
  keys: readonly MvccKeyString[],
): readonly Change[] {
  const scanned = rows.filter(
    (change, i) => i < REVISION_LIMITS.rowsPerColumn || keys.includes(keyOf(change)),
  )
  if (rowCount === rows.length) return scanned
  const lastScanned = rows.at(-1)?.[0].sub ?? 0
  const later = keys
    .flatMap((key) => listIndexedRevisions(kv, fromBinaryString(key), main))
    .filter((revision) => revision.main === main && revision.sub > lastScanned)
  return [...scanned, ...readRows(kv, later)]
}

/** Returns the rows that hold the values of some keys at a revision, in revision order. */
function listValuesAt(kv: KvStore, keys: readonly MvccKeyString[], main: number): readonly Change[] {
  return readRows(
    kv,
    keys.flatMap((key) => kv.keyIndex(fromBinaryString(key)).get(main)?.modified ?? []),
  )
}

function readRows(kv: KvStore, revisions: readonly Revision[]): readonly Change[] {
  return revisions.toSorted(compareRevisions).flatMap((revision): Change[] => {
    const row = kv.rowAt(revision)
    return row === undefined ? [] : [[revision, row]]
  })
}

function describeRow(
  [revision, row]: Change,
  kv: KvStore,
  committedRevision: number,
  origins: RevisionToEntryLookup,
): RevisionRow {
  const { main, sub } = revision
  const [key, put] = row.kind === 'put' ? [row.kv.key, row.kv] : [row.key, null]
  const { index, term } = origins.entryFor(main)
  return {
    main,
    sub,
    key: formatKey(key),
    value: put && formatValue(put),
    version: put?.version ?? 0,
    createRevision: put?.createRevision ?? 0,
    index,
    term,
    isCommitted: main <= committedRevision,
    isIndexed:
      main > kv.compactRev ||
      listIndexedRevisions(kv, key, main).some((one) => compareRevisions(one, revision) === 0),
  }
}

function describeLane(key: MvccKeyString, kv: KvStore, { server, clock }: SimMember): KeyLane {
  const { closed, open } = kv.keyIndex(fromBinaryString(key))
  const row = listValuesAt(kv, [key], kv.rev)[0]?.[1]
  const lease = row?.kind === 'put' ? server?.api.lessor.leases.get(row.kv.lease) : undefined
  return {
    key: formatKeyText(key),
    since: (closed.length > 0 ? closed.at(0) : open)?.created.main ?? 0,
    lease:
      lease === undefined
        ? null
        : {
            ttlMicros: lease.ttl * 1_000_000,
            expiresAt: lease.expiry === null ? null : clock.toSimTime(lease.expiry),
          },
  }
}

function keyOf([, row]: Change): MvccKeyString {
  return toBinaryString(row.kind === 'put' ? row.kv.key : row.key)
}

function formatKeyText(key: MvccKeyString): string {
  return formatKey(fromBinaryString(key))
}

function isInRange(key: MvccKeyString, { start, end }: KeyRange): boolean {
  return key >= start && (end === null || key < end)
}

/** Returns the codec of the application that uses a store, or undefined. */
function findStoreCodec(kv: KvStore): ApplicationCodec | undefined {
  return listCodecs().find((codec) => codec.usesStore((key) => kv.range(encodeUtf8(key)).kvs[0]?.value))
}

/** Yields a store's keys in order, and skips those with a prefix without visiting them. */
function* listKeysExcept(kv: KvStore, prefix: MvccKeyString): Generator<MvccKeyString> {
  for (const [key] of kv.keyIndexes('')) {
    if (key >= prefix) break
    yield key
  }
  // A key has one code unit per byte, so this sorts after every key with the prefix.
  for (const [key] of kv.keyIndexes(`${prefix}\u0100`)) yield key
}

/** Describes a row by comparing it with its key's previous revision. Returns undefined if no codec knows its key. */
function describeObjectRow(kv: KvStore, main: number, row: MvccRevisionRow): ObjectRevision | undefined {
  const [key, put] = row.kind === 'put' ? [row.kv.key, row.kv] : [row.key, null]
  const revision = put?.version === 1 ? undefined : kv.keyIndex(key).get(main - 1)?.modified
  const before = revision && kv.rowAt(revision)
  const write = {
    key: decodeUtf8(key),
    value: put?.value ?? null,
    version: put?.version ?? 0,
    previous: before?.kind === 'put' ? before.kv.value : null,
  }
  for (const codec of listCodecs()) {
    const change = codec.describeWrite(write)
    if (change !== null) return { ...change, application: codec.name, previous: revision?.main ?? 0 }
  }
  return undefined
}
