import { easeCubicInOut } from 'd3'

import { splitOverlay } from '../storage/overlay.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../graphics/animation.ts'
import type { WalSegmentView } from '../../model/frames/storage.ts'
import { boxAround, boxCenter, boxPath, clamp, lerp, ORIGIN, type Box } from '../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { MONO_CHAR_EMS } from '../graphics/text-width.ts'
import { carry, pieceCellMarks, type Interior } from './overview-marks.ts'
import {
  damagedRecordMarks,
  fadeInOut,
  fallMarks,
  fileNameMarks,
  fittingLabel,
  SHORT_NAME_FONT,
  outlineOpacity,
  shortenFileName,
  slotMarks,
} from '../storage/piece-marks.ts'
import { NAME_HEIGHT } from './pieces.ts'
import { entryLabel, findEntryBox, findRecordBox, measureReplay } from './raft-log.ts'
import { entryLines } from '../shared/entry-text.ts'
import { findPhase } from '../storage/choreography.ts'
import type { LivePiece } from './transitions.ts'
import { DASH, FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'

const SEGMENT_SLIDE_IN: Interval = { from: 1 / 3, to: 1 }
const SEGMENT_FALL: Interval = { from: 0.375, to: 1 }
const TORN_RECORD_FALL: Interval = { from: 0.5, to: 1 }

const SEGMENT_TILT_DEGREES = 5
const SLIDE_WIDTH_SHARE = 0.2
const COVERED_GRAY_SHARE = 0.85

/** A flag that is narrow enough to stand between two records. */
const WAL_FLAG = 'M-.6 0V-20L6.5-17L.6-14V0Z'

/** Draws the overview's WAL: a tray per segment, oldest first, and the read head of a replay. */
export function walMarks(interior: Interior): readonly Mark[] {
  const { blend, quadrants, context } = interior
  const { segments, olderSegments } = blend.view.wal
  const trays = blend.all('tray').toSorted((a, b) => a.segment.seq - b.segment.seq)
  const shown = trays.filter(({ pose, exit }) => pose.opacity > 0.5 && exit === undefined)
  const n = olderSegments + segments.length - shown.length
  return [
    ...fittingLabel('wal:older', n > 0 ? [context.t('olderSegments', { n })] : [], quadrants.width, {
      x: quadrants.logX,
      y: quadrants.wal.y + NAME_HEIGHT - 6,
      size: FONT_SIZE.tiny,
    }),
    ...trays.flatMap((tray) => trayMarks(tray, interior)),
    ...readHeadMarks(interior),
  ]
}

function trayMarks(tray: LivePiece<'tray'>, interior: Interior): readonly Mark[] {
  const { id, segment, pose, enter, exit } = tray
  const { blend, context, quadrants } = interior
  const isPurged = exit?.phase === 'purge'
  // The preallocated file slides in once the full one has begun to make room.
  const arrived =
    enter?.phase === 'rotate'
      ? easeCubicInOut(progressIn(SEGMENT_SLIDE_IN, enter.progress))
      : (enter?.progress ?? 1)
  // In a still picture, the remaining segments are in its place already.
  if (isPurged && exit.transition.isStill) return []
  const opacity =
    (isPurged ? 1 : clamp(pose.opacity) * (1 - (exit?.progress ?? 0))) * Math.max(MIN_OPACITY, arrived)
  if (opacity <= 0) return []
  const center = boxCenter(pose)
  const box = boxAround(ORIGIN, pose.width, pose.height)
  const opened = clamp((pose.height - 14) / (quadrants.wal.trayHeight - 14))
  const isOpen = pose.hatch > 0.9
  const name = shortenFileName(segment.name)
  const nameAt = { x: box.x, y: box.y - 6 }
  const itemBox = { ...box, y: box.y - NAME_HEIGHT, height: box.height + NAME_HEIGHT }
  const item = { kind: 'wal-segment', member: blend.view.member, text: segment.name, box: itemBox } as const
  const damage = segment.records.findLast(({ type }) => type === 'torn' || type === 'corrupt')?.type
  const states =
    isPurged || damage !== undefined
      ? [context.t(isPurged ? 'deleted' : damage === 'torn' ? 'torn' : 'corrupt')]
      : [stateText(isOpen ? 'open' : pose.fill > 0.5 ? 'closed' : 'released', interior)]
  const records = splitOverlay(opened > 0 ? recordsMarks(tray, box, interior) : [])
  const marks = [
    shapeMark(id, boxPath(box, RADIUS.medium), {
      fill: isOpen ? 'bg2' : 'bg3',
      stroke: isOpen ? 'i1' : 'l2',
      width: isOpen ? 1.6 : 1,
      dash: isPurged ? DASH.short : [],
      opacity: Math.max(MIN_OPACITY, clamp(pose.height / 3)),
      item: exit === undefined ? item : undefined,
    }),
    ...transformMarks(fileNameMarks(`${id}:name`, name, SHORT_NAME_FONT), nameAt),
    ...fittingLabel(`${id}:state`, states, pose.width - MONO_CHAR_EMS * SHORT_NAME_FONT * name.length - 8, {
      x: -box.x,
      y: nameAt.y,
      anchor: 'end',
      ...((isOpen || isPurged) && { weight: WEIGHT.bold, fill: 'i1' }),
    }),
    ...transformMarks(records.content, { ...ORIGIN, opacity: opened }),
  ]
  const { overlay } = records
  if (isPurged)
    return [
      ...fallMarks(marks, center, progressIn(SEGMENT_FALL, exit.progress), 1, SEGMENT_TILT_DEGREES),
      ...overlay,
    ]
  const x = center.x + (enter?.phase === 'rotate' ? SLIDE_WIDTH_SHARE * pose.width * (1 - arrived) : 0)
  return [...transformMarks(marks, { ...center, x, opacity }), ...overlay]
}

function stateText(state: WalSegmentView['state'], { context: { t } }: Interior): string {
  return t(state === 'released' ? 'notNeeded' : state)
}

/** Draws the records of a tray that is centered on the origin. */
function recordsMarks(tray: LivePiece<'tray'>, box: Box, interior: Interior): readonly Mark[] {
  const records = interior.blend.all('record').filter((piece) => piece.tray === tray.id)
  const folded = records.filter(({ pose, record }) => pose.opacity < 0.5 && record.type === 'entry').length
  const start = Math.min(...records.map(({ pose }) => pose.x))
  return [
    ...fittingLabel(`${tray.id}:folded`, folded > 0 ? [`+${folded}`, '…'] : [], start - 6, {
      x: box.x + 5,
      y: 4.5,
      size: FONT_SIZE.tiny,
    }),
    // Flags stand in front of the entries.
    ...records
      .toSorted((a, b) => Number(a.record.type === 'vote') - Number(b.record.type === 'vote'))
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
  const { member } = interior.blend.view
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
  if (type === 'vote') return flagMarks(piece, tray, trayBox, interior)
  const item = { kind: 'wal-record', member, text: String(index), entry: { index, term } } as const
  const cell =
    type !== 'entry'
      ? damagedRecordMarks(id, box, type === 'torn' ? 'torn' : 'corrupt')
      : entryRecordMarks(piece, box, tray.pose.fill, isListed ? item : null, interior)
  if (exit !== undefined) {
    const isLost = exit.phase !== 'settle'
    if (!isLost) return transformMarks(cell, { ...center, opacity: opacity * (1 - exit.progress) })
    const isTorn = exit.phase === 'repair'
    return [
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

/** Draws a snapshot record as a flag in a tray that is centered on the origin. */
function flagMarks(
  { id, record, pose, enter, exit }: LivePiece<'record'>,
  tray: LivePiece<'tray'>,
  trayBox: Box,
  { blend }: Interior,
): readonly Mark[] {
  const box = { x: -1, y: -20, width: 13, height: 20 }
  const item = { kind: 'snapshot', member: blend.view.member, text: String(record.index), box } as const
  const left = tray.exit === undefined ? 1 - (exit?.progress ?? 0) : 1
  return [
    shapeMark(id, WAL_FLAG, {
      x: trayBox.x + pose.x,
      y: -trayBox.y - 1,
      scale: (trayBox.height + 1) / 20,
      opacity: clamp(pose.opacity) * Math.max(MIN_OPACITY, enter?.progress ?? 1) * left,
      fill: tray.pose.fill > 0.5 ? 'i1' : 'l3',
      item: exit === undefined ? item : undefined,
    }),
  ]
}

/** Returns how far the newest snapshot covers an entry, from 0 to 1. A new one does so from its flag backward. */
function coveredShare(index: number, { blend }: Interior): number {
  const phase = findPhase(blend, 'release') ?? findPhase(blend, 'snapshot')
  const covered = blend.view.wal.snapshot?.index ?? 0
  const before = (phase?.transition.before ?? blend.view).wal.snapshot?.index ?? 0
  if (index > covered || index <= before) return Number(index <= covered)
  return clamp(5 * (phase?.progress ?? 1) - (4 * (covered - index)) / (covered - before))
}

/** Draws an entry record around the origin. It turns gray once a snapshot covers it, and is crossed out once overwritten. */
function entryRecordMarks(
  { id, record, pose }: LivePiece<'record'>,
  { width, height }: Box,
  needed: number,
  item: Parameters<typeof pieceCellMarks>[4],
  interior: Interior,
): readonly Mark[] {
  const { index, term, isOverwritten } = record
  const isSelected = index === interior.selected && !isOverwritten
  const { quadrants, context, blend } = interior
  const entry = quadrants.isBare ? context.entryAt(index, term, blend.view.member) : undefined
  const cell = pieceCellMarks(
    id,
    { ...pose, width, height, fill: 1 },
    term,
    [String(index), ...(entry === undefined ? [] : entryLines(entry, context.t))],
    item,
    isSelected,
  )
  const box = boxAround(ORIGIN, Math.round(width), Math.round(height))
  const gray =
    1 - clamp(Math.min(needed, pose.fill + 0.3, 1 - COVERED_GRAY_SHARE * coveredShare(index, interior)))
  const strike = `M${box.x + 2} ${-box.y - 2}L${lerp(box.x + 2, -box.x - 2, 1 - pose.fill)} ${lerp(-box.y - 2, box.y + 2, 1 - pose.fill)}`
  return [
    ...cell.slice(0, 1),
    ...(gray > 0
      ? [shapeMark(`${id}:gray`, boxPath(box, RADIUS.medium), { fill: 'l1', opacity: gray })]
      : []),
    ...cell.slice(1),
    ...(pose.fill < 0.99 ? [shapeMark(`${id}:strike`, strike, { stroke: 'i1', width: STROKE.regular })] : []),
  ]
}

/** Draws the read head, which sweeps the WAL from the snapshot on during a replay. */
function readHeadMarks(interior: Interior): readonly Mark[] {
  const replay = findPhase(interior.blend, 'replay')
  if (replay === null || replay.progress <= 0 || replay.progress >= 1) return []
  const reached = measureReplay(replay.transition.after, interior.quadrants).indexAt(replay.progress)
  const box = findRecordBox(interior, Math.floor(reached))
  if (box === null) return []
  const at = { x: box.x + (reached % 1) * box.width, y: box.y - 4 }
  const opacity = fadeInOut(replay.progress, 10)
  return [shapeMark('wal:head', `M-7-9H7L1.2-2V${box.height + 9}H-1.2V-2Z`, { ...at, fill: 'i1', opacity })]
}
