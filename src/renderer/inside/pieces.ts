import { median } from 'd3'

import type { EntrySummary } from '../../model/events/entry-summary.ts'
import type {
  DbRowView,
  DbView,
  MemoryView,
  WalRecordView,
  WalSegmentView,
  WalView,
} from '../../model/frames/storage.ts'
import { clamp, type Box } from '../graphics/geometry.ts'
import { memoizeLayout } from '../storage/choreography.ts'
import type { Quadrants } from './quadrants.ts'
import type { PiecePose } from '../storage/choreography.ts'

/** The properties of a piece that are interpolated between two states. The last three run from 0 to 1. */
export interface OverviewPose extends PiecePose {
  /** How far the piece is hatched, because it would not survive a crash. For a tray, how far it is open. */
  readonly hatch: number
  /** How far it has its full color: an entry is committed, a segment still needed. */
  readonly fill: number
}

/** The data of each kind of piece. */
interface PieceData {
  readonly entry: { readonly entry: EntrySummary }
  readonly marker: object
  readonly tray: { readonly segment: WalSegmentView }
  /** Its `x` is relative to its tray, whose height it takes. */
  readonly record: { readonly record: WalRecordView; readonly tray: string }
  readonly lane: { readonly key: string }
  readonly bar: { readonly row: DbRowView }
  readonly dot: { readonly row: DbRowView; readonly label: string }
  /** A row `isDeleted` if a compaction has removed it, but the backend has not committed that yet. */
  readonly row: {
    readonly row: DbRowView
    readonly label: string
    readonly isDeleted: boolean
  }
  readonly older: { readonly rows: number }
}

export type PieceKind = keyof PieceData

/** One thing in the cutaway. Its `id` is the same in every state that has it. */
export type Piece<K extends PieceKind = PieceKind> = {
  [Kind in K]: { readonly kind: Kind; readonly id: string; readonly pose: OverviewPose } & PieceData[Kind]
}[K]

/** Places the pieces of one state. Those that do not fit are folded away at the edge through which they left. */
export const layoutPieces = memoizeLayout((view, quadrants: Quadrants): readonly Piece[] => {
  const { memory, wal, db } = view
  return [
    ...(memory === null ? [] : logPieces(memory, quadrants)),
    ...walPieces(wal, quadrants),
    ...(db === null ? [] : storePieces(db, memory, quadrants)),
  ]
})

function pose(box: Box, { opacity = 1, hatch = 0, fill = 1 }: Partial<OverviewPose> = {}): OverviewPose {
  return { x: box.x, y: box.y, width: box.width, height: box.height, opacity, hatch, fill }
}

/** Returns the cell of a log index, given the log's last. An index that has scrolled out lies left of the first cell. */
export function logCellBox(index: number, lastIndex: number, { log, firstIndex }: Quadrants): Box {
  const pitch = (log.width + 4) / log.cells
  const slot = Math.max(-0.3, index - 1 - Math.max(0, firstIndex - 1, lastIndex - log.cells))
  return { x: log.x + slot * pitch, y: log.y, width: pitch - 4, height: log.height }
}

function logPieces(
  { entries, lastIndex, durable, commit }: MemoryView,
  quadrants: Quadrants,
): readonly Piece[] {
  const { log } = quadrants
  const cells = entries.map((entry): Piece => {
    const box = logCellBox(entry.index, lastIndex, quadrants)
    const levels = { hatch: Number(entry.index > durable), fill: Number(entry.index <= commit) }
    return {
      kind: 'entry',
      id: `log:${entry.index}:${entry.term}`,
      pose: pose(box, { ...levels, opacity: Number(box.x >= log.x) }),
      entry,
    }
  })
  const x = Math.max(log.x, logCellBox(commit + 1, lastIndex, quadrants).x) - 2
  return [...cells, { kind: 'marker', id: 'log:commit', pose: pose({ ...log, x, width: 0 }) }]
}

/** The height in pixels of the line with a segment's name. */
export const NAME_HEIGHT = 20
/** The width in pixels of the narrowest readable record, per digit. */
const DIGIT_WIDTH = 7
/** A record that says what it holds is as wide as one with this many digits. */
const LABELED_DIGITS = 3.3

/** Stacks the segments, oldest first. Those for which there is no room keep only their name and an edge, or are counted. */
function walPieces(
  { segments, olderSegments, segmentBytes }: WalView,
  { wal, log, isBare, firstIndex }: Quadrants,
): readonly Piece[] {
  const lines = Math.max(1, Math.floor((wal.height - wal.trayHeight) / NAME_HEIGHT))
  const countHeight = olderSegments > 0 || segments.length > lines ? NAME_HEIGHT : 0
  const named = clamp(lines - Math.sign(countHeight), 1, segments.length)
  const spare = wal.height - countHeight - named * NAME_HEIGHT
  const opened = clamp(Math.floor(spare / (wal.trayHeight + 2)), 1, 4)
  const gap = clamp(spare / opened - wal.trayHeight, 2, 12)
  const entryBytes = typicalEntryBytes(segments)
  let y = wal.y + countHeight
  return segments.flatMap((segment, i): readonly Piece[] => {
    const id = `wal:${segment.name}`
    const newer = segments.length - 1 - i
    const box = { ...wal, y: y + NAME_HEIGHT, height: newer < opened ? wal.trayHeight : 3 }
    if (newer < named) y += NAME_HEIGHT + (newer < opened ? wal.trayHeight + gap : 0)
    const levels = {
      opacity: Number(newer < named),
      hatch: Number(segment.state === 'open'),
      fill: Number(segment.state !== 'released'),
    }
    const records = segment.records.filter(({ type, index }) => type !== 'entry' || index >= firstIndex)
    // A bare tray has the log's columns, so that each record is below its entry.
    const unused = isBare ? log.cells - records.length : (segmentBytes - segment.bytes) / entryBytes
    const spareCells = segment.state === 'open' ? Math.max(0, Math.ceil(unused)) : 0
    return [
      { kind: 'tray', id, pose: pose(box, levels), segment },
      ...recordPieces(id, { ...segment, records }, spareCells, wal.width - 8, isBare ? LABELED_DIGITS : 2),
    ]
  })
}

/** Returns the typical bytes that an entry takes in the WAL, with the HardState records that accompany it. */
function typicalEntryBytes(segments: readonly WalSegmentView[]): number {
  const steps = segments.slice(-3).flatMap(({ records }) => {
    const offsets = records.filter(({ type }) => type === 'entry').map(({ offset }) => offset)
    return offsets.slice(1).map((offset, i) => offset - (offsets[i] ?? 0))
  })
  return median(steps) ?? 100
}

/**
 * Divides a tray evenly among its entries and the `spare` ones that still fit, so that a full segment fills it. If they
 * would be too narrow to read, shows the last few at a fixed width instead.
 */
function recordPieces(
  tray: string,
  { records, olderRecords }: WalSegmentView,
  spare: number,
  room: number,
  minDigits: number,
): readonly Piece[] {
  const cells = records.filter(({ type }) => type !== 'vote')
  const least = DIGIT_WIDTH * Math.max(minDigits, ...cells.map(({ index }) => String(index).length)) + 7
  const fits = olderRecords === 0 && (cells.length + Math.min(1, spare)) * least <= room
  const width = fits ? Math.max(least, room / Math.max(1, cells.length + spare)) : least + 10
  const hidden = fits ? 0 : Math.max(0, cells.length - Math.floor(room / width) + (spare > 0 ? 2 : 1))
  let seen = 0
  return records.map((record) => {
    const isCell = record.type !== 'vote'
    const box = {
      x: 4 + (Math.max(0, seen - hidden) + Number(!fits)) * width,
      y: 0,
      width: isCell ? width : 0,
      height: 0,
    }
    const levels = {
      opacity: Number(seen >= hidden),
      hatch: Number(!record.isSynced),
      fill: Number(!record.isOverwritten),
    }
    seen += Number(isCell)
    const id = `${tray}:${record.offset}:${record.type}:${record.index}:${record.term}`
    return { kind: 'record', id, pose: pose(box, levels), record, tray }
  })
}

/** The least distance in pixels between two lanes. */
const MIN_LANE_PITCH = 20

/** Returns the newest rows that fit the columns, and the newest keys that fit the lanes. */
function pickRows(rows: readonly DbRowView[], { lanes, leaves }: Quadrants) {
  const maxLanes = Math.max(2, Math.floor(lanes.height / MIN_LANE_PITCH))
  const [shown, keys] = [new Set<DbRowView>(), new Set<string>()]
  for (const row of rows.toReversed()) {
    if (shown.size < leaves.columns) shown.add(row)
    if (keys.size < (shown.has(row) ? maxLanes : Math.min(3, maxLanes))) keys.add(row.key)
  }
  return { shown: rows.filter((row) => shown.has(row)), keys: [...keys].sort() }
}

/** Gives each revision a column, with its dot in its key's lane and its row in the db. */
function storePieces(db: DbView, memory: MemoryView | null, quadrants: Quadrants): readonly Piece[] {
  const { lanes, leaves, storeX } = quadrants
  const { rows } = db
  const { shown, keys } = pickRows(rows, quadrants)
  const pitch = (leaves.width - 8) / leaves.columns
  const lanePitch = Math.min(44, lanes.height / Math.max(1, keys.length))
  const laneY = (key: string): number => lanes.y + (Math.max(0, keys.indexOf(key)) + 0.5) * lanePitch
  const cellOf = (row: DbRowView): Box => {
    const column = shown.indexOf(row)
    const x = column < 0 ? leaves.x - 0.6 * pitch : leaves.x + 6 + column * pitch
    return { x, y: leaves.y + 6, width: pitch - 4, height: leaves.height - 12 }
  }
  const axisX = (row: DbRowView | undefined): number =>
    row === undefined
      ? lanes.x + lanes.width
      : shown.includes(row)
        ? cellOf(row).x + (pitch - 4) / 2
        : lanes.x
  const pieces: Piece[] = []
  for (const [i, row] of rows.entries()) {
    const { main, sub, key, value } = row
    const [id, opacity] = [`${main}:${sub}`, Number(shown.includes(row))]
    const label = sub > 0 || rows[i + 1]?.main === main ? `${main}.${sub}` : String(main)
    pieces.push({
      kind: 'row',
      id: `db:${id}`,
      pose: pose(row.isCommitted ? cellOf(row) : { ...cellOf(row), ...quadrants.unflushed }, {
        opacity,
        hatch: Number(!row.isCommitted),
      }),
      row,
      label,
      isDeleted: memory !== null && !row.isIndexed,
    })
    if (!row.isIndexed) continue
    const history = rows.filter((other) => other.key === key && other.isIndexed)
    const [previous, next] = [-1, 1].map((by) => history[history.indexOf(row) + by])
    const [x, y, height] = [axisX(row), laneY(key), Math.min(28, lanePitch - 1)]
    pieces.push({
      kind: 'dot',
      id: `index:${id}`,
      pose: pose({ x, y, width: 0, height }, { opacity: opacity * Number(keys.includes(key)) }),
      row,
      label,
    })
    // A generation that began before the listed rows comes in from the left edge, unless compaction has cut it.
    const from =
      previous === undefined && row.version !== 1 && main > db.compacted && db.rowCount > rows.length
        ? lanes.x
        : x
    const width = Math.max(0, (value === null ? x : axisX(next)) - from)
    const levels = { opacity: Number(keys.includes(key)) }
    pieces.push({
      kind: 'bar',
      id: `bar:${id}`,
      pose: pose({ x: from, y, width, height: 0.36 * height }, levels),
      row,
    })
  }
  const [first] = shown
  const older = { x: storeX, y: leaves.y, width: quadrants.keyWidth - 10, height: leaves.height }
  const olderRows = first?.position ?? 0
  pieces.push({
    kind: 'older',
    id: 'db:older',
    pose: pose(older, { opacity: Number(olderRows > 0) }),
    rows: olderRows,
  })
  if (memory === null) return pieces
  const laneBox = (key: string): Box => ({ ...lanes, y: laneY(key), height: 0 })
  return [
    ...pieces,
    ...keys.map((key): Piece => ({ kind: 'lane', id: `lane:${key}`, pose: pose(laneBox(key)), key })),
  ]
}
