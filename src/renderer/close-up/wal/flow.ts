/** Fits a WAL's files into a row. The oldest entries fold first, and then the oldest files give way to a placeholder. */
import { sum } from 'd3'

import { unpaddedFileName } from '../../../i18n/text-part.ts'
import { foldRecords } from '../../../model/frames/fold-records.ts'
import type { WalRecordView, WalSegmentView, WalView } from '../../../model/frames/storage.ts'

/** Widths in pixels. */
export interface FlowMeasures {
  /** The width of a row. */
  readonly width: number
  readonly cellWidth: number
  /** The width of a fold, and of an entry that set up the cluster. */
  readonly foldWidth: number
  readonly cellGap: number
  /** The distance from a file's outline to its cells, and to the next file. */
  readonly padding: number
  readonly fileGap: number
  readonly nameCharWidth: number
}

/** A record's cell. `x` is in pixels from the first cell's left edge. */
export interface FlowedCell {
  readonly record: WalRecordView
  readonly x: number
  readonly width: number
}

export interface FlowedFile {
  /** Null for a placeholder: of the files that are not drawn or, with `purged`, of that many deleted ones. */
  readonly segment: WalSegmentView | null
  readonly purged?: number
  readonly cells: readonly FlowedCell[]
  /** Its distance from the left edge and its width, in pixels. */
  readonly x: number
  readonly width: number
  readonly row: number
}

type SizedFile = Omit<FlowedFile, 'row' | 'x'>

/** The open file folds into no fewer cells. It has room for this many while any older entry can still fold. */
const MIN_OPEN_CELLS = 3
/** The usual bytes of a segment's header, and of a small put with the HardState record that commits it. */
const [HEADER_BYTES, WRITE_BYTES] = [96, 88]

/**
 * Returns the files that fit into `rows` rows, oldest first. The newest is always among them. The entry with index `spared`
 * keeps its cell if there is any room. With `keepsGap`, purged files leave their place empty, so that the others stay in theirs.
 */
export function flowFiles(
  wal: WalView,
  measures: FlowMeasures,
  rows: number,
  spared: number | null,
  keepsGap: boolean,
): readonly FlowedFile[] {
  const { width: rowWidth, cellWidth, cellGap, padding, foldWidth, nameCharWidth } = measures
  const snapshot = wal.snapshot?.index ?? 0
  const setupEnd = findSetupEnd(wal)
  const measureFile = (cells: number): number => cells * (cellWidth + cellGap) - cellGap + 2 * padding
  /** The writes that will probably fill a file. */
  const capacity = Math.max(1, Math.ceil((wal.segmentBytes - HEADER_BYTES) / WRITE_BYTES))
  const sizeFile = (segment: WalSegmentView, limit: number, keeps = spared): SizedFile => {
    const { records, state, bytes, name } = segment
    const folded = foldRecords(foldSetup(records, setupEnd, snapshot), limit, snapshot, keeps)
    const cells = flowCells(folded, measures, setupEnd)
    const filled = measureCells(cells) + 2 * padding
    const least = Math.max(foldWidth + 2 * padding, nameCharWidth * unpaddedFileName(name).length + padding)
    // A closed file is full, so its cells take all the width that its name needs.
    if (state !== 'open') {
      const width = Math.max(filled, least)
      return { segment, cells: scaleCells(cells, (width - 2 * padding) / measureCells(cells)), width }
    }
    // The open file has a free place for the next write, until it is full.
    const free = bytes < wal.segmentBytes ? cellWidth + cellGap : 0
    const room =
      limit > MIN_OPEN_CELLS ? Math.min(rowWidth, measureFile(Math.min(capacity, MIN_OPEN_CELLS))) : 0
    return { segment, cells, width: Math.max(filled + free, room, least) }
  }
  const purged = keepsGap && wal.olderSegments === 0 ? (wal.segments[0]?.seq ?? 0) : 0
  const gapWidth =
    rows > 1 ? purged * (measureFile(capacity) + measures.fileGap) - measures.fileGap : foldWidth
  const gap = { segment: null, purged, cells: [], width: Math.min(rowWidth, gapWidth) }
  for (const candidate of listCandidates(wal, measures, sizeFile)) {
    const hasGap = purged > 0 && candidate[0]?.segment === wal.segments[0]
    const flowed = wrap(hasGap ? [gap, ...candidate] : candidate, measures)
    if (flowed.every(({ row, width }) => row < rows && width <= rowWidth))
      // The open file takes what is left of its row, so that it need not grow with each write.
      return unfoldUpperRows(flowed, measures, sizeFile).map((file) =>
        file.segment?.state === 'open'
          ? { ...file, width: Math.max(file.width, Math.min(rowWidth - file.x, measureFile(capacity))) }
          : file,
      )
  }
  // In the narrowest box, the open file is alone. It gives up its free place, and its cells shrink if they must.
  return wal.segments.slice(-1).map((segment) => {
    const { cells } = sizeFile(segment, Math.floor(rowWidth / (cellWidth + cellGap)), null)
    return { segment, cells: squeezeCells(cells, rowWidth - 2 * padding), x: 0, width: rowWidth, row: 0 }
  })
}

/** Gives the room that is left in the rows above the open file back to their files, the newest first. No file changes its row. */
function unfoldUpperRows(
  files: readonly FlowedFile[],
  measures: FlowMeasures,
  sizeFile: (segment: WalSegmentView, limit: number) => SizedFile,
): readonly FlowedFile[] {
  const most = Math.floor(measures.width / measures.foldWidth)
  return files.reduceRight((flowed, { segment, cells, row }, i) => {
    if (segment === null || row === files.at(-1)?.row) return flowed
    for (let limit = most; limit > cells.length; limit--) {
      const wider = wrap((flowed as readonly SizedFile[]).with(i, sizeFile(segment, limit)), measures)
      if (wider.every((file, k) => file.row === files[k]?.row && file.width <= measures.width)) return wider
    }
    return flowed
  }, files)
}

/** Yields ways to size the files, from the most detailed to the least. `sizeFile` folds a file into `limit` cells. */
function* listCandidates(
  { segments: all, olderSegments }: WalView,
  { width, foldWidth }: FlowMeasures,
  sizeFile: (segment: WalSegmentView, limit: number) => SizedFile,
): Generator<readonly SizedFile[]> {
  const most = Math.floor(width / foldWidth)
  const placeholder = { segment: null, cells: [], width: foldWidth }
  for (const dropped of all.keys()) {
    const segments = all.slice(dropped)
    const files = segments.map((segment) => sizeFile(segment, most))
    for (const [i, segment] of segments.entries())
      for (let limit = most; limit >= (segment.state === 'open' ? MIN_OPEN_CELLS : 1); limit--) {
        files[i] = sizeFile(segment, limit)
        yield dropped + olderSegments > 0 ? [placeholder, ...files] : files
      }
  }
  const open = all.at(-1)
  for (let limit = most; open !== undefined && limit >= MIN_OPEN_CELLS; limit--) yield [sizeFile(open, limit)]
}

/** Puts records side by side. `setupEnd` is the result of `findSetupEnd`. */
export function flowCells(
  records: readonly WalRecordView[],
  { cellWidth, foldWidth, cellGap }: FlowMeasures,
  setupEnd: number,
): readonly FlowedCell[] {
  const widthOf = ({ type, index }: WalRecordView): number =>
    type === 'fold' || (type === 'entry' && index <= setupEnd) ? foldWidth : cellWidth
  return records.map((record, i) => ({
    record,
    x: sum(records.slice(0, i), (one) => widthOf(one) + cellGap),
    width: widthOf(record),
  }))
}

/** Returns the pixels from the first cell's left edge to the last one's right edge. */
export function measureCells(cells: readonly FlowedCell[]): number {
  return sum(cells.slice(-1), ({ x, width }) => x + width)
}

/** Narrows cells that take more than `room` pixels. */
export function squeezeCells(cells: readonly FlowedCell[], room: number): readonly FlowedCell[] {
  return scaleCells(cells, Math.min(1, room / measureCells(cells)))
}

function scaleCells(cells: readonly FlowedCell[], scale: number): readonly FlowedCell[] {
  return cells.map(({ record, x, width }) => ({ record, x: scale * x, width: scale * width }))
}

/** Folds the entries up to `setupEnd`, on each side of the snapshot with index `snapshot`. */
export function foldSetup(
  records: readonly WalRecordView[],
  setupEnd: number,
  snapshot: number,
): readonly WalRecordView[] {
  const end = records.findLastIndex(({ count, index }) => count > 0 && index <= setupEnd) + 1
  return [...foldRecords(records.slice(0, end), 1, snapshot), ...records.slice(end)]
}

function wrap(files: readonly SizedFile[], { width, fileGap }: FlowMeasures): readonly FlowedFile[] {
  let [row, x] = [0, 0]
  return files.map((file) => {
    if (x > 0 && x + file.width > width) [row, x] = [row + 1, 0]
    const placed = { ...file, row, x }
    x += file.width + fileGap
    return placed
  })
}

/** Returns the index of the last of the entries that etcd wrote for itself at the start of the WAL, or 0. */
export function findSetupEnd({ segments }: WalView): number {
  const records = segments.flatMap((segment) => segment.records).filter(({ type }) => type !== 'vote')
  // A second no-op is another election, and a member's second announcement is a restart.
  const isRepeat = ({ entry }: WalRecordView, i: number): boolean =>
    (entry?.kind === 'no-op' || entry?.kind === 'attributes') &&
    records.slice(0, i).some((one) => one.entry?.kind === entry.kind && one.entry.subject === entry.subject)
  const count = records.findIndex((record, i) => !isSetup(record) || isRepeat(record, i))
  return records.slice(0, count < 0 ? undefined : count).at(-1)?.index ?? 0
}

/** The largest cluster is set up with this many entries: two per member, a no-op and the version. */
const MAX_SETUP_INDEX = 20

function isSetup({ entry, index, term }: WalRecordView): boolean {
  if (index > MAX_SETUP_INDEX) return false
  // The initial members are added in term 1, before any election.
  if (entry?.kind === 'conf-change') return term === 1
  return entry?.kind === 'no-op' || entry?.kind === 'attributes' || entry?.kind === 'version'
}
