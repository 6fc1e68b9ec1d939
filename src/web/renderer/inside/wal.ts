import { easeCubicInOut } from 'd3'

import { asOverlay, splitOverlay } from './overlay.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../animation.ts'
import type { StorageView, WalRecordView, WalSegmentView } from '../../../model/protocol/view/storage.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  lerp,
  lerpPoint,
  ORIGIN,
  pointOnCurve,
  type Box,
} from '../geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../mark.ts'
import { BASELINE_EMS, estimateTextWidth, MONO_CHAR_EMS } from '../text-width.ts'
import {
  carry,
  cellMarks,
  noteMarks,
  factLabel,
  fadeInOut,
  fallMarks,
  fileNameMarks,
  fittingLabel,
  FONT,
  formatSize,
  NAME_FONT,
  outlineOpacity,
  slotMarks,
  tokenMarks,
  type Interior,
} from './parts.ts'
import { NAME_HEIGHT } from './pieces.ts'
import { entryLabel, findEntryBox, findRecordBox, replayShare } from './raft-log.ts'
import { findPhase } from './choreography.ts'
import type { LivePiece } from './transitions.ts'

const SEGMENT_SLIDE_IN: Interval = { from: 1 / 3, to: 1 }
const SEGMENT_FALL: Interval = { from: 0.375, to: 1 }
const NAME_FADE_IN: Interval = { from: 0, to: 0.2 }
const NAME_INDEX_FADE_IN: Interval = { from: 0.8, to: 0.9 }
const NAME_NOTE_FADE_IN: Interval = { from: 0.8, to: 1 }
const NAME_NOTE_FADE_OUT: Interval = { from: 0, to: 0.5 }
const NAME_NOTE_RETURN: Interval = { from: 0.75, to: 1 }
const FULL_NOTE_FADE_IN: Interval = { from: 0, to: 1 / 6 }
const FULL_NOTE_FADE_OUT: Interval = { from: 0, to: 1 / 3 }
const INDEX_TRAVEL: Interval = { from: 0.15, to: 0.85 }
const TORN_RECORD_FALL: Interval = { from: 0.5, to: 1 }
const FLAG_FADE_IN: Interval = { from: 0, to: 1 / 8 }
const FLAG_LANDING: Interval = { from: 0.9, to: 1 }

const SEGMENT_TILT_DEGREES = 5
const PURGED_OPACITY = 0.6
const SLIDE_WIDTH_SHARE = 0.2
const INDEX_TURNS_HEX_AT = 0.45
const COVERED_GRAY_SHARE = 0.85

/** Real etcd's segment size in bytes (`wal.SegmentSizeBytes`). */
const REAL_SEGMENT_BYTES = 64_000_000

/** A flag that is narrow enough to stand between two records. */
const WAL_FLAG = 'M-.6 0V-20L6.5-17L.6-14V0Z'

/** Draws the WAL: a tray per segment, the read head of a replay, and the limits that apply. */
export function walMarks(interior: Interior): readonly Mark[] {
  const { machine, quadrants, frame } = interior
  const { segments, olderSegments, segmentBytes, maxSegments } = machine.view.wal
  const trays = machine.all('tray').toSorted((a, b) => a.segment.seq - b.segment.seq)
  const more =
    olderSegments +
    segments.length -
    trays.filter(({ pose, exit }) => pose.opacity > 0.5 && exit === undefined).length
  const limits = { size: formatSize(segmentBytes), keep: maxSegments }
  const notes = [
    ...(more > 0 ? [frame.t('olderSegments', { n: more })] : []),
    frame.t(segmentBytes < REAL_SEGMENT_BYTES ? 'smallSegments' : 'segmentSize', limits),
  ]
  const purgeAt = machine.view.memory?.purgeAt ?? null
  const seconds = Math.max(0, Math.ceil(((purgeAt ?? 0) - frame.at) / 1e6))
  const purge =
    maxSegments === 0
      ? []
      : [purgeAt === null ? frame.t('maxWals', limits) : frame.t('nextPurge', { ...limits, seconds })]
  const brief = notes.with(-1, frame.t('segmentSize', limits))
  const texts = [[...notes, ...purge], [...brief, ...purge], notes, notes.slice(0, 1)].map((parts) =>
    parts.join(' · '),
  )
  return [
    ...stackPurgedTrays(trays, interior).flatMap((tray) => trayMarks(tray, interior)),
    ...readHeadMarks(interior),
    ...fittingLabel('wal:limits', texts, quadrants.width, {
      x: quadrants.logX,
      y: quadrants.footerY,
      size: FONT.small,
      // Deleted segments fall through this line.
      opacity: 1 - fadeInOut(findPhase(machine, 'purge')?.progress ?? 0),
    }),
  ]
}

/** In a still picture, deleted segments stay. Moves them below the others, as names only, as far as there is room. */
function stackPurgedTrays(
  trays: readonly LivePiece<'tray'>[],
  { quadrants: { wal } }: Interior,
): readonly LivePiece<'tray'>[] {
  const purged = trays.filter(({ exit }) => exit?.phase === 'purge' && exit.transition.isStill)
  const kept = trays.filter((tray) => !purged.includes(tray))
  const bottom = Math.max(...kept.map(({ pose }) => pose.y + pose.height))
  const stacked = purged.map((tray, i) => ({
    ...tray,
    pose: { ...tray.pose, y: bottom + NAME_HEIGHT * (purged.length - i), height: 3 },
  }))
  return [...stacked.filter(({ pose }) => pose.y <= wal.y + wal.height), ...kept]
}

function trayMarks(tray: LivePiece<'tray'>, interior: Interior): readonly Mark[] {
  const { id, segment, pose, enter, exit } = tray
  const { machine, frame, quadrants } = interior
  const isPurged = exit?.phase === 'purge'
  // The preallocated file slides in once the full one has begun to make room.
  const arrived =
    enter?.phase === 'rotate'
      ? easeCubicInOut(progressIn(SEGMENT_SLIDE_IN, enter.progress))
      : (enter?.progress ?? 1)
  const opacity =
    (isPurged ? 1 : clamp(pose.opacity) * (1 - (exit?.progress ?? 0))) * Math.max(MIN_OPACITY, arrived)
  if (opacity <= 0) return []
  const center = boxCenter(pose)
  const box = boxAround(ORIGIN, pose.width, pose.height)
  const opened = clamp((pose.height - 14) / (quadrants.wal.trayHeight - 14))
  const isOpen = pose.hatch > 0.9
  const named = enter?.phase === 'rotate' ? (enter.transition.phases.get('name') ?? 1) : 1
  const size = quadrants.width < 420 ? NAME_FONT.small : NAME_FONT.large
  const nameAt = { x: box.x, y: box.y - 6 }
  const itemBox = { ...box, y: box.y - NAME_HEIGHT, height: box.height + NAME_HEIGHT }
  const item = { kind: 'wal-segment', member: machine.view.member, text: segment.name, box: itemBox } as const
  const damage = segment.records.findLast(({ type }) => type === 'torn' || type === 'corrupt')?.type
  const states =
    isPurged || damage !== undefined
      ? [frame.t(isPurged ? 'deleted' : damage === 'torn' ? 'torn' : 'corrupt')]
      : stateTexts(isOpen ? 'open' : pose.fill > 0.5 ? 'closed' : 'released', segment, interior)
  const records = splitOverlay(opened > 0 ? recordsMarks(tray, box, interior) : [])
  const marks = [
    shapeMark(id, boxPath(box, 5), {
      fill: isOpen ? 'bg2' : 'bg3',
      stroke: isOpen ? 'i1' : 'l2',
      width: isOpen ? 1.6 : 1,
      dash: isPurged ? [4, 3] : [],
      opacity: Math.max(MIN_OPACITY, clamp(pose.height / 3)),
      item: exit === undefined ? item : undefined,
    }),
    ...transformMarks(
      fileNameMarks(`${id}:name`, segment.name, size, 1 - progressIn(NAME_INDEX_FADE_IN, named)),
      {
        ...nameAt,
        opacity: progressIn(NAME_FADE_IN, named),
      },
    ),
    ...fittingLabel(`${id}:tmp`, [frame.t('preallocated')], pose.width, {
      ...nameAt,
      opacity: 1 - progressIn(NAME_FADE_IN, named),
    }),
    ...fittingLabel(`${id}:state`, states, pose.width - MONO_CHAR_EMS * size * segment.name.length - 8, {
      x: -box.x,
      y: nameAt.y,
      anchor: 'end',
      size,
      ...((isOpen || isPurged) && { weight: 640, fill: 'i1' }),
    }),
    ...transformMarks(records.content, { ...ORIGIN, opacity: opened }),
    ...(segment.state === 'open' && segment.seq > 0 ? nameNoteMarks(tray, box, size, named, interior) : []),
  ]
  const overlay = [
    ...records.overlay,
    ...(named > 0 && named < 1 ? flyingIndexMarks(tray, size, named, interior) : []),
    ...fullSegmentNoteMarks(tray, interior),
    ...purgeNoteMarks(tray, interior),
  ]
  if (isPurged) {
    const falling = exit.transition.isStill
      ? transformMarks(marks, { ...center, opacity: PURGED_OPACITY })
      : fallMarks(marks, center, progressIn(SEGMENT_FALL, exit.progress), 1, SEGMENT_TILT_DEGREES)
    return [...falling, ...overlay]
  }
  const x = center.x + (enter?.phase === 'rotate' ? SLIDE_WIDTH_SHARE * pose.width * (1 - arrived) : 0)
  return [...transformMarks(marks, { ...center, x, opacity }), ...overlay]
}

/** States how many segments are kept, above the newest one that a purge deletes. */
function purgeNoteMarks({ segment, pose, exit }: LivePiece<'tray'>, interior: Interior): readonly Mark[] {
  if (exit?.phase !== 'purge' || exit.transition.after.wal.segments[0]?.seq !== segment.seq + 1) return []
  const text = interior.frame.t('purgeNote', { keep: interior.machine.view.wal.maxSegments })
  const at = { x: pose.x + pose.width - 26, y: pose.y - NAME_HEIGHT + 3 }
  return noteMarks(interior, 'wal:purge', text, at, fadeInOut(exit.transition.phases.get('purge') ?? 1))
}

/** Compares a segment's size with the limit, just before it is closed. */
function fullSegmentNoteMarks({ id, segment, pose }: LivePiece<'tray'>, interior: Interior): readonly Mark[] {
  const { machine, frame } = interior
  const { before, phases } = findPhase(machine, 'rotate')?.transition ?? {}
  if (before?.wal.segments.at(-1)?.name !== segment.name) return []
  const text = frame.t('segmentFull', { bytes: segment.bytes, limit: before.wal.segmentBytes })
  const opacity = Math.min(
    progressIn(FULL_NOTE_FADE_IN, phases?.get('full') ?? 0),
    1 - progressIn(FULL_NOTE_FADE_OUT, phases?.get('rotate') ?? 1),
  )
  return noteMarks(interior, `${id}:full`, text, { x: pose.x + pose.width - 18, y: pose.y + 1 }, opacity)
}

function stateTexts(
  state: WalSegmentView['state'],
  { bytes, seq }: WalSegmentView,
  { frame: { t }, machine }: Interior,
): readonly string[] {
  const { segments, maxSegments } = machine.view.wal
  const isKept = maxSegments === 0 || (segments.at(-1)?.seq ?? 0) - seq < maxSegments
  if (state === 'closed') return [t('closed')]
  if (state === 'released') return isKept ? [t('kept'), t('keptBrief')] : [t('released'), t('releasedBrief')]
  const percent = Math.min(100, Math.floor((100 * bytes) / machine.view.wal.segmentBytes))
  return [t('openAndFull', { percent }), t('percentFull', { percent }), t('open')]
}

/** Returns the distance in pixels from the start of a segment's name to the middle of its sequence number and its index. */
function nameOffsets({ seq, index }: WalSegmentView, size: number): readonly [number, number] {
  return [
    MONO_CHAR_EMS * size * (16 - seq.toString(16).length / 2),
    MONO_CHAR_EMS * size * (33 - index.toString(16).length / 2),
  ]
}

/** Explains the two numbers in a new segment's name, for as long as its tray is empty. */
function nameNoteMarks(
  { id, segment }: LivePiece<'tray'>,
  box: Box,
  size: number,
  named: number,
  { machine, frame }: Interior,
): readonly Mark[] {
  const first = machine.all('record').find(({ tray }) => tray === id)
  const opacity =
    progressIn(NAME_NOTE_FADE_IN, named) *
    (first === undefined
      ? 1
      : Math.max(
          1 - progressIn(NAME_NOTE_FADE_OUT, first.enter?.progress ?? 1),
          progressIn(NAME_NOTE_RETURN, first.exit?.progress ?? 0),
        ))
  const texts = [
    frame.t('segmentNumber', segment),
    frame.t('firstEntry', { index: segment.index, hex: segment.index.toString(16) }),
  ]
  const marks = nameOffsets(segment, size).flatMap((offset, i) => {
    const [x, text] = [box.x + offset, texts[i] ?? '']
    const half = estimateTextWidth(text, size, 640) / 2
    return [
      shapeMark(`${id}:note:${i}:tick`, 'M-6 0H6M0 0V11', { x, y: box.y - 3, stroke: 'i1', width: 1.5 }),
      ...factLabel(`${id}:note:${i}`, [text], Infinity, {
        anchor: 'middle',
        fill: 'i1',
        x: Math.min(x, -box.x - half - 6),
        y: BASELINE_EMS * size + 4,
        size,
        weight: 640,
      }),
    ]
  })
  return transformMarks(marks, { ...ORIGIN, opacity })
}

/** Flies the next log index into the new segment's name. It turns hexadecimal on the way. */
function flyingIndexMarks(
  { id, segment, pose }: LivePiece<'tray'>,
  size: number,
  progress: number,
  interior: Interior,
): readonly Mark[] {
  const last = findEntryBox(interior, segment.index - 1)
  const from = { x: last.x + last.width + (interior.quadrants.isNarrow ? -12 : 14), y: last.y - 11 }
  const to = { x: pose.x + nameOffsets(segment, size)[1], y: pose.y - 10 }
  const at = lerpPoint(from, to, easeCubicInOut(progressIn(INDEX_TRAVEL, progress)))
  const text =
    progress < INDEX_TURNS_HEX_AT
      ? String(segment.index)
      : `${segment.index} = 0x${segment.index.toString(16)}`
  const opacity = fadeInOut(progress, 8)
  return asOverlay(transformMarks(tokenMarks(`${id}:index`, text), { ...at, opacity }))
}

/** Draws the records of a tray that is centered on the origin. */
function recordsMarks(tray: LivePiece<'tray'>, box: Box, interior: Interior): readonly Mark[] {
  const records = interior.machine.all('record').filter((piece) => piece.tray === tray.id)
  const folded =
    tray.segment.olderRecords +
    records.filter(({ pose, record }) => pose.opacity < 0.5 && record.type === 'entry').length
  const start = Math.min(...records.map(({ pose }) => pose.x))
  return [
    ...fittingLabel(`${tray.id}:folded`, folded > 0 ? [`+${folded}`, '…'] : [], start - 6, {
      x: box.x + 5,
      y: 4.5,
      size: FONT.small,
    }),
    // Flags stand in front of the entries.
    ...records
      .toSorted((a, b) => Number(a.record.type === 'snapshot') - Number(b.record.type === 'snapshot'))
      .flatMap((piece) => recordMarks(piece, tray, box, interior)),
  ]
}

function recordMarks(
  piece: LivePiece<'record'>,
  tray: LivePiece<'tray'>,
  trayBox: Box,
  interior: Interior,
): readonly Mark[] {
  const { id, record, pose, enter } = piece
  const { index, term, type } = record
  const { member } = interior.machine.view
  // Records leave with their tray.
  const exit = tray.exit === undefined ? piece.exit : undefined
  const isListed = piece.exit === undefined
  const opacity = clamp(pose.opacity)
  if (opacity === 0) return []
  const box = {
    x: trayBox.x + pose.x + 1.5,
    y: trayBox.y + 4,
    width: pose.width - 3,
    height: trayBox.height - 8,
  }
  const center = boxCenter(box)
  if (type === 'snapshot') return flagMarks(piece, tray, trayBox, interior)
  const item = { kind: 'wal-record', member, text: String(index), entry: { index, term } } as const
  const cell =
    type !== 'entry'
      ? damagedMarks(id, box, type)
      : entryRecordMarks(piece, box, tray.pose.fill, isListed ? item : null, interior)
  if (exit !== undefined) {
    const isLost = exit.phase !== 'settle'
    if (!isLost) return transformMarks(cell, { ...center, opacity: opacity * (1 - exit.progress) })
    const isTorn = exit.phase === 'repair'
    const top = { x: center.x + boxCenter(tray.pose).x, y: tray.pose.y + 2 }
    return [
      ...(isTorn
        ? noteMarks(interior, `${id}:note`, interior.frame.t('tornRecord'), top, fadeInOut(exit.progress))
        : []),
      ...slotMarks(`${id}:slot`, box, outlineOpacity(exit)),
      ...fallMarks(
        cell,
        center,
        isTorn ? progressIn(TORN_RECORD_FALL, exit.progress) : exit.progress,
        opacity,
      ),
    ]
  }
  const onStage = { ...box, x: box.x + tray.pose.x - trayBox.x, y: box.y + tray.pose.y - trayBox.y }
  const carried =
    enter?.phase === 'write' && type === 'entry'
      ? carry(interior, id, entryLabel(interior, index), findEntryBox(interior, index), onStage, enter)
      : null
  const shown = carried?.shown ?? enter?.progress ?? 1
  return [
    ...(carried?.marks ?? []),
    ...(shown < 1
      ? slotMarks(`${id}:slot`, box, 1 - shown, shown === 0 && type === 'entry' ? item : undefined)
      : []),
    ...transformMarks(cell, { ...center, opacity: opacity * shown }),
  ]
}

/** Draws a snapshot record as a flag in a tray that is centered on the origin. A new one comes over from the .snap file. */
function flagMarks(
  { id, record, pose, enter, exit }: LivePiece<'record'>,
  tray: LivePiece<'tray'>,
  trayBox: Box,
  interior: Interior,
): readonly Mark[] {
  const { machine, quadrants, frame } = interior
  const { index } = record
  const box = { x: -1, y: -20, width: 13, height: 20 }
  const item = { kind: 'snapshot', member: machine.view.member, text: String(index), box } as const
  const pole = { x: trayBox.x + pose.x, y: -trayBox.y - 1, scale: (trayBox.height + 1) / 20 }
  const overlay: Mark[] = []
  let shown = enter?.progress ?? 1
  if (enter?.phase === 'snapshot') {
    const { progress, transition } = enter
    const [from, to] = [
      { x: quadrants.storeX, y: quadrants.footerY + 3 },
      { x: tray.pose.x + pose.x, y: tray.pose.y + tray.pose.height - 1 },
    ]
    const share = easeCubicInOut(progress)
    const at = pointOnCurve(from, { x: from.x - 30, y: to.y - 40 }, to, share)
    const flying = {
      ...at,
      scale: lerp(0.85, pole.scale, share),
      opacity: progressIn(FLAG_FADE_IN, progress),
    }
    if (progress > 0 && progress < 1)
      overlay.push(shapeMark(`${id}:flying`, WAL_FLAG, { ...flying, fill: 'i1' }))
    shown = progressIn(FLAG_LANDING, progress)
    const noted = transition.isStill ? 1 : shown * (1 - (transition.phases.get('settle') ?? 1))
    const note = noteMarks(
      interior,
      `${id}:note`,
      frame.t('replayStartsHere', { index }),
      { ...to, y: tray.pose.y - 1 },
      noted,
    )
    overlay.push(...note)
  }
  const left = tray.exit === undefined ? 1 - (exit?.progress ?? 0) : 1
  return [
    ...asOverlay(overlay),
    shapeMark(id, WAL_FLAG, {
      ...pole,
      opacity: clamp(pose.opacity) * Math.max(MIN_OPACITY, shown) * left,
      fill: tray.pose.fill > 0.5 ? 'i1' : 'l3',
      item: exit === undefined ? item : undefined,
    }),
  ]
}

/** Returns the index of the newest snapshot that the WAL has recorded, or 0 if it is folded away. */
function flaggedIndex({ wal }: StorageView): number {
  const isFlag = ({ type }: WalRecordView): boolean => type === 'snapshot'
  return wal.segments.findLast(({ records }) => records.some(isFlag))?.records.findLast(isFlag)?.index ?? 0
}

/** Returns how far the newest snapshot covers an entry, from 0 to 1. A new one does so from its flag backward. */
function coveredShare(index: number, { machine }: Interior): number {
  const phase = findPhase(machine, 'release') ?? findPhase(machine, 'snapshot')
  const [covered, before] = [machine.view, phase?.transition.before ?? machine.view].map(flaggedIndex) as [
    number,
    number,
  ]
  if (index > covered || index <= before) return Number(index <= covered)
  return clamp(5 * (phase?.progress ?? 1) - (4 * (covered - index)) / (covered - before))
}

/** Draws an entry record around the origin. It turns gray once a snapshot covers it, and is crossed out once overwritten. */
function entryRecordMarks(
  { id, record, pose }: LivePiece<'record'>,
  { width, height }: Box,
  needed: number,
  item: Parameters<typeof cellMarks>[4],
  interior: Interior,
): readonly Mark[] {
  const { index, term, isOverwritten } = record
  const isSelected = index === interior.selected && !isOverwritten
  const cell = cellMarks(id, { ...pose, width, height, fill: 1 }, term, [String(index)], item, isSelected)
  const box = boxAround(ORIGIN, Math.round(width), Math.round(height))
  const gray =
    1 - clamp(Math.min(needed, pose.fill + 0.3, 1 - COVERED_GRAY_SHARE * coveredShare(index, interior)))
  const strike = `M${box.x + 2} ${-box.y - 2}L${lerp(box.x + 2, -box.x - 2, 1 - pose.fill)} ${lerp(-box.y - 2, box.y + 2, 1 - pose.fill)}`
  return [
    ...cell.slice(0, 1),
    ...(gray > 0 ? [shapeMark(`${id}:gray`, boxPath(box, 4), { fill: 'l1', opacity: gray })] : []),
    ...cell.slice(1),
    ...(pose.fill < 0.99 ? [shapeMark(`${id}:strike`, strike, { stroke: 'i1', width: 1.5 })] : []),
  ]
}

/** Draws the half of a record that a torn write has left, or a corrupt record, around the origin. */
function damagedMarks(id: string, { width, height }: Box, type: 'torn' | 'corrupt'): readonly Mark[] {
  const [left, top, step] = [-width / 2, -height / 2, height / 4]
  const d = `M${left} ${top}h${0.7 * width}l-7 ${step}l9 ${step}l-9 ${step}l6 ${step}H${left}Z`
  const item = { kind: 'damaged-record', text: type, box: boxAround(ORIGIN, width, height) } as const
  if (type === 'corrupt')
    return [
      shapeMark(id, boxPath(item.box, 4), { fill: 'i1', item }),
      textMark(`${id}:text`, '!', { y: 5, weight: 700, fill: 'bg0' }),
    ]
  return [shapeMark(id, d, { fill: 'l2', stroke: 'i1', width: 1.5, item })]
}

/** Draws the read head, which sweeps the WAL from the snapshot on during a replay. */
function readHeadMarks(interior: Interior): readonly Mark[] {
  const replay = findPhase(interior.machine, 'replay')
  if (replay === null || replay.progress <= 0 || replay.progress >= 1) return []
  const { after } = replay.transition
  const [from, last] = [(after.snapshot?.index ?? 0) + 1, after.memory?.lastIndex ?? 0]
  const reached = lerp(
    from,
    last + 0.999,
    clamp(replay.progress / Math.max(0.01, replayShare(after, last + 1))),
  )
  const box = findRecordBox(interior, Math.floor(reached))
  if (box === null) return []
  const at = { x: box.x + (reached % 1) * box.width, y: box.y - 4 }
  const opacity = fadeInOut(replay.progress, 10)
  return [shapeMark('wal:head', `M-7-9H7L1.2-2V${box.height + 9}H-1.2V-2Z`, { ...at, fill: 'i1', opacity })]
}
