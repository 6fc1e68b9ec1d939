import { EMPTY_BYTES, decodeUint64BE, fromBinaryString, toBinaryString } from '../../base/bytes.ts'
import { BoltDb } from '../../etcd/backend/bolt-db.ts'
import { encodeLeafValue } from '../../etcd/backend/bolt-encode.ts'
import { openBolt } from '../../etcd/backend/bolt-reader.ts'
import { lowerBound, type BoltLeafValue, type BoltTreePage } from '../../etcd/backend/bolt-tree.ts'
import { decodeKeyBucketRow, decodeRevisionBytes } from '../../etcd/backend/key-rows.ts'
import type { Disk } from '../../etcd/disk/disk.ts'
import { KvStore } from '../../etcd/mvcc/kv-store.ts'
import {
  compareRevisions,
  revisionToBytes,
  type Revision,
  type MvccRevisionRow,
} from '../../etcd/mvcc/revision.ts'
import { decodeAlarmRow } from '../../etcd/server/storage/api-rows.ts'
import { BackendImage } from '../../etcd/server/storage/backend-image.ts'
import { DB_PATH } from '../../etcd/server/storage/backend.ts'
import { STORAGE_LIMITS, type DbRowView, type DbView, type StorageRead } from '../../model/frames/storage.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { RevisionToEntryLookup } from '../panels/revision-origins.ts'
import { listIndexedRevisions } from './storage-memory.ts'
import { buildPagesView, summarizePages, type PageSummary } from './storage-pages.ts'
import { buildQuotaView } from './storage-quota.ts'
import { formatKey, formatValue } from './storage-text.ts'

/** A db file as of one commit. */
interface DbFile {
  readonly view: Omit<DbView, 'rows' | 'pages' | 'quota'>
  /** Whether the file records a NOSPACE alarm. */
  readonly hasAlarm: boolean
  readonly pages: PageSummary
  /** The leaves of the `key` bucket, each with the number of rows before it. */
  readonly leaves: readonly { readonly page: BoltTreePage; readonly start: number }[]
}

type Change = readonly [Revision, MvccRevisionRow]

/** Builds the view of a member's db: the rows in its file, followed by those that wait for the next commit. */
export function buildDbView(
  sim: Simulation,
  member: SimMember,
  read: StorageRead | null,
  origins: RevisionToEntryLookup,
): DbView | null {
  const { disk, server } = member
  const file = readDbFile(disk, server !== null)
  if (file === null) return null
  const { leaves, view } = file
  const kv = server?.kv
  const pending = [...(kv?.changes((readRow(file, view.rowCount - 1)?.[0].main ?? 0) + 1) ?? [])]
  const rowCount = view.rowCount + pending.length
  const first = Math.max(0, rowCount - STORAGE_LIMITS.rows)
  const found = read?.found == null ? -1 : findPosition(file, pending, read.found)
  const newest = Array.from({ length: rowCount - first }, (_, i) => first + i)
  const rows = (found >= 0 && found < first ? [found, ...newest] : newest).flatMap(
    (position): DbRowView[] => {
      const isCommitted = position < view.rowCount
      const change = isCommitted ? readRow(file, position) : pending[position - view.rowCount]
      if (change === undefined) return []
      const [revision, row] = change
      const { main, sub } = revision
      const [key, put] = row.kind === 'put' ? [row.kv.key, row.kv] : [row.key, null]
      const { index, term } = origins.entryFor(main)
      const isIndexed =
        kv?.rowAt(revision) !== undefined &&
        (main > kv.compactRev ||
          listIndexedRevisions(kv, key, main).some((one) => compareRevisions(one, revision) === 0))
      return [
        {
          main,
          sub,
          key: formatKey(key),
          value: put && formatValue(put),
          version: put?.version ?? 0,
          index,
          term,
          position,
          isCommitted,
          isIndexed,
        },
      ]
    },
  )
  const leaf = leaves.findLastIndex(({ start }) => start <= found)
  const pages = buildPagesView(file.pages, kv, pending, read?.found ? { revision: read.found, leaf } : null)
  const quota = buildQuotaView(sim, member, { bytes: view.bytes, hasAlarm: file.hasAlarm })
  return { ...view, pages, quota, rows, rowCount, compacted: Math.max(0, kv?.compactRev ?? view.compacted) }
}

/** The key histories in the files of members that are down. */
const RESTORED = new WeakMap<DbFile, KvStore | null>()

/**
 * Returns a member's key history and the last revision that is in its file. While the member is down, the history is the
 * one in the file, or null if that is unreadable.
 */
export function readKeyHistory({
  disk,
  server,
}: SimMember): { readonly kv: KvStore; readonly committedRevision: number } | null {
  const file = readDbFile(disk, server !== null)
  if (server === null && file !== null && !RESTORED.has(file)) RESTORED.set(file, restoreKvStore(file))
  const kv = server?.kv ?? (file && RESTORED.get(file))
  const last = file && readRow(file, file.view.rowCount - 1)
  return kv == null ? null : { kv, committedRevision: last?.[0].main ?? 0 }
}

function restoreKvStore(file: DbFile): KvStore | null {
  const rows = Array.from({ length: file.view.rowCount }, (_, position) => readRow(file, position))
  try {
    return KvStore.restored(
      rows.filter((row) => row !== undefined),
      file.view.compacted,
    )
  } catch {
    // Damage can put a key's revisions out of order.
    return null
  }
}

/** Decodes the file's row at a position. Returns undefined if there is none or it is damaged. */
function readRow({ leaves }: DbFile, position: number): Change | undefined {
  const leaf = leaves.findLast(({ start }) => start <= position)
  const item = leaf?.page.items[position - leaf.start]
  const row =
    item &&
    decodeKeyBucketRow({
      key: fromBinaryString(item.key),
      value: encodeLeafValue(item.value as BoltLeafValue),
    })
  if (row == null) return undefined
  const { main, sub, tombstone, kv } = row
  return [{ main, sub }, tombstone ? { kind: 'delete', key: kv.key, modRevision: main } : { kind: 'put', kv }]
}

/** Returns the position of a revision's row in the bucket, or -1. */
function findPosition({ leaves, view }: DbFile, pending: readonly Change[], revision: Revision): number {
  const waiting = pending.findIndex(([one]) => compareRevisions(one, revision) === 0)
  if (waiting >= 0) return view.rowCount + waiting
  const key = toBinaryString(revisionToBytes(revision, false))
  const leaf = leaves.find(({ page }) => (page.items.at(-1)?.key ?? '') >= key)
  return leaf === undefined ? -1 : leaf.start + lowerBound(leaf.page.items, key)
}

/** The summaries of db files, by their immutable content. */
const FILES = new WeakMap<object, DbFile | null>()

/** Reads the db file as of its last finished commit. Returns null if it is missing or unreadable. */
function readDbFile(disk: Disk, isRunning: boolean): DbFile | null {
  if (!disk.has(DB_PATH)) return null
  // A process that exits in the middle of a commit leaves it in the page cache, where the next one finds it.
  const content = isRunning ? disk.syncedContentOf(DB_PATH) : disk.contentOf(DB_PATH)
  const identity = content ?? disk.plainFile(DB_PATH) ?? disk
  if (!FILES.has(identity)) {
    const isIntact = content instanceof BackendImage
    FILES.set(identity, isIntact ? summarizeDb(content.db) : parseDb(content?.bytes() ?? disk.read(DB_PATH)))
  }
  return FILES.get(identity) ?? null
}

function parseDb(bytes: Uint8Array): DbFile | null {
  const file = openBolt(bytes)
  try {
    return file.ok ? summarizeDb(BoltDb.open(bytes, file.value)) : null
  } catch {
    // bbolt opens some damaged trees that it cannot search, such as one with an empty branch page.
    return null
  }
}

function summarizeDb(db: BoltDb): DbFile {
  const pages = summarizePages(db)
  const leaves: DbFile['leaves'][number][] = []
  let rowCount = 0
  for (const { page } of pages.tree) {
    if (!page.leaf) continue
    leaves.push({ page, start: rowCount })
    rowCount += page.items.length
  }
  const meta = (key: string): Uint8Array => db.lookup('meta', key) ?? EMPTY_BYTES
  const index = meta('consistent_index')
  const view = {
    rowCount,
    compacted: decodeRevisionBytes(meta('scheduledCompactRev'))?.main ?? 0,
    consistentIndex: index.length === 8 ? decodeUint64BE(index) : 0,
    depth: (pages.tree.at(-1)?.level ?? 0) + 1,
    leafCount: leaves.length,
    bytes: db.size,
  }
  const hasAlarm = (db.bucket('alarm')?.rows ?? [])
    .flatMap(({ key }) => decodeAlarmRow({ key: fromBinaryString(key), value: EMPTY_BYTES }))
    .some(({ alarm }) => alarm === 'NOSPACE')
  return { view, hasAlarm, pages, leaves }
}
