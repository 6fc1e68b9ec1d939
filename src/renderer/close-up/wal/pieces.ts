/** Lays out one state of the WAL and the Raft log as pieces. */
import { range, scaleBand, scaleLinear, scaleThreshold } from 'd3'

import { foldRecords } from '../../../model/frames/fold-records.ts'
import type { StorageView, WalRecordView, WalSegmentView } from '../../../model/frames/storage.ts'
import { clamp, type Box } from '../../graphics/geometry.ts'
import { memoizeLayout } from '../../storage/choreography.ts'
import { shortenFileName } from '../../storage/piece-marks.ts'
import { FILE_GAP, findSetupEnd, flowFiles, foldSetup, type FlowedFile, type FlowLimits } from './flow.ts'

/** A piece's kind, the numbers of its pose, and its other data. Flags in a pose run from 0 to 1. */
type Of<Kind, Fields extends string, Data = object> = Data & {
  readonly kind: Kind
  readonly id: string
  readonly pose: Readonly<Record<Fields | 'opacity', number>>
}

export type WalPiece =
  /** The box is the file's outline. A `surplus` file is not among the newest `--max-wals`. */
  | Of<
      'file',
      keyof Box | 'bytes' | 'open' | 'released' | 'surplus',
      { readonly segment: WalSegmentView; readonly title: string }
    >
  /** Stands for the files that have no room, or else for those that have been purged. */
  | Of<'earlier', keyof Box, { readonly count: number; readonly isPurged: boolean }>
  /** A cell of the file `name`. `slot` and `span` count cells. */
  | Of<
      'cell',
      'slot' | 'span' | 'hatch' | 'strike',
      { readonly name: string; readonly record: WalRecordView }
    >
  /** A cell of the Raft log in memory. */
  | Of<'logCell', 'slot' | 'hatch' | 'filled', { readonly record: WalRecordView }>
  | Of<Marker, 'index'>

/** The positions in the log that the picture marks: a restart replays the entries after `snapshot`, up to `durable`. */
export type Marker = 'snapshot' | 'durable' | 'db' | 'applied'

/** The measures of the WAL in a box, whatever it holds. Lengths are in stage pixels. */
export interface WalGeometry extends FlowLimits {
  readonly box: Box
  /** The distance from one cell to the next. */
  readonly pitch: number
  readonly fontSize: number
  /** The heights of the name above a file, of the band inside it for its gauge or status, and of the bracket below it. */
  readonly nameHeight: number
  readonly bandHeight: number
  readonly bracketHeight: number
  /** The index of the entry that is not to be folded. */
  readonly spared: number | null
}

/** The pixels between a file's outline and its cells, and between two cells. */
export const CELL_GAP = 4
const CELL_HEIGHT = { min: 38, max: 130 }
/** The height in pixels of a band that has only the gauge, and no text. */
const THIN_BAND = 6
/** Maps the width of a box to the least pitch of its cells. */
const toLeastPitch = scaleLinear([370, 900], [55, 86]).clamp(true)

/** Maps the height of a box that is wide enough to the size of its labels. */
const toFontSize = scaleThreshold<number, number>([250, 315], [12, 15, 18])

/** The most cells in a row. A spotlight zooms in. */
const MAX_COLUMNS = { plain: 16, zoomed: 8 }

export function measureWal(
  box: Box,
  minFontSize: number,
  spared: number | null,
  isZoomed: boolean,
): WalGeometry {
  const columns = clamp(
    Math.floor(box.width / toLeastPitch(box.width)),
    3,
    MAX_COLUMNS[isZoomed ? 'zoomed' : 'plain'],
  )
  const fontSize = Math.max(
    minFontSize,
    toFontSize(Math.min(0.4 * box.width, (isZoomed ? 1.5 : 1) * box.height)),
  )
  const [nameHeight, bandHeight, bracketHeight] = [fontSize + 6, fontSize + 8, fontSize + 15]
  const rows = Math.floor(
    box.height / (nameHeight + CELL_HEIGHT.min + 2 * CELL_GAP + bandHeight + bracketHeight),
  )
  return {
    box,
    columns,
    rows: Math.max(1, rows),
    pitch: (box.width - CELL_GAP) / (columns + FILE_GAP),
    fontSize,
    nameHeight,
    bandHeight: rows > 0 ? bandHeight : THIN_BAND,
    bracketHeight,
    spared,
  }
}

export const layoutWal = memoizeLayout((view: StorageView, geometry: WalGeometry): readonly WalPiece[] => {
  const { wal, memory, db } = view
  const snapshot = wal.snapshot?.index ?? 0
  const marker = (kind: Marker, index: number): WalPiece => ({ kind, id: kind, pose: { opacity: 1, index } })
  return [
    ...filePieces(view, geometry),
    ...logPieces(view, geometry),
    marker('snapshot', snapshot),
    marker('durable', wal.replayEnd ?? snapshot),
    marker('db', db?.consistentIndex ?? 0),
    marker('applied', memory?.applied ?? snapshot),
  ]
})

function filePieces({ wal }: StorageView, geometry: WalGeometry): readonly WalPiece[] {
  const { box, pitch, nameHeight, bandHeight, bracketHeight } = geometry
  const files = flowFiles(wal, geometry, geometry.spared)
  const rows = (files.at(-1)?.row ?? 0) + 1
  const height = Math.min(
    box.height,
    rows * (nameHeight + Math.min(CELL_HEIGHT.max, 1.3 * pitch) + bandHeight + bracketHeight),
  )
  const top = box.y + (box.height - height) / 3
  const toY = scaleBand(range(rows), [top, top + height]).round(true)
  const hidden =
    wal.olderSegments + wal.segments.length - files.filter(({ segment }) => segment !== null).length
  return files.flatMap((file, i): readonly WalPiece[] => {
    const { segment, column, row, slots } = file
    const place = {
      opacity: 1,
      x: box.x + column * pitch,
      y: (toY(row) ?? top) + nameHeight,
      width: slots * pitch + CELL_GAP,
      height: toY.bandwidth() - nameHeight - bracketHeight,
    }
    if (segment === null) {
      const [isPurged, count] = [hidden === 0, hidden || (wal.segments[0]?.seq ?? 0)]
      return [
        {
          kind: 'earlier',
          id: `wal:${isPurged ? 'purged' : 'older'}:${count}`,
          pose: place,
          count,
          isPurged,
        },
      ]
    }
    const pose = {
      ...place,
      // The last commit index is not synced, and has no cell. Counting it would make the file shrink at a crash.
      bytes: (segment.records.at(-1)?.isSynced !== false && segment.syncedBytes) || segment.bytes,
      open: Number(segment.state === 'open'),
      released: Number(segment.state === 'released'),
      surplus: Number(wal.maxSegments > 0 && files.length - i > wal.maxSegments),
    }
    // Without room for a placeholder, the first name counts the files before it.
    const title = `${i === 0 && hidden > 0 ? `+${hidden} ` : ''}${shortenFileName(segment.name)}`
    return [{ kind: 'file', id: `wal:${segment.name}`, pose, segment, title }, ...cellPieces(segment, file)]
  })
}

function cellPieces(
  { name, records, state }: WalSegmentView,
  { cells, slots }: FlowedFile,
): readonly WalPiece[] {
  // A closed file is full, so its first fold takes the slots that are left.
  const spare = state !== 'open' && cells[0]?.type === 'fold' ? slots - cells.length : 0
  return placeRecords(records, cells).map(({ record, slot, opacity }) => ({
    kind: 'cell',
    id: `wal:${name}:${record.offset}:${record.type}:${record.index}:${record.term}`,
    name,
    record,
    pose: {
      opacity,
      slot: slot === 0 ? 0 : slot + spare,
      span: record === cells[0] ? 1 + spare : 1,
      hatch: Number(!record.isSynced),
      strike: Number(record.isOverwritten),
    },
  }))
}

/** Gives each cell its slot. The entries in a fold lie unseen in its slot, so that they slide into it and out of it. */
function placeRecords(records: readonly WalRecordView[], cells: readonly WalRecordView[]) {
  const folded = records.filter((record) => record.type === 'entry' && !cells.includes(record))
  return [...folded, ...cells].map((record, i) => ({
    record,
    slot: cells.findLastIndex(({ offset }) => offset <= record.offset),
    opacity: Number(i >= folded.length),
  }))
}

/** Lays out the Raft log like a file, in which an entry's offset is its index. */
function logPieces({ memory, wal, db }: StorageView, { columns, spared }: WalGeometry): readonly WalPiece[] {
  if (memory === null) return []
  const { entries, firstIndex, durable } = memory
  // A crash can move the commit index back, but whatever the db has was committed.
  const commit = Math.max(memory.commit, db?.consistentIndex ?? 0)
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
      ? { type: 'fold', ...describe(firstIndex, entry.index, entry.term) }
      : { type: 'entry', ...describe(entry.index, entry.index, entry.term), entry },
  )
  const cells = foldRecords(foldSetup(records, findSetupEnd(wal), 0), columns, 0, spared)
  return placeRecords(records, cells).map(({ record, slot, opacity }) => ({
    kind: 'logCell',
    id: `log:${record.firstIndex}:${record.index}:${record.term}`,
    record,
    pose: { opacity, slot, hatch: Number(!record.isSynced), filled: Number(record.index <= commit) },
  }))
}
