/** Draws the cells of the WAL and of the Raft log, and carries entries from one to the other. */
import { easeSinInOut } from 'd3'

import { findCommittedEntryRange } from '../../../model/frames/entry-status.ts'
import type { WalRecordView } from '../../../model/frames/storage.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../../graphics/animation.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  lerp,
  lerpPoint,
  ORIGIN,
  type Box,
} from '../../graphics/geometry.ts'
import {
  fadeMarks,
  fadeText,
  shapeMark,
  transformMarks,
  type Mark,
  type MarkItem,
} from '../../graphics/mark.ts'
import { DASH, STROKE } from '../../graphics/measures.ts'
import { logCellMarks, logCellRadius, type LogCell } from '../../shared/log-cell.ts'
import { presenceOf, findPhase } from '../../storage/choreography.ts'
import { fallMarks, formatSize, outlineOpacity, slotMarks } from '../../storage/piece-marks.ts'
import { describeEntries, describeInWords, walCellTextMarks, type WalCellText } from './cell-text.ts'
import { shareUpTo, type Cell, type LivePiece, type WalPicture } from './picture.ts'

/** The part of a write in which the entry travels to its file. Before that, it appears in the Raft log. */
const WRITE_TRAVEL: Interval = { from: 0.25, to: 1 }
const TORN_RECORD_FALL: Interval = { from: 0.5, to: 1 }
/** The part of a replay in which the cells are read, and the share that an entry then takes to reach the Raft log. */
const READING: Interval = { from: 0.05, to: 0.8 }
const RISE_SHARE = 0.2
/** Reading this many cells takes all of `READING`. Fewer are read at the same speed, and so sooner. */
const LONG_REPLAY = 8
const LARGE_ENTRY_BYTES = 150

/** Draws a cell in its file. It looks as it does in any log, and is struck out once overwritten, unless a replay brings it back. */
export function fileCellMarks(cell: Cell, picture: WalPicture): readonly Mark[] {
  const { id, record, box, pose, file } = cell
  // A cell comes and goes with its file.
  const enter = file.enter?.transition === cell.enter?.transition ? undefined : cell.enter
  const exit = file.exit?.transition === cell.exit?.transition ? undefined : cell.exit
  // A fold or a synced vote that leaves the picture is still in the file.
  const canBeLost = record.type !== 'fold' && (record.type !== 'vote' || !record.isSynced)
  if (canBeLost && (exit?.phase === 'crash' || exit?.phase === 'repair')) {
    const fallen = exit.phase === 'repair' ? progressIn(TORN_RECORD_FALL, exit.progress) : exit.progress
    return [
      ...slotMarks(`${id}:slot`, box, outlineOpacity(exit)),
      ...fallMarks(recordMarks(cell, box, picture), boxCenter(box), fallen, clamp(pose.opacity)),
    ]
  }
  const staying = clamp(pose.opacity) * (1 - (exit?.progress ?? 0))
  if (record.type !== 'entry' || enter?.phase !== 'write')
    return placeCell(recordMarks(cell, box, picture), box, staying * (enter?.progress ?? 1))
  const source = picture
    .all('logCell')
    .find(
      ({ record: { type, index, term } }) =>
        type === 'entry' && index === record.index && term === record.term,
    )?.pose
  const traveled = progressIn(WRITE_TRAVEL, enter.progress)
  // Without a hold, there is no time to cross the picture.
  const from =
    source !== undefined && enter.transition.isHeld ? source : { ...box, y: box.y - box.height / 3 }
  const at = moveBox(from, box, traveled)
  return placeCell(recordMarks(cell, at, picture), at, staying * clamp(5 * traveled))
}

/** Draws a cell of the Raft log. After a restart, it rises from its cell in the WAL as that is read. */
export function memoryCellMarks(cell: LivePiece<'logCell'>, picture: WalPicture): readonly Mark[] {
  const { id, record, pose, enter, exit } = cell
  const { view, geometry } = picture
  if (pose.opacity <= 0) return []
  const box: Box = pose
  const faded = measureFading(cell, picture)
  const text = describeRecord(record, picture)
  const { index, term } = record
  const item =
    record.type === 'fold'
      ? describeFold(record)
      : ({ kind: 'entry', text: `${index} ${text.label}`, entry: { index, term } } as const)
  const draw = (size: Box, isRising = false): readonly Mark[] => [
    ...logCellMarks(id, size, {
      color: colorOf(record, picture),
      // An fsync that completes the quorum, as a sole voter's does, is seen before its commit.
      hatch: clamp(2 * pose.hatch - 1),
      filled: clamp(pose.filled) * (record.isSynced ? clamp(1 - 2 * pose.hatch) : 1),
      faded,
      isSelected: isRising || isEmphasized(record, picture),
      item: exit === undefined ? { ...item, member: view.member } : undefined,
    }),
    ...walCellTextMarks(id, size, text, geometry.font, { isLarge: geometry.isLarge, isFaint: faded > 0.5 }),
  ]
  if (enter?.phase === 'write' && record.type === 'entry' && exit === undefined)
    return placeCell(draw(box), box, clamp(pose.opacity) * clamp(enter.progress / WRITE_TRAVEL.from))
  if (enter?.phase !== 'replay' || exit !== undefined) return placeCell(draw(box), box, presenceOf(cell))
  const { replayed, reading } = measureReplay(picture)
  const turn = Math.max(
    0,
    replayed.findLastIndex((one) => one.record.firstIndex <= index),
  )
  const from = lerp(reading.from, reading.to, turn / Math.max(1, replayed.length))
  const risen = progressIn({ from, to: from + RISE_SHARE }, enter.transition.phases.get('replay') ?? 1)
  const at = moveBox(replayed[turn]?.box ?? box, box, risen)
  return placeCell(draw(at, risen < 1), at, clamp(pose.opacity) * clamp(7 * risen))
}

/** Returns the cells that a restart replays, and the part of its phase in which they are read. */
function measureReplay({ entries, indexOf }: WalPicture) {
  const replayed = entries.filter(({ record }) => record.index > indexOf('snapshot'))
  const to = lerp(READING.from, READING.to, clamp(Math.max(1, replayed.length) / LONG_REPLAY))
  return { replayed, reading: { from: READING.from, to } }
}

/** Returns the cell and the index of the entry that a restart is reading, or null if it is not. */
export function findReading(picture: WalPicture): { readonly cell: Cell; readonly index: number } | null {
  const progress = findPhase(picture, 'replay')?.progress ?? 1
  if (progress <= 0 || progress >= 1) return null
  const { replayed, reading } = measureReplay(picture)
  const position = progressIn(reading, progress) * replayed.length
  const turn = Math.min(Math.floor(position), replayed.length - 1)
  const cell = replayed[turn]
  if (cell === undefined) return null
  return { cell, index: Math.round(lerp(cell.record.firstIndex, cell.record.index, position - turn)) }
}

/** A fold of several terms is gray, as in a disc, once terms have colors. */
function colorOf({ term, hasSeveralTerms }: WalRecordView, { context }: WalPicture): LogCell['color'] {
  return hasSeveralTerms === true && context.style.colorsTerms
    ? { fill: 'l1', line: 'l3' }
    : context.colorTerm(term)
}

/** Returns how far the snapshot covers a cell's entries, from 0 to 1. */
function measureFading(cell: Pick<Cell, 'record'>, { indexOf }: WalPicture): number {
  return cell.record.count === 0 ? 0 : shareUpTo(cell, indexOf('snapshot'))
}

/** Returns how far a file's cell is filled: fully once its member knows that all its entries are committed. */
function measureFill(cell: Cell, picture: WalPicture): number {
  const { context, indexOf } = picture
  const { count, index, term, isOverwritten } = cell.record
  // A leader's snapshot can replace entries that were never committed, without overwriting their records.
  const committed = findCommittedEntryRange(context.world.cluster.committed, index)
  const isReplaced = index <= indexOf('snapshot') && committed !== null && committed.term !== term
  if (count === 0 || isOverwritten || isReplaced) return 0
  return clamp(indexOf('commit') - index + 1)
}

function moveBox(from: Box, to: Box, progress: number): Box {
  const share = easeSinInOut(progress)
  const center = lerpPoint(boxCenter(from), boxCenter(to), share)
  return boxAround(center, lerp(from.width, to.width, share), lerp(from.height, to.height, share))
}

/** Moves a cell's marks to its box. Where one cell fades into another, only one of them has text at a time. */
function placeCell(marks: readonly Mark[], box: Box, presence: number): readonly Mark[] {
  const opacity = clamp(2 * presence, MIN_OPACITY)
  return transformMarks(fadeText(marks, clamp(2 * presence - 1)), { ...boxCenter(box), opacity })
}

/** Draws a record around the origin. */
function recordMarks(cell: Cell, size: Box, picture: WalPicture): readonly Mark[] {
  const { id, name, record, pose, exit } = cell
  const { context, view, geometry } = picture
  const { type, offset } = record
  const box = boxAround(ORIGIN, size.width, size.height)
  const text = describeRecord(record, picture)
  const item = exit === undefined ? { ...describeItem(cell, text), member: view.member, box } : undefined
  if (type === 'torn' || type === 'corrupt') {
    const tooth = box.height / 4
    const torn = `M${box.x} ${box.y}h${box.width}l-5 ${tooth}l5 ${tooth}l-5 ${tooth}l3 ${tooth}H${box.x}Z`
    const paint = { fill: 'bad-fill', stroke: 'bad', width: STROKE.strong, item } as const
    return [
      shapeMark(id, type === 'torn' ? torn : boxPath(box), paint),
      ...walCellTextMarks(id, box, text, geometry.font),
    ]
  }
  const selected = context.inside?.record
  const isSelected =
    cell === findReading(picture)?.cell ||
    (selected?.segment === name && selected.offset === offset) ||
    isEmphasized(record, picture)
  const [hatch, strike] = [clamp(pose.hatch), clamp(pose.strike)]
  const faded = Math.max(strike, measureFading(cell, picture))
  const filled = measureFill(cell, picture) * (1 - hatch)
  const gray = shapeMark(`${id}:covered`, boxPath(box, logCellRadius(box)), { fill: 'l1' })
  const marks = [
    ...(geometry.isSimple ? fadeMarks([gray], measureFading(cell, picture)) : []),
    ...logCellMarks(id, box, { color: colorOf(record, picture), hatch, filled, faded, isSelected, item }),
  ]
  if (strike > 0) {
    const line = `M${box.x} ${-box.y}l${box.width * strike} ${-box.height * strike}`
    marks.push(shapeMark(`${id}:strike`, line, { stroke: 'i1', width: STROKE.regular }))
  }
  if (record.isResurrected) {
    const paint = { stroke: 'bad', width: STROKE.heavy, dash: DASH.regular } as const
    marks.push(shapeMark(`${id}:resurrected`, boxPath(box, logCellRadius(box)), paint))
  }
  if (text.isData && item !== undefined)
    marks.push(shapeMark(`${id}:contents`, '', { item: { kind: 'label', text: text.label, box } }))
  return [
    ...marks,
    ...walCellTextMarks(id, box, text, geometry.font, { isLarge: geometry.isLarge, isFaint: faded > 0.5 }),
  ]
}

/** Returns whether a record is the selected entry, or a write that the caption quotes. */
function isEmphasized({ type, index, term, isOverwritten }: WalRecordView, { context }: WalPicture): boolean {
  if (type !== 'entry' || isOverwritten) return false
  return (
    index === context.inside?.entry ||
    context.emphasis.writes.some((one) => one.index === index && one.term === term)
  )
}

function describeItem({ name, record }: Cell, { title, label }: WalCellText): Omit<MarkItem, 'box'> {
  const { type, index, term, offset } = record
  const place = { segment: name, offset }
  if (type === 'fold') return describeFold(record)
  if (type === 'entry') return { kind: 'wal-record', text: title, entry: { index, term }, record: place }
  if (type === 'vote') return { kind: 'wal-other-record', text: `${title}, ${label}`, record: place }
  return { kind: 'damaged-record', text: type }
}

function describeFold({ count, firstIndex, index }: WalRecordView): Omit<MarkItem, 'box'> {
  return { kind: 'fold', text: String(count), range: { first: firstIndex, last: index } }
}

function describeRecord(record: WalRecordView, { context: { t }, setupEnd }: WalPicture): WalCellText {
  const { type, index, vote = null } = record
  if (type === 'torn' || type === 'corrupt') return describeInWords('!', t(type))
  if (type === 'vote')
    return describeInWords(
      t('termNumber', record),
      vote === null ? t('noVote') : t('votedFor', { name: vote }),
    )
  const text = describeEntries(record, t)
  // All cells are equally wide, so a large write says its size in place of its value.
  if (record.entry?.kind === 'put' && record.entry.bytes >= LARGE_ENTRY_BYTES)
    return { ...text, lines: [record.entry.key, formatSize(record.entry.bytes)] }
  return index <= setupEnd ? describeInWords(text.title, t('setupEntries')) : text
}
