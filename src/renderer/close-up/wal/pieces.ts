import { ascending } from 'd3'

import type {
  DbRowView,
  StorageView,
  WalOtherRecordView,
  WalRecordView,
  WalSegmentView,
  WalView,
} from '../../../model/frames/storage.ts'
import { clamp } from '../../graphics/geometry.ts'
import { memoizeLayout } from '../../storage/choreography.ts'
import { limitShare, pickByteScale, windowOrigin, type ByteScale, type WalGeometry } from './geometry.ts'

/** A piece's kind, the numbers of its pose, and its other data. Flags in a pose run from 0 to 1. */
type Of<Kind, Fields extends string, Data = object> = Data & {
  readonly kind: Kind
  readonly id: string
  readonly pose: Readonly<Record<Fields | 'opacity', number>>
}

export type WalPiece =
  /** `limit` is in pixels from the left edge of the rows. */
  | Of<'scale', 'pixelsPerByte' | 'limit' | 'windowed'>
  /** A segment's place in the stack. `y` is the top of its tray. */
  | Of<'segment', 'y' | 'height' | 'open' | 'released', { readonly segment: WalSegmentView }>
  /** A segment's length, which changes before its place does. In bytes: the write head, the tray's end and its left edge. */
  | Of<'extent', 'head' | 'end' | 'origin' | 'provisional', { readonly name: string }>
  | Of<
      'record',
      'hatch' | 'strike',
      { readonly name: string; readonly record: WalRecordView | WalOtherRecordView }
    >
  /** The line that counts the segments for which there is no room, or else those that have been purged. */
  | Of<'older', never, { readonly count: number; readonly isPurged: boolean }>
  /** The bracket around the segments that a purge always keeps. */
  | Of<'bracket', 'top' | 'bottom'>
  /** The number of entries that have been applied since the newest snapshot. */
  | Of<'counter', 'entries'>
  | Of<'snapshot', never, NonNullable<WalView['snapshot']>>
  /** A key's latest row in the db file. `position` counts the keys in their order. */
  | Of<'value', 'position', { readonly row: DbRowView }>

/** The heights in pixels of the line with a segment's name, and of the labels under a flag. */
export const [NAME_HEIGHT, FLAG_LABEL_HEIGHT] = [22, 18]
/** The height in pixels of the line that counts older segments. */
const OLDER_HEIGHT = 22
/** The least and the greatest height of a tray, and of the gap below it, in pixels. */
const TRAY = { min: 20, max: 140 }
const GAP = { min: 2, max: 44 }
/** The share of a row's spare height that goes to its gap. */
const GAP_SHARE = 0.25
/** The share of a scrolled window that is left for the count of earlier entries. */
const FOLD_SHARE = 0.1

export const layoutWal = memoizeLayout(
  ({ wal, memory, db }: StorageView, geometry: WalGeometry): readonly WalPiece[] => {
    const { rows } = geometry
    const scale = pickByteScale(wal, geometry)
    const places = stackSegments(wal, geometry, scale)
    const shown = places.filter(({ pose }) => pose.opacity > 0)
    const count = wal.olderSegments + places.length - shown.length
    const purged = wal.segments[0]?.seq ?? 0
    const kept = shown.slice(-Math.max(1, wal.maxSegments))
    const [first, last] = [kept[0]?.pose, kept.at(-1)?.pose]
    const isPurgeRelevant =
      geometry.hasPurge &&
      wal.maxSegments > 0 &&
      (purged > 0 ||
        wal.olderSegments + places.length > wal.maxSegments ||
        places.some(({ pose }) => pose.released > 0))
    return [
      {
        kind: 'scale',
        id: 'wal:scale',
        pose: {
          opacity: 1,
          pixelsPerByte: rows.width / scale.span,
          limit: rows.width * limitShare(wal, scale),
          windowed: Number(scale.isWindowed),
        },
      },
      ...(count > 0 || (purged > 0 && !geometry.isTerse)
        ? [
            {
              kind: 'older' as const,
              id: count > 0 ? 'wal:older' : `wal:purged:${purged}`,
              pose: { opacity: 1 },
              count: count || purged,
              isPurged: count === 0,
            },
          ]
        : []),
      {
        kind: 'bracket',
        id: 'wal:bracket',
        pose: {
          opacity: Number(isPurgeRelevant),
          // The bracket includes the older segments if some of them are kept.
          top: kept.length < wal.maxSegments && count > 0 ? rows.y : (first?.y ?? rows.y) - NAME_HEIGHT + 6,
          bottom: (last?.y ?? 0) + (last?.height ?? 0),
        },
      },
      {
        kind: 'counter',
        id: 'wal:counter',
        pose: { opacity: 1, entries: Math.max(0, (memory?.applied ?? 0) - (wal.snapshot?.index ?? 0)) },
      },
      ...(geometry.hasCounter ? valuePieces(db?.rows ?? []) : []),
      ...places,
      ...places.flatMap(({ segment }) => contentPieces(segment, wal, scale)),
      ...(wal.snapshot === null
        ? []
        : [
            {
              kind: 'snapshot' as const,
              id: `snapshot:${wal.snapshot.name}`,
              pose: { opacity: 1 },
              ...wal.snapshot,
            },
          ]),
    ]
  },
)

/** The most keys that the featured db shows. */
const MAX_VALUES = 3

/** Returns the current values of the keys that were written last, as far as the db file has them. */
function valuePieces(rows: readonly DbRowView[]): readonly WalPiece[] {
  const stored = rows.filter(({ isCommitted }) => isCommitted)
  return stored
    .filter((row) => row.value !== null && row === stored.findLast(({ key }) => key === row.key))
    .slice(-MAX_VALUES)
    .sort((a, b) => ascending(a.key, b.key))
    .map((row, position) => ({
      kind: 'value',
      id: `wal:db:${row.main}:${row.sub}`,
      pose: { opacity: 1, position },
      row,
    }))
}

/** Returns the record at which the newest snapshot's flag stands: its last entry, or else its own record. */
export function findFlaggedRecord({ segments, snapshot }: WalView) {
  const matches = segments.flatMap(({ name, records }) =>
    records.flatMap((record) =>
      record.index === snapshot?.index && !record.isOverwritten ? { name, record } : [],
    ),
  )
  return (
    matches.findLast(({ record }) => record.type === 'entry' && record.term === snapshot?.term) ??
    matches.at(-1)
  )
}

/** Stacks the segments, oldest first. A small lone segment leaves room for the next, and those that do not fit fold upward. */
function stackSegments(
  wal: WalView,
  { rows, isTailOnly, isTerse, firstIndex }: WalGeometry,
  { isWindowed }: ByteScale,
): readonly Extract<WalPiece, { kind: 'segment' }>[] {
  const { segments, olderSegments } = wal
  const flagged = findFlaggedRecord(wal)?.name
  const minPitch = NAME_HEIGHT + TRAY.min + GAP.min
  const unfolded = rows.height - (flagged === undefined ? 0 : FLAG_LABEL_HEIGHT)
  const wanted = segments.filter((_, i) => (segments[i + 1]?.index ?? Infinity) > firstIndex)
  const countsEarlier = (wanted[0]?.seq ?? 0) > 0 && !isTerse
  const folds = isTailOnly || olderSegments > 0 || countsEarlier || wanted.length * minPitch > unfolded
  const room = unfolded - (folds ? OLDER_HEIGHT : 0)
  const count = clamp(
    Math.floor(room / minPitch),
    1,
    Math.max(isWindowed ? 1 : 2, isTailOnly ? 2 : wanted.length),
  )
  const gap = clamp(GAP.min + GAP_SHARE * (room / count - minPitch), GAP.min, GAP.max)
  const gaps = gap * (count - 1) + GAP.min
  const height = Math.floor(clamp((room - gaps) / count - NAME_HEIGHT, TRAY.min, TRAY.max))
  const margin = Math.max(0, room - gaps - count * (NAME_HEIGHT + height)) / 2
  // When the open segment is featured, the previous segment matters only until the open one has more than its first entry.
  const shownCount =
    isTailOnly && (segments.at(-1)?.records.length ?? 0) > 1 ? 1 : Math.min(count, wanted.length)
  let y = rows.y + (folds ? OLDER_HEIGHT : 0) + margin + NAME_HEIGHT
  return segments.map((segment, i) => {
    const isShown = i >= segments.length - shownCount
    const pose = {
      y: Math.round(isShown ? y : rows.y),
      height,
      opacity: Number(isShown),
      open: Number(segment.state === 'open'),
      released: Number(segment.state === 'released'),
    }
    if (isShown) y += height + gap + NAME_HEIGHT + (segment.name === flagged ? FLAG_LABEL_HEIGHT : 0)
    return { kind: 'segment', id: `wal:${segment.name}`, pose, segment }
  })
}

function contentPieces(segment: WalSegmentView, wal: WalView, scale: ByteScale): readonly WalPiece[] {
  const { name, bytes, syncedBytes, state } = segment
  const origin = windowOrigin(segment, scale)
  const allocated = scale.isWindowed ? origin + scale.span : wal.segmentBytes
  const start = origin === 0 ? 0 : origin + FOLD_SHARE * scale.span
  const records = [...segment.records, ...segment.otherRecords].sort((a, b) => a.offset - b.offset)
  return [
    {
      kind: 'extent',
      id: `wal:${name}:extent`,
      name,
      pose: {
        opacity: 1,
        head: bytes,
        // The open file is preallocated, and a closed one is truncated to its records.
        end: state === 'open' ? Math.max(allocated, bytes) : bytes,
        origin,
        provisional: Number(syncedBytes === 0),
      },
    },
    ...records.map((record): WalPiece => {
      const { offset, type } = record
      const isListed = 'index' in record
      return {
        kind: 'record',
        id: `wal:${name}:${offset}:${type}${isListed ? `:${record.index}:${record.term}` : ''}`,
        name,
        record,
        pose: {
          opacity: Number(offset >= start),
          hatch: Number(offset + record.bytes > syncedBytes),
          strike: Number(isListed && record.isOverwritten),
        },
      }
    }),
  ]
}
