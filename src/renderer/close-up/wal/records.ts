import { easeCubicOut } from 'd3'

import { MIN_OPACITY, progressIn, type Interval } from '../../graphics/animation.ts'
import type { EntryLabelFields } from '../../../i18n/phrases.ts'
import type { WalRecordView, WalOtherRecordView } from '../../../model/frames/storage.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  hatchPath,
  lerp,
  ORIGIN,
  type Box,
} from '../../graphics/geometry.ts'
import { entryLines } from '../../shared/entry-text.ts'
import {
  damagedRecordMarks,
  factLabel,
  fadeInOut,
  fallMarks,
  fittingLabel,
  outlineOpacity,
  slotMarks,
  tokenMarks,
} from '../../storage/piece-marks.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  transformMarks,
  type Mark,
  type MarkItem,
} from '../../graphics/mark.ts'
import { BASELINE_EMS, MONO_CHAR_EMS, truncateText, estimateTextWidth } from '../../graphics/text-width.ts'
import { listEntries, type PlacedRecord, type Tray, type WalPicture } from './picture.ts'
import { coveredShare } from './snapshot.ts'
import { hatchMark } from '../../shared/log-cell.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { findFlaggedRecord } from './pieces.ts'

const TOKEN_TRAVEL: Interval = { from: 0, to: 0.8 }
const RECORD_FADE_IN: Interval = { from: 0.7, to: 1 }
const TORN_RECORD_FALL: Interval = { from: 0.5, to: 1 }

/** The height of a record that is no entry, as a share of an entry's. */
const OTHER_HEIGHT_SHARE = { regular: 0.42, bare: 0.12 }
/** The share of its height that an entry keeps in a terse picture once a snapshot covers it. */
const COVERED_HEIGHT_SHARE = 0.4
const OTHER_OPACITY = 0.65
/** The least size in pixels of a cell that also shows its key and value. */
const DETAILED_CELL = { width: 30, height: 64 }
/** The least size in pixels of a cell that has one more line in a bare close-up. */
const BARE_CELL = { width: 26, height: 30 }
/** The least width in pixels that a torn record is drawn with, and the greatest of a corrupt one. */
const DAMAGE_WIDTH = { min: 24, max: 60 }

/** Draws a tray's records at their offsets, after a count of those that are not listed. */
export function recordsMarks(tray: Tray, picture: WalPicture): readonly Mark[] {
  const size = labelSize(picture)
  // Narrow cells cannot all have a label. Choosing from the left keeps the choice as records are appended.
  let labeledUpTo = -Infinity
  const marks = tray.records.flatMap((piece) => {
    const { record, box, pose } = piece
    if (pose.opacity <= 0) return []
    const half = record.type === 'entry' ? (MONO_CHAR_EMS * size * String(record.index).length) / 2 : Infinity
    const center = box.x + box.width / 2
    const hasLabel = half < Infinity && center - half >= labeledUpTo
    if (hasLabel && piece.exit === undefined) labeledUpTo = center + half + 2
    return recordMarks(piece, tray, hasLabel, picture)
  })
  return [
    ...foldMarks(tray, picture),
    ...marks,
    ...lastWriteMarks(tray, picture),
    ...voteLabelMarks(tray, picture),
  ]
}

/** Says below the open segment what its latest change of term or vote was. */
function voteLabelMarks(tray: Tray, { context, geometry, blend }: WalPicture): readonly Mark[] {
  const piece = tray.records.findLast(
    ({ record, pose }) => changeOf(record) !== undefined && pose.opacity > 0,
  )
  const change = piece && changeOf(piece.record)
  if (!geometry.hasVoteLabel || piece === undefined || change === undefined) return []
  // A snapshot's flag has its own labels there.
  if (findFlaggedRecord(blend.view.wal)?.name === tray.segment.name) return []
  const { rows, font } = geometry
  const text = context.t('hardState', change)
  const half = estimateTextWidth(text, font.label, WEIGHT.bold) / 2
  const [{ x }, y] = [boxCenter(piece.box), tray.box.y + tray.box.height]
  const marks = [
    shapeMark(`${piece.id}:tick`, `M${x} ${y - 3}v8`, {
      stroke: termLineColor(change.term),
      width: STROKE.strong,
    }),
    ...factLabel(`${piece.id}:change`, [text], rows.width, {
      x: clamp(x, rows.x + half, rows.x + rows.width - half),
      y: y + 5 + font.label,
      anchor: 'middle',
      size: font.label,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
  ]
  const opacity =
    clamp(2 * tray.pose.open - 1) * (piece.enter?.progress ?? 1) * (1 - (piece.exit?.progress ?? 0))
  return transformMarks(marks, { ...ORIGIN, opacity })
}

function changeOf(record: PlacedRecord['record']): WalOtherRecordView['change'] {
  return 'change' in record ? record.change : undefined
}

/** In a still picture, no token says what the last entry is. If its cell cannot either, says so after the write head. */
function lastWriteMarks(tray: Tray, picture: WalPicture): readonly Mark[] {
  const { context, geometry, windowed } = picture
  const last = tray.records.findLast(({ record, exit }) => record.type !== 'state' && exit === undefined)
  if (!context.isStill || tray.segment.state !== 'open' || last?.record.type !== 'entry') return []
  const entry = findEntry(last.record, picture)
  if (entry === undefined || countDetailLines(cellBox(last, picture), picture) > 0) return []
  const [x, size] = [tray.headX + 9, geometry.font.label]
  const room = tray.box.x + tray.box.width * (windowed > 0 ? 0.92 : 1) - 4 - x
  const text = `${last.record.index}: ${context.t('entry', entry)}`
  const style = { x, y: boxCenter(tray.box).y + BASELINE_EMS * size, size, fill: 'i2' } as const
  return factLabel(`${tray.id}:last`, [text, context.t('entry', entry)], room, style)
}

/** Returns how many lines a cell has for its entry, below the index. */
function countDetailLines(
  { width, height }: Box,
  { geometry: { isNarrow, isBare, isTerse } }: WalPicture,
): number {
  if (isTerse) return 0
  if (!isNarrow && width >= DETAILED_CELL.width && height >= DETAILED_CELL.height) return 2
  return Number(isBare && width >= BARE_CELL.width && height >= BARE_CELL.height)
}

function labelSize({ geometry: { font } }: WalPicture): number {
  return font.label > 13 ? font.label + 1 : font.label
}

function foldMarks(tray: Tray, { context, geometry }: WalPicture): readonly Mark[] {
  const { id, segment, box } = tray
  const entries = segment.olderRecords + segment.records.filter(({ type }) => type === 'entry').length
  const n =
    entries - listEntries([tray]).filter(({ exit }) => exit === undefined || tray.exit !== undefined).length
  const end = tray.records.find(({ pose }) => pose.opacity > 0.5)?.box.x ?? tray.headX
  if (n <= 0 || end - box.x < 8) return []
  const block = { x: box.x + 1, y: box.y + 4, width: end - box.x - 3, height: box.height - 8 }
  const size = geometry.font.label
  const center = boxCenter(block)
  return [
    shapeMark(`${id}:fold`, boxPath(block, RADIUS.medium), {
      fill: 'bg3',
      item: { kind: 'fold', text: String(n), box: block },
    }),
    ...fittingLabel(`${id}:folded`, [context.t('earlierEntries', { n }), `+${n}`, '…'], block.width - 2, {
      x: center.x,
      y: center.y + BASELINE_EMS * size,
      anchor: 'middle',
      size,
      fill: 'i2',
    }),
  ]
}

function recordMarks(
  piece: PlacedRecord,
  tray: Tray,
  hasLabel: boolean,
  picture: WalPicture,
): readonly Mark[] {
  const { id, name, record, pose, enter } = piece
  // Records leave with their tray.
  const exit = tray.exit === undefined ? piece.exit : undefined
  const slot = cellBox(piece, picture)
  const [center, box] = [boxCenter(slot), boxAround(ORIGIN, slot.width, slot.height)]
  const place = { member: picture.blend.view.member, record: { segment: name, offset: record.offset }, box }
  const isListed = piece.exit === undefined
  const cell =
    record.type === 'entry'
      ? entryMarks(piece, record, box, hasLabel, isListed ? place : null, picture)
      : record.type === 'torn' || record.type === 'corrupt'
        ? [...damagedRecordMarks(id, box, record.type), ...damageLabelMarks(id, record.type, slot, picture)]
        : otherRecordMarks(piece, box, isListed ? place : null, picture)
  const selected = picture.context.inside?.record
  if (selected?.segment === name && selected.offset === record.offset)
    return transformMarks(
      [
        ...cell,
        shapeMark(`${id}:selected`, boxPath(box, RADIUS.medium), { stroke: 'i1', width: STROKE.heavy }),
      ],
      center,
    )
  const opacity = clamp(pose.opacity)
  if (exit !== undefined && exit.phase !== 'settle' && cell.length > 0) {
    const fallen = exit.phase === 'repair' ? progressIn(TORN_RECORD_FALL, exit.progress) : exit.progress
    return [
      ...slotMarks(`${id}:slot`, slot, outlineOpacity(exit)),
      ...fallMarks(cell, center, fallen, opacity),
    ]
  }
  const shown = enter?.phase === 'write' ? progressIn(RECORD_FADE_IN, enter.progress) : (enter?.progress ?? 1)
  return transformMarks(cell, {
    ...center,
    opacity: opacity * Math.max(MIN_OPACITY, shown) * (1 - (exit?.progress ?? 0)),
  })
}

/** Returns the box that a record fills within its slot. */
function cellBox({ record, box }: PlacedRecord, picture: WalPicture): Box {
  const { type } = record
  const inset = box.width > 20 ? 1.5 : 0.4
  const full = box.height - 8
  const least = type === 'entry' ? Math.min(full, labelSize(picture) + 4) : 0
  const height = Math.max(least, full * heightShareOf(record, picture))
  const width = Math.max(1, box.width - 2 * inset)
  const isDamaged = type === 'torn' || type === 'corrupt'
  return {
    x: isDamaged ? box.x + inset : box.x + (box.width - width) / 2,
    y: box.y + (box.height - height) / 2,
    width: isDamaged ? clamp(width, DAMAGE_WIDTH.min, DAMAGE_WIDTH.max) : width,
    height,
  }
}

function heightShareOf(record: PlacedRecord['record'], picture: WalPicture): number {
  const { isBare, isTerse } = picture.geometry
  if (record.type === 'entry')
    return isTerse ? lerp(1, COVERED_HEIGHT_SHARE, coveredShare(record.index, picture)) : 1
  if (record.type === 'torn' || record.type === 'corrupt') return 1
  if (changeOf(record) !== undefined) return 1
  return OTHER_HEIGHT_SHARE[isBare ? 'bare' : 'regular']
}

/** Names the damage beside a record that is drawn around the origin. */
function damageLabelMarks(
  id: string,
  type: 'torn' | 'corrupt',
  slot: Box,
  picture: WalPicture,
): readonly Mark[] {
  const { rows, font } = picture.geometry
  const room = rows.x + rows.width - slot.x - slot.width - 8
  const style = {
    x: slot.width / 2 + 8,
    y: BASELINE_EMS * font.label,
    size: font.label,
    weight: WEIGHT.bold,
    fill: 'bad',
  } as const
  return factLabel(`${id}:label`, [picture.context.t(type)], room, style)
}

type Place = Pick<MarkItem, 'member' | 'record' | 'box'>

/** Draws a HardState, header or snapshot record around the origin. */
function otherRecordMarks(
  { id, record, pose }: PlacedRecord,
  box: Box,
  place: Place | null,
  { context, geometry }: WalPicture,
): readonly Mark[] {
  if (geometry.isTerse) return []
  const item =
    place === null ? undefined : ({ kind: 'wal-other-record', text: record.type, ...place } as const)
  const d = boxPath(box, RADIUS.small)
  const isSnapshot = record.type === 'snapshot' && 'index' in record
  const size = geometry.font.small
  const style = { y: BASELINE_EMS * size, anchor: 'middle', size, fill: 'i1' } as const
  const change = changeOf(record)
  const color = change && termLineColor(change.term)
  if (pose.hatch < 0.5 && color !== undefined) return [shapeMark(id, d, { fill: color, item })]
  if (pose.hatch < 0.5 || geometry.isBare)
    return [
      shapeMark(id, d, { fill: isSnapshot ? 'l2' : 'l1', opacity: isSnapshot ? 1 : OTHER_OPACITY, item }),
      ...fittingLabel(
        `${id}:label`,
        isSnapshot && box.height > size ? [context.t('snapshot')] : [],
        box.width - 2,
        style,
      ),
    ]
  return [
    shapeMark(id, d, { fill: 'bg2', stroke: color ?? 'l2', item }),
    shapeMark(`${id}:hatch`, hatchPath(box, 5), { stroke: color ?? 'l2' }),
  ]
}

/** Draws an entry around the origin. It is hatched until fsync, gray once a snapshot covers it, and crossed out once overwritten. */
function entryMarks(
  { id, pose }: PlacedRecord,
  record: WalRecordView,
  box: Box,
  hasLabel: boolean,
  place: Place | null,
  picture: WalPicture,
): readonly Mark[] {
  const { index, term } = record
  const item =
    place && ({ kind: 'wal-record', text: String(index), entry: { index, term }, ...place } as const)
  const d = boxPath(box, Math.min(5, box.width / 3))
  const hatch = clamp(pose.hatch)
  const gray =
    index < picture.geometry.firstIndex ? 1 : Math.max(coveredShare(index, picture), clamp(pose.strike))
  const marks: Mark[] = [
    shapeMark(id, d, { fill: gray >= 1 ? 'l1' : termFillColor(term), item: item ?? undefined }),
  ]
  if (gray > 0 && gray < 1) marks.push(shapeMark(`${id}:gray`, d, { fill: 'l1', opacity: gray }))
  if (hatch > 0) {
    const stroke = termLineColor(term)
    marks.push(
      shapeMark(`${id}:unsynced`, d, { fill: 'bg2', stroke, width: STROKE.regular, opacity: hatch }),
      hatchMark(id, box, stroke, hatch),
    )
  }
  if (pose.strike > 0) {
    const strike = `M${box.x} ${-box.y}l${box.width * pose.strike} ${-box.height * pose.strike}`
    marks.push(shapeMark(`${id}:strike`, strike, { stroke: 'i1', width: STROKE.regular }))
  }
  if (index === picture.context.inside?.entry && !record.isOverwritten)
    marks.push(shapeMark(`${id}:highlight`, d, { stroke: 'i1', width: STROKE.heavy }))
  return hasLabel ? [...marks, ...entryLabelMarks(id, record, box, gray > 0.5, picture)] : marks
}

function entryLabelMarks(
  id: string,
  record: WalRecordView,
  box: Box,
  isGray: boolean,
  picture: WalPicture,
): readonly Mark[] {
  const { width, height } = box
  const { isNarrow, isTerse } = picture.geometry
  const isTall = !isNarrow && !isTerse && height >= DETAILED_CELL.height
  const count = countDetailLines(box, picture)
  const entry = count > 0 ? findEntry(record, picture) : undefined
  const isOwn = record.index < picture.geometry.firstIndex
  const lines = entry === undefined ? [] : isOwn ? ['etcd'] : entryLines(entry, picture.context.t)
  const details = entry?.kind === 'put' ? lines.slice(-count) : lines.slice(0, count)
  const [size, small] = [labelSize(picture), picture.geometry.font.small]
  const style = { mono: true, fill: isGray ? 'i2' : 'i1' } as const
  const y = (isTall ? -16 : -7 * count) + BASELINE_EMS * size
  return [
    textMark(`${id}:index`, String(record.index), {
      ...style,
      y,
      size,
      weight: isGray ? WEIGHT.regular : WEIGHT.bold,
    }),
    ...details.map((text, i) =>
      textMark(`${id}:${i}`, truncateText(text, width, small, true), {
        ...style,
        y: y + (isTall ? 20 : 14) + 15 * i,
        size: small,
        item: { kind: 'label', text, box },
      }),
    ),
  ]
}

function findEntry(
  { index, term }: WalRecordView,
  { context, blend: { view } }: WalPicture,
): EntryLabelFields | undefined {
  return (
    view.memory?.entries.find((entry) => entry.index === index && entry.term === term) ??
    context.entryAt(index, term, view.member)
  )
}

/** Brings each new entry in from the right edge as a token, through the empty part of its tray. */
export function tokenFlightMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry, trays } = picture
  const scale = geometry.font.label / 12
  const arriving = listEntries(trays).filter(({ enter }) => enter?.phase === 'write' && enter.progress < 1)
  // A batch travels as one token.
  const firsts = arriving.filter(({ enter }, i) => enter?.transition !== arriving[i - 1]?.enter?.transition)
  return firsts.flatMap(({ id, record, box, enter }) => {
    const n = arriving.filter((one) => one.enter?.transition === enter?.transition).length
    const entry = findEntry(record, picture)
    const label =
      n > 1
        ? context.t('entries', { n })
        : entry === undefined
          ? String(record.index)
          : context.t('entry', entry)
    const progress = enter?.progress ?? 1
    const token = tokenMarks(`${id}:token`, label, termLineColor(record.term))
    const half = ((token[0]?.item?.box.width ?? 0) * scale) / 2
    const from = geometry.heading.x + geometry.heading.width - half
    const x = lerp(from, Math.min(from, box.x + half), easeCubicOut(progressIn(TOKEN_TRAVEL, progress)))
    return transformMarks(token, { x, y: boxCenter(box).y, scale, opacity: fadeInOut(progress, 6) })
  })
}
