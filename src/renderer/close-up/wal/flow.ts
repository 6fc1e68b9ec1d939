/** Fits a WAL's files into rows, as words are fitted into lines. They are equally wide while that leaves enough cells, and then the oldest give up theirs first. */
import { foldRecords } from '../../../model/frames/fold-records.ts'
import type { WalRecordView, WalSegmentView, WalView } from '../../../model/frames/storage.ts'
import { clamp } from '../../graphics/geometry.ts'

/** The cells that fit into a row beside one gap, and the rows that fit into the box. */
export interface FlowLimits {
  readonly columns: number
  readonly rows: number
}

export interface FlowedFile {
  /** Null for the placeholder of the files that are not drawn. */
  readonly segment: WalSegmentView | null
  readonly cells: readonly WalRecordView[]
  /** Its width and its distance from the left edge, in cells. */
  readonly slots: number
  readonly column: number
  readonly row: number
}

/** In cells: the gap between two files, and the least widths of a closed file, of the open one, and of equally wide ones. */
export const FILE_GAP = 0.25
const MIN_SLOTS = { closed: 2 - FILE_GAP, open: 3, equal: 4 }
/** A file that has only a fold is stretched to at most this many cells, so that it does not outweigh the writes. */
const MAX_STRETCHED_SLOTS = 5
/** The usual bytes of a segment's header, and of a small put with the HardState record that commits it. */
const [HEADER_BYTES, WRITE_BYTES] = [96, 88]

/** Returns the files that fit, oldest first. The entry with index `spared` keeps its cell if there is any room. */
export function flowFiles(wal: WalView, limits: FlowLimits, spared: number | null): readonly FlowedFile[] {
  const snapshot = wal.snapshot?.index ?? 0
  const setupEnd = findSetupEnd(wal)
  // The open file has room for the writes that will probably fill it, so that it need not grow with each.
  const capacity = Math.ceil((wal.segmentBytes - HEADER_BYTES) / WRITE_BYTES)
  const sizeFile = (segment: WalSegmentView, limit: number) => {
    const { records, state } = segment
    // An open file that folds its entries keeps a slot free, so that it does not look full.
    const free = Number(state === 'open' && capacity > limit && limit > MIN_SLOTS.equal)
    const wanted = foldRecords(foldSetup(records, setupEnd, snapshot), limit - free, snapshot, spared)
    // A file that overflows its row gives up its vote and its spared entry.
    const cells =
      wanted.length <= limits.columns
        ? wanted
        : foldRecords(
            wanted.filter(({ type }) => type !== 'vote'),
            limits.columns,
            snapshot,
          )
    const least = state === 'open' ? clamp(capacity, MIN_SLOTS.open, limit) : MIN_SLOTS.closed
    return { segment, cells, slots: Math.max(least, cells.length) }
  }
  for (const candidate of listCandidates(wal.segments, limits, sizeFile)) {
    const flowed = wrap(candidate, limits.columns)
    if (flowed.every(({ row }) => row < limits.rows)) return flowed
  }
  return wrap(
    wal.segments.slice(-1).map((segment) => sizeFile(segment, limits.columns)),
    limits.columns,
  )
}

type SizedFile = Omit<FlowedFile, 'row' | 'column'>

/** Yields ways to size the files, from the most detailed to the least. `sizeFile` folds a file into `limit` cells. */
function* listCandidates(
  all: readonly WalSegmentView[],
  { columns, rows }: FlowLimits,
  sizeFile: (segment: WalSegmentView, limit: number) => SizedFile,
): Generator<readonly SizedFile[]> {
  for (const [dropped, { seq }] of all.entries()) {
    const segments = all.slice(dropped)
    const earlier = (room: number) =>
      seq === 0 ? [] : [{ segment: null, cells: [], slots: room - FILE_GAP }]
    const files = segments.map((segment) => sizeFile(segment, columns))
    for (let slots = Math.max(...files.map((file) => file.slots)); slots >= MIN_SLOTS.equal; slots--) {
      // The placeholder is as wide as the files that it replaces in its row, so that the others keep their columns.
      const replaced = 1 + ((seq - 1) % Math.floor((columns + 2 * FILE_GAP) / (slots + FILE_GAP)))
      const least = Math.min(slots, MAX_STRETCHED_SLOTS)
      const equal = segments.map((segment) => sizeFile(segment, slots))
      yield [
        ...earlier(replaced * (least + FILE_GAP)),
        ...equal.map((file) => ({ ...file, slots: Math.max(least, file.slots) })),
      ]
    }
    for (const [i, segment] of segments.entries())
      for (let limit = columns; limit >= (segment.state === 'open' ? MIN_SLOTS.open : 1); limit--) {
        files[i] = sizeFile(segment, limit)
        yield [...earlier(Math.min(2, rows)), ...files]
      }
  }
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

function wrap(files: readonly SizedFile[], columns: number): readonly FlowedFile[] {
  let [row, column] = [0, 0]
  return files.map((file) => {
    if (column > 0 && column + file.slots > columns + FILE_GAP) [row, column] = [row + 1, 0]
    const placed = { ...file, row, column }
    column += file.slots + FILE_GAP
    return placed
  })
}

/** Returns the index of the last of the entries that etcd wrote for itself at the start of the WAL, or 0. */
export function findSetupEnd({ segments }: WalView): number {
  const records = segments.flatMap((segment) => segment.records).filter(({ type }) => type !== 'vote')
  const count = records.findIndex((record) => !isSetup(record))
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
