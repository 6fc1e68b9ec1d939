import type { Disk } from '../../etcd/disk/disk.ts'
import { isSnapFile } from '../../etcd/server/storage/snap-dir.ts'
import {
  indexWalSegment,
  type WalSegmentRecordIndex,
  type IndexedWalRecord,
} from '../../etcd/wal/segment-index.ts'
import { listWalSegments } from '../../etcd/wal/segments.ts'
import {
  STORAGE_LIMITS,
  type WalOtherRecordView,
  type WalRecordView,
  type WalSegmentView,
  type WalView,
} from '../../model/frames/storage.ts'
import { resolveServerConfig } from '../../model/recording/server-settings.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { reuseIfEqual } from './reuse-if-equal.ts'
import { nameOf } from './member.ts'

/** Builds successive views of one member's WAL. Reads only the listed segments, and of those only what was appended. */
export class WalViewBuilder {
  private scans = new Map<string, WalSegmentRecordIndex>()
  private segments: readonly WalSegmentView[] = []

  build(sim: Simulation, { disk, server, diskState, flags }: SimMember): WalView {
    const all = listWalSegments(disk)
    const listed = all.slice(-STORAGE_LIMITS.segments)
    const firstNeeded = all.findLast(({ index }) => index <= (diskState?.snapshot.index ?? 0))?.seq ?? 0
    const scans = new Map<string, WalSegmentRecordIndex>()
    const segments: WalSegmentView[] = []
    let overwrittenFrom = Infinity
    for (const { path, name, seq, index } of listed.toReversed()) {
      const [file, [info]] = [disk.plainFile(path), disk.list((one) => one === path)]
      if (file === null || info === undefined) continue
      const isLast = path === all.at(-1)?.path
      const known = this.scans.get(path) ?? null
      // A CRC of 0 makes the scan start from the segment's own CRC record.
      const scan = known?.file === file ? known : indexWalSegment(file, 0, isLast, known)
      scans.set(path, scan)
      const { lowestIndex, ...listing } = listRecords(sim, scan, info.durableBytes, overwrittenFrom)
      overwrittenFrom = lowestIndex
      const isNeeded = server === null ? seq >= firstNeeded : server.wal.isLocked(path)
      const segment: WalSegmentView = {
        name,
        seq,
        index,
        state: isLast ? 'open' : isNeeded ? 'closed' : 'released',
        bytes: scan.end.kind === 'clean' ? scan.validBytes : file.length,
        syncedBytes: info.durableBytes,
        ...listing,
      }
      // A segment that keeps its identity is sent to the page only once per batch.
      segments.unshift(
        reuseIfEqual(
          this.segments.find((one) => one.name === name),
          segment,
        ),
      )
    }
    this.scans = scans
    this.segments = segments
    const { walSegmentBytes, maxWals } = server?.options.config ?? resolveServerConfig(sim.config, flags)
    return {
      segments,
      olderSegments: all.length - segments.length,
      segmentBytes: walSegmentBytes,
      maxSegments: maxWals,
      snapshot: findRecordedSnapshot(disk, [...scans.values()], listed[0]?.index ?? 0),
    }
  }
}

/** Lists a segment's last records. `laterIndex` is the lowest entry index in later segments; `lowestIndex` includes this one. */
function listRecords(
  sim: Simulation,
  { file, records: all, end, validBytes }: WalSegmentRecordIndex,
  durableBytes: number,
  laterIndex: number,
): Pick<WalSegmentView, 'records' | 'olderRecords' | 'otherRecords'> & { readonly lowestIndex: number } {
  const records: WalRecordView[] = []
  const add = (record: Omit<WalRecordView, 'isSynced'>): number =>
    records.unshift({ ...record, isSynced: record.offset + record.bytes <= durableBytes })
  if (end.kind !== 'clean')
    add({
      type: end.kind,
      index: 0,
      term: 0,
      offset: validBytes,
      bytes: file.length - validBytes,
      isOverwritten: false,
    })
  const otherRecords: WalOtherRecordView[] = []
  const changes = findStateChanges(sim, all)
  let overwrittenFrom = laterIndex
  let olderRecords = 0
  for (const { type, index, term, offset, bytes } of all.toReversed()) {
    const hasRoom = records.length < STORAGE_LIMITS.records
    if (typeof type === 'number') continue
    if (type !== 'entry' && (type !== 'snapshot' || index === 0)) {
      const change = changes.get(offset)
      if (hasRoom) otherRecords.unshift({ type, offset, bytes, ...(change && { change }) })
      continue
    }
    const isEntry = type === 'entry'
    if (hasRoom) add({ type, index, term, offset, bytes, isOverwritten: isEntry && index >= overwrittenFrom })
    else if (isEntry) olderRecords++
    if (isEntry) overwrittenFrom = Math.min(overwrittenFrom, index)
  }
  return { records, olderRecords, otherRecords, lowestIndex: overwrittenFrom }
}

/** Returns the new term and vote of each HardState record that changes them, by its offset. */
function findStateChanges(
  sim: Simulation,
  records: readonly IndexedWalRecord[],
): ReadonlyMap<number, WalOtherRecordView['change']> {
  const changes = new Map<number, WalOtherRecordView['change']>()
  let previous: IndexedWalRecord['state']
  for (const { state, offset } of records) {
    if (state === undefined) continue
    const { term, vote } = state
    if (previous !== undefined && (previous.term !== term || previous.vote !== vote))
      changes.set(offset, { term, vote: nameOf(sim, vote) })
    previous = state
  }
  return changes
}

/** Returns the newest snapshot file that the scanned segments have recorded, or that is older than their `firstIndex`. */
function findRecordedSnapshot(
  disk: Disk,
  scans: readonly WalSegmentRecordIndex[],
  firstIndex: number,
): WalView['snapshot'] {
  const isRecorded = (index: number): boolean =>
    scans.some(({ records }) => records.findLast((one) => one.type === 'snapshot' && one.index === index))
  return listSnapFiles(disk).findLast(({ index }) => isRecorded(index) || index < firstIndex) ?? null
}

/** Lists the `.snap` files, oldest first, with the term and the index that their names give. */
export function listSnapFiles(disk: Disk): readonly NonNullable<WalView['snapshot']>[] {
  return disk.paths().flatMap((path) => {
    if (!isSnapFile(path)) return []
    const name = path.slice(path.lastIndexOf('/') + 1)
    const [term = 0, index = 0] = name.split('-').map((hex) => Number.parseInt(hex, 16))
    return { name, term, index }
  })
}
