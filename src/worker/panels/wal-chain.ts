import type { Disk } from '../../etcd/disk/disk.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import {
  type IndexedWalRecord,
  indexWalSegment,
  type WalSegmentRecordIndex,
} from '../../etcd/wal/segment-index.ts'
import { listWalSegments, type WalSegment } from '../../etcd/wal/segments.ts'
import type { WalRecordStatus } from '../../model/panels/bytes.ts'

/** A WAL segment with its scanned records and its context within the whole WAL. */
export interface ScannedWalSegment extends WalSegment {
  readonly scan: WalSegmentRecordIndex
  readonly durableBytes: number
  /** Lowest entry index in any later segment. This segment's entries from that index on were overwritten. */
  readonly overwrittenFrom: number
}

/** A member's commit index and applied index. */
export interface CommitAndAppliedIndex {
  readonly commit: number
  readonly applied: number
}

/**
 * Cache of segment scans by path. Each is only a starting point that the next scan verifies, so it may come from
 * another member, position or run.
 */
const SCAN_CACHE = new Map<string, WalSegmentRecordIndex>()
const MAX_CACHED_SCANS = 64

/** Scans all WAL segments on a disk as etcd reads them, carrying the running CRC from one segment to the next. */
export function scanWal(disk: Disk): readonly ScannedWalSegment[] {
  const segments = listWalSegments(disk)
  const durable = new Map(disk.list(isWal).map(({ path, durableBytes }) => [path, durableBytes]))
  let crc = 0
  const scanned = segments.flatMap((segment, i) => {
    const file = disk.plainFile(segment.path)
    if (file === null) return []
    const scan = indexWalSegment(file, crc, i === segments.length - 1, SCAN_CACHE.get(segment.path) ?? null)
    remember(segment.path, scan)
    // After a damaged segment, restart the CRC from the next segment's own header.
    crc = scan.end.kind === 'clean' ? scan.crc : 0
    return [{ ...segment, scan, durableBytes: durable.get(segment.path) ?? 0 }]
  })
  let least = Infinity
  const chain: ScannedWalSegment[] = []
  for (const one of scanned.reverse()) {
    chain.push({ ...one, overwrittenFrom: least })
    least = Math.min(least, minEntryIndex(one.scan))
  }
  return chain.reverse()
}

function remember(path: string, scan: WalSegmentRecordIndex): void {
  SCAN_CACHE.delete(path)
  SCAN_CACHE.set(path, scan)
  for (const oldest of SCAN_CACHE.keys()) {
    if (SCAN_CACHE.size <= MAX_CACHED_SCANS) break
    SCAN_CACHE.delete(oldest)
  }
}

const MIN_INDEX_CACHE = new WeakMap<readonly IndexedWalRecord[], number>()

function minEntryIndex({ records }: WalSegmentRecordIndex): number {
  let least = MIN_INDEX_CACHE.get(records)
  if (least === undefined) {
    least = records.reduce(
      (min, { type, index }) => (type === 'entry' ? Math.min(min, index) : min),
      Infinity,
    )
    MIN_INDEX_CACHE.set(records, least)
  }
  return least
}

/**
 * Returns a function that gives the status of a segment's record: overwritten, buffered, durable, committed or applied.
 */
export function createWalRecordClassifier(
  { scan, durableBytes, overwrittenFrom }: ScannedWalSegment,
  { commit, applied }: CommitAndAppliedIndex,
): (record: IndexedWalRecord, position: number) => WalRecordStatus {
  const { records } = scan
  const least = new Float64Array(records.length + 1)
  least[records.length] = overwrittenFrom
  for (let i = records.length - 1; i >= 0; i--) {
    const record = records[i]
    const later = least[i + 1] ?? Infinity
    least[i] = record?.type === 'entry' ? Math.min(later, record.index) : later
  }
  return (record, position) => {
    if (record.type === 'entry' && record.index >= (least[position + 1] ?? Infinity)) return 'overwritten'
    if (record.offset + record.bytes > durableBytes) return 'buffered'
    if (record.type !== 'entry') return 'durable'
    if (record.index <= applied) return 'applied'
    return record.index <= commit ? 'committed' : 'durable'
  }
}

export function getCommitAndAppliedIndex(member: SimMember): CommitAndAppliedIndex {
  const { server, diskState } = member
  if (server !== null) return { commit: server.node.status().committed, applied: server.applied }
  return { commit: diskState?.hardState.commit ?? 0, applied: 0 }
}

function isWal(path: string): boolean {
  return path.endsWith('.wal')
}
