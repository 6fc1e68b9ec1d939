/** Lays out one state of the WAL and the Raft log as pieces. */
import { foldRecords } from '../../../model/frames/fold-records.ts'
import type { DbRowView, StorageView, WalRecordView, WalSegmentView } from '../../../model/frames/storage.ts'
import { clamp, type Box } from '../../graphics/geometry.ts'
import { memoizeLayout } from '../../storage/choreography.ts'
import {
  findSetupEnd,
  flowCells,
  flowFiles,
  foldSetup,
  measureCells,
  squeezeCells,
  type FlowedCell,
} from './flow.ts'
import {
  CELL_HEIGHT,
  DB_LABEL_WIDTH,
  divideWal,
  hasBracket,
  measureRowChrome,
  type WalGeometry,
  type WalRegions,
} from './regions.ts'

/** A piece's kind, the numbers of its pose, and its other data. Flags in a pose run from 0 to 1. */
type Of<Kind, Fields extends string = never, Data = object> = Data & {
  readonly kind: Kind
  readonly id: string
  readonly pose: Readonly<Record<Fields | 'opacity', number>>
}

export type WalPiece =
  /**
   * The box is the file's outline, and `floor` the y of its row's lowest outline. The next purge deletes a `purgeable` file.
   * `uncounted` is the number of the files before it, if they have no room for a placeholder.
   */
  | Of<
      'file',
      keyof Box | 'floor' | 'bytes' | 'open' | 'released' | 'purgeable',
      { readonly segment: WalSegmentView; readonly uncounted: number }
    >
  /** Stands for the files that have no room. */
  | Of<'earlier', keyof Box | 'purgeable', { readonly count: number }>
  /** The place that purged files have left. */
  | Of<'purged', keyof Box, { readonly count: number }>
  /** A cell of the file `name`. `x` is relative to the file's first cell. */
  | Of<'cell', 'x' | 'width' | 'hatch' | 'strike', { readonly name: string; readonly record: WalRecordView }>
  /** A cell of the Raft log in memory. */
  | Of<'logCell', keyof Box | 'hatch' | 'filled', { readonly record: WalRecordView }>
  /** The parts that come and go: the memory around the Raft log, the purge, a restart's bracket, and the db's marker. */
  | Of<'memory', keyof Box>
  | Of<'purge', keyof Box | 'count'>
  | Of<'bracket'>
  /** The line below the last row of files, the countdown to the next snapshot, and the db with its rows. */
  | Of<'note', keyof Box>
  | Of<'countdown', keyof Box>
  | Of<'dbFile', keyof Box>
  | Of<'dbRow', keyof Box | 'hatch', { readonly row: DbRowView }>
  | Of<'dbMarker'>
  | Of<Marker, 'index'>

/** The positions in the log that the picture marks: a restart replays the entries after `snapshot`, up to `durable`. */
export type Marker = 'snapshot' | 'durable' | 'db' | 'commit'

/** The pixels between the files and the purge, if there is room. */
const PURGE_GAP = 16

export const layoutWal = memoizeLayout((view: StorageView, geometry: WalGeometry): readonly WalPiece[] => {
  const { wal, db, restart } = view
  const regions = divideWal(view, geometry)
  const snapshot = wal.snapshot?.index ?? 0
  const marker = (kind: Marker, index: number): WalPiece => ({ kind, id: kind, pose: { opacity: 1, index } })
  const part = (kind: 'bracket' | 'dbMarker', isShown: boolean): readonly WalPiece[] =>
    isShown ? [{ kind, id: kind, pose: { opacity: 1 } }] : []
  return [
    ...filePieces(view, regions, geometry),
    ...logPieces(view, regions, geometry),
    ...dbPieces(view, regions, geometry),
    ...part('bracket', hasBracket(view, geometry)),
    ...part('dbMarker', (restart === 'recent' && !geometry.isSimple) || geometry.featured.dbMarker),
    marker('snapshot', snapshot),
    marker('durable', wal.replayEnd ?? snapshot),
    marker('db', db?.consistentIndex ?? 0),
    marker('commit', view.commit),
  ]
})

function filePieces({ wal }: StorageView, regions: WalRegions, geometry: WalGeometry): readonly WalPiece[] {
  const { box, padding, nameHeight, gaugeHeight, cellWidth } = geometry
  const { files: room, maxRows, purgeHeight, noteHeight } = regions
  const files = flowFiles(wal, geometry, maxRows, geometry.spared, geometry.featured.purge)
  const rows = (files.at(-1)?.row ?? 0) + 1
  const chrome = measureRowChrome(geometry)
  const cellHeight = Math.floor(
    clamp(
      (room.height - gaugeHeight - noteHeight) / rows - chrome,
      CELL_HEIGHT.least,
      Math.min(CELL_HEIGHT.most, 1.75 * cellWidth),
    ),
  )
  const height = rows * (chrome + cellHeight) + gaugeHeight + noteHeight
  // The files stay in the middle of the whole box, unless another part needs that room.
  const top = Math.max(
    room.y,
    Math.min(Math.round(box.y + (box.height - height) / 2), room.y + room.height - height),
  )
  const drawn = files.filter(({ segment }) => segment !== null).length
  const hidden = wal.olderSegments + wal.segments.length - drawn
  const purgeable = purgeHeight > 0 ? wal.purgeable : 0
  const pieces = files.flatMap(({ segment, purged, cells, x, width, row }, i): readonly WalPiece[] => {
    const y = top + row * (chrome + cellHeight) + nameHeight
    const place = { opacity: 1, x: box.x + x, y, width, height: cellHeight + 2 * padding }
    if (purged !== undefined) return [{ kind: 'purged', id: 'wal:purged', pose: place, count: purged }]
    if (segment === null) {
      const pose = { ...place, purgeable: Number(purgeable >= hidden) }
      return [{ kind: 'earlier', id: `wal:older:${hidden}`, pose, count: hidden }]
    }
    const isOpen = segment.state === 'open'
    const pose = {
      ...place,
      height: place.height + (isOpen ? gaugeHeight : 0),
      floor: y + place.height + (row === rows - 1 ? gaugeHeight : 0),
      // The last commit index is not synced, and has no cell. Counting it would make the file shrink at a crash.
      bytes: (segment.records.at(-1)?.isSynced !== false && segment.syncedBytes) || segment.bytes,
      open: Number(isOpen),
      released: Number(segment.state === 'released'),
      purgeable: Number(wal.olderSegments + wal.segments.indexOf(segment) < purgeable),
    }
    const uncounted = i === 0 ? hidden : 0
    return [
      { kind: 'file', id: `wal:${segment.name}`, pose, segment, uncounted },
      ...cellPieces(segment, cells),
    ]
  })
  const purge = {
    ...box,
    opacity: 1,
    y: regions.isPurgeAbove ? box.y : Math.min(top + height + PURGE_GAP, room.y + room.height),
    height: purgeHeight,
    count: purgeable,
  }
  const note = { ...box, opacity: 1, y: top + height - noteHeight, height: noteHeight }
  return [
    ...pieces,
    ...(noteHeight > 0 ? [{ kind: 'note', id: 'wal:note', pose: note } as const] : []),
    ...(purgeHeight > 0 ? [{ kind: 'purge', id: 'wal:timer', pose: purge } as const] : []),
  ]
}

/** Lays out the countdown to the next snapshot, and as many of the db's newest rows as fit. */
function dbPieces(
  view: StorageView,
  { countdown, db }: WalRegions,
  geometry: WalGeometry,
): readonly WalPiece[] {
  if (countdown === null || db === null) return []
  const { cellWidth, cellGap, padding } = geometry
  const width = cellWidth + 2 * cellGap
  const count = Math.floor((db.width - DB_LABEL_WIDTH - padding + cellGap) / (width + cellGap))
  const line = { opacity: 1, y: db.y + padding, width, height: db.height - 2 * padding }
  return [
    { kind: 'countdown', id: 'wal:countdown', pose: { ...countdown, opacity: 1 } },
    { kind: 'dbFile', id: 'wal:db-file', pose: { ...db, opacity: 1 } },
    ...(view.db?.rows ?? []).slice(-count).map((row, i): WalPiece => ({
      kind: 'dbRow',
      id: `wal:db-row:${row.main}.${row.sub}`,
      row,
      pose: { ...line, x: db.x + DB_LABEL_WIDTH + i * (width + cellGap), hatch: Number(!row.isCommitted) },
    })),
  ]
}

function cellPieces({ name, records }: WalSegmentView, cells: readonly FlowedCell[]): readonly WalPiece[] {
  return placeRecords(records, cells).map(({ record, ...pose }) => ({
    kind: 'cell',
    id: `wal:${name}:${record.offset}:${record.type}:${record.index}:${record.term}`,
    name,
    record,
    pose: { ...pose, hatch: Number(!record.isSynced), strike: Number(record.isOverwritten) },
  }))
}

/** The entries in a fold lie unseen in its place, so that they slide into it and out of it. */
function placeRecords(records: readonly WalRecordView[], cells: readonly FlowedCell[]) {
  const folded = records.filter((one) => one.type === 'entry' && !cells.some(({ record }) => record === one))
  return [
    ...folded.flatMap((record) => {
      const fold = cells.findLast((cell) => cell.record.offset <= record.offset)
      return fold === undefined ? [] : { ...fold, record, opacity: 0 }
    }),
    ...cells.map((cell) => ({ ...cell, opacity: 1 })),
  ]
}

/** Lays out the Raft log like a file, in which an entry's offset is its index. */
function logPieces(view: StorageView, regions: WalRegions, geometry: WalGeometry): readonly WalPiece[] {
  const { memory, wal, commit } = view
  const { log } = regions
  const around: readonly WalPiece[] =
    regions.memory === null
      ? []
      : [{ kind: 'memory', id: 'wal:memory', pose: { ...regions.memory, opacity: 1 } }]
  if (memory === null || log === null) return around
  const { entries, firstIndex, firstTerm, durable } = memory
  const describe = (first: number, index: number, term: number) => ({
    offset: first,
    firstIndex: first,
    index,
    term,
    count: index - first + 1,
    isSynced: index <= durable,
    isOverwritten: false,
  })
  const records = entries.map((entry, i): WalRecordView =>
    i === 0 && entry.index > firstIndex
      ? {
          type: 'fold',
          ...describe(firstIndex, entry.index, entry.term),
          hasSeveralTerms: firstTerm !== entry.term,
        }
      : { type: 'entry', ...describe(entry.index, entry.index, entry.term), entry },
  )
  const setupEnd = findSetupEnd(wal)
  const flow = (limit: number): readonly FlowedCell[] => {
    const folded = foldRecords(foldSetup(records, setupEnd, 0), limit, 0, geometry.spared)
    const cells = flowCells(folded, geometry, setupEnd)
    return limit > 2 && measureCells(cells) > log.width ? flow(limit - 1) : squeezeCells(cells, log.width)
  }
  return [
    ...around,
    ...placeRecords(records, flow(records.length)).map(({ record, x, width, opacity }): WalPiece => ({
      kind: 'logCell',
      id: `log:${record.firstIndex}:${record.index}:${record.term}`,
      record,
      pose: {
        ...log,
        x: log.x + x,
        width,
        opacity,
        hatch: Number(!record.isSynced),
        filled: Number(record.index <= commit),
      },
    })),
  ]
}
