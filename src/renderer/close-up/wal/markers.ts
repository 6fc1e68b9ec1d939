/** Draws three positions in the log: the snapshot, the entries that a restart replays, and how far the db is. */
import { easeBackOut, groups, sort } from 'd3'

import { MIN_OPACITY } from '../../graphics/animation.ts'
import { boxAround, boxCenter, boxPath, clamp, ORIGIN, type Box } from '../../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, withRole, type Mark } from '../../graphics/mark.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../graphics/text-width.ts'
import { CYLINDER } from '../../shared/glyphs.ts'
import { findPhase } from '../../storage/choreography.ts'
import { factLabel, fittingLabel } from '../../storage/piece-marks.ts'
import { findReadCell } from './cells.ts'
import { fade, measureNameEnd } from './files.ts'
import { FILE_GAP } from './flow.ts'
import { presenceOf, shareUpTo, type Cell, type WalPicture } from './picture.ts'
import { CELL_GAP } from './pieces.ts'

/** The pixels from a file down to the bracket, and between the labels below that. */
const [BRACKET_DROP, LABEL_GAP] = [8, 10]

/** Returns the x at which a cell's entries up to `index` end. */
function locateInCell(cell: Cell, index: number): number {
  return cell.box.x - CELL_GAP / 2 + shareUpTo(cell, index) * (cell.box.width + CELL_GAP)
}

/** Returns the place after the entry `index`, or null if that is before the files that are drawn. */
function locate(index: number, { entries, all }: WalPicture) {
  const cell = entries.findLast(({ record }) => record.firstIndex - 1 < index)
  if (cell !== undefined) return { file: cell.file, x: locateInCell(cell, index) }
  const file = all('file').findLast(({ segment }) => index > 0 && segment.index <= index + 1)
  return file === undefined ? null : { file, x: file.pose.x + CELL_GAP / 2 }
}

/** Returns the line of labels below a file, across the whole picture. */
function measureLabelLine({ y, height }: Box, { geometry: { box, bracketHeight } }: WalPicture): Box {
  return { ...box, y: y + height + BRACKET_DROP + 2, height: bracketHeight - BRACKET_DROP - 2 }
}

function baselineIn(line: Box, size: number): number {
  return boxCenter(line).y + BASELINE_EMS * size
}

/** Draws the snapshot's flag, between the entries that the db has and the bracket of those that a restart replays. */
export function replayMarks(picture: WalPicture): readonly Mark[] {
  const flag = measureFlag(picture)
  const { view, indexOf } = picture
  const spans = measureBracket(indexOf('snapshot'), indexOf('durable'), picture)
  const covered = isSnapshotInDb(picture) ? measureBracket(0, indexOf('snapshot'), picture) : []
  const label = placeBracketLabel(spans, flag?.box, picture)
  return [
    ...withRole(
      'consistent-index',
      covered.flatMap((span) => spanMarks(span, 'covered')),
    ),
    ...(view.wal.replayEnd === null
      ? []
      : withRole('bracket', [...spans.flatMap((span) => spanMarks(span, 'bracket')), ...label.marks])),
    ...(flag === null ? [] : flagMarks(flag, !label.isBeforeFlag, picture)),
  ]
}

/** Returns whether the db has every entry before the flag. A leader's snapshot or a bug can make that false. */
function isSnapshotInDb({ view: { wal, db } }: WalPicture): boolean {
  return !wal.hasReceivedSnapshot && (db?.consistentIndex ?? 0) >= (wal.snapshot?.index ?? 0)
}

function measureFlag(picture: WalPicture) {
  const place = locate(picture.indexOf('snapshot'), picture)
  const sweep = findPhase(picture, 'sweep')
  const { snapshot } = (sweep?.progress === 0 ? sweep.transition.before : picture.view).wal
  if (place === null || snapshot === null) return null
  const line = measureLabelLine(place.file.pose, picture)
  const { index } = snapshot
  const text =
    line.width > 300 ? picture.context.t('snapshotBrief', { index }) : picture.context.t('snapshot')
  const width = estimateTextWidth(text, picture.geometry.fontSize, WEIGHT.bold) + 14
  return { ...place, index, text, box: { ...line, x: Math.max(line.x, place.x - width), width } }
}

/** Draws a line after the snapshot's last entry. For a new snapshot, the line sweeps there, and then gets its label. */
function flagMarks(
  { file, x, index, text, box }: NonNullable<ReturnType<typeof measureFlag>>,
  hasNote: boolean,
  picture: WalPicture,
): readonly Mark[] {
  const { context, geometry, view } = picture
  const size = geometry.fontSize
  const raised = Math.max(
    findPhase(picture, 'flag')?.progress ?? 1,
    1 - (findPhase(picture, 'db')?.progress ?? 1),
  )
  const label = boxAround(ORIGIN, box.width, box.height)
  const item = { kind: 'snapshot', member: view.member, text: String(index), box: label } as const
  const flag = [
    shapeMark('wal:flag', boxPath(label, RADIUS.medium), { fill: 'i1', item }),
    textMark('wal:flag:text', text, { y: BASELINE_EMS * size, size, weight: WEIGHT.bold, fill: 'bg0' }),
  ]
  // The line passes behind the band, which has text.
  const bottom = file.pose.y + file.pose.height
  const line = `M0 ${file.pose.y - 2}V${bottom - geometry.bandHeight - 2}M0 ${bottom - 2}V${box.y + box.height * raised}`
  const notes = isSnapshotInDb(picture)
    ? [context.t('snapshotCoversKeys'), context.t('snapshotCovers'), context.t('snapshotCoversBrief')]
    : [context.t('snapshotReplaces')]
  const room = hasNote ? box.x - LABEL_GAP - geometry.box.x : 0
  return [
    shapeMark('wal:flag:line', line, { x, stroke: 'i1', width: STROKE.heavy }),
    ...transformMarks(flag, {
      ...boxCenter(box),
      scale: easeBackOut.overshoot(3)(raised),
      opacity: Math.max(MIN_OPACITY, raised),
    }),
    ...fittingLabel('wal:flag:note', notes, room, {
      x: geometry.box.x + room / 2,
      y: baselineIn(box, size),
      size,
      anchor: 'middle',
      weight: WEIGHT.bold,
      fill: 't4',
      opacity: raised,
    }),
  ]
}

/** The part of the bracket below one file. `begins` and `ends` say whether it has either end of the whole. */
type BracketSpan = ReturnType<typeof measureBracket>[number]

/** Spans the entries after the index `from`, up to `to`. */
function measureBracket(from: number, to: number, picture: WalPicture) {
  const { geometry, entries } = picture
  const { box, pitch } = geometry
  const inside = entries.filter((cell) => shareUpTo(cell, to) > shareUpTo(cell, from))
  return groups(inside, ({ file }) => file).map(([file, cells], i, all) => {
    const { x, width } = file.pose
    const begins = i === 0 && cells.some(({ record }) => record.firstIndex <= from + 1)
    const ends = i === all.length - 1
    const left = begins ? Math.min(...cells.map((cell) => locateInCell(cell, from))) + CELL_GAP : x
    const right = ends
      ? Math.max(...cells.map((cell) => locateInCell(cell, to))) - CELL_GAP
      : Math.min(box.x + box.width, x + width + FILE_GAP * pitch)
    return {
      file,
      left,
      width: Math.max(0, right - left),
      begins,
      ends,
      line: measureLabelLine(file.pose, picture),
    }
  })
}

function spanMarks(
  { file, left, width, begins, ends, line }: BracketSpan,
  name: 'bracket' | 'covered',
): readonly Mark[] {
  const tick = BRACKET_DROP - 2
  const d = `M0 ${begins ? -tick : 0}V0H${width}V${ends ? -tick : 0}`
  const item = {
    kind: 'bracket',
    text: file.segment.name,
    box: { x: 0, y: -tick, width, height: tick },
  } as const
  const paint = {
    x: left,
    y: line.y - 2,
    width: STROKE.heavy,
    round: true,
    ...(name === 'bracket' ? ({ stroke: 't2', item } as const) : ({ stroke: 't4' } as const)),
  } as const
  return fade([shapeMark(`${file.id}:${name}`, d, paint)], presenceOf(file))
}

/** Puts the bracket's label below its widest part that has room, or else beside the flag. */
function placeBracketLabel(spans: readonly BracketSpan[], flag: Box | undefined, picture: WalPicture) {
  const { context, geometry, indexOf } = picture
  const { box, fontSize: size } = geometry
  const from = Math.round(indexOf('snapshot'))
  const n = Math.max(0, Math.round(indexOf('durable')) - from)
  const whereTo = picture.hasLog ? [context.t('toReplayInto', { n })] : []
  const read = findReadCell(picture)?.record.index
  const texts =
    read === undefined
      ? [...whereTo, context.t('toReplay', { n }), context.t('toReplayBrief', { n })]
      : [context.t('replaying', { done: Math.min(n, read - from), n })]
  const roomOn = (line: Box, middle: number) => {
    const isBesideFlag = flag !== undefined && Math.abs(flag.y - line.y) < line.height
    return {
      line,
      middle,
      start: isBesideFlag ? flag.x + flag.width + LABEL_GAP : box.x,
      end: box.x + box.width,
    }
  }
  const rooms = [
    ...sort(spans, ({ width }) => -Math.round(width)).map(({ line, left, width }) =>
      roomOn(line, left + width / 2),
    ),
    ...(flag === undefined
      ? picture.all('file').map(({ pose }) => roomOn(measureLabelLine(pose, picture), box.x))
      : [roomOn(flag, flag.x), { line: flag, middle: flag.x, start: box.x, end: flag.x - LABEL_GAP }]),
  ]
  for (const { line, middle, start, end } of rooms)
    for (const text of texts) {
      const width = estimateTextWidth(text, size, WEIGHT.bold)
      if (width > end - start) continue
      const at = { x: clamp(middle - width / 2, start, end - width), y: baselineIn(line, size) }
      const marks = factLabel('wal:replay', [text], Infinity, {
        ...at,
        size,
        weight: WEIGHT.bold,
        fill: 't2',
      })
      return { marks, isBeforeFlag: end < box.x + box.width }
    }
  return { marks: [], isBeforeFlag: false }
}

/** Points at the last entry whose result is in the db file. Only later entries change keys again after a restart. */
export function dbMarkerMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry } = picture
  const place = locate(picture.indexOf('db'), picture)
  if (place === null) return []
  const { file, x } = place
  const [size, index] = [geometry.fontSize, Math.round(picture.indexOf('db'))]
  const [start, end] = [measureNameEnd(file, picture) + 6, file.pose.x + file.pose.width]
  const widthOf = (text: string): number => 1.3 * size + estimateTextWidth(text, size, WEIGHT.bold)
  // The label stands above the entries after the pointer, so if it can, it is about those.
  const isBehind = picture.entries.some(({ record }) => record.index > index)
  const state = context.t(isBehind ? 'notInDb' : 'dbIsCurrent')
  const fitsAtPointer = x - size / 2 >= start && x - size / 2 + widthOf(state) <= end
  const saved = picture.view.ignoresFsync
    ? []
    : [fitsAtPointer || !isBehind ? state : context.t('dbHasUpTo', { index })]
  const text = [...saved, context.t('dbAt', { index }), 'db'].find((one) => widthOf(one) <= end - start)
  const pointer = shapeMark('wal:db', 'M-6-4H6L0 5Z', { x, y: file.pose.y, fill: 't4' })
  if (text === undefined) return [pointer]
  const left = clamp(x - size / 2, start, end - widthOf(text))
  const spoken = context.t(picture.view.ignoresFsync ? 'dbAt' : 'dbHasUpTo', { index })
  const flushing = Math.sin(Math.PI * (findPhase(picture, 'db')?.progress ?? 0))
  return [
    pointer,
    shapeMark('wal:db:icon', CYLINDER, {
      x: left + size / 2,
      y: file.pose.y - 6 - 0.4 * size,
      scale: (size / 19) * (1 + flushing),
      stroke: 't4',
      width: STROKE.strong,
    }),
    ...factLabel('wal:db:label', [text], Infinity, {
      x: left + 1.3 * size,
      y: file.pose.y - 6,
      size,
      weight: WEIGHT.bold,
      fill: 't4',
    }).map((mark) => ({ ...mark, item: mark.item && { ...mark.item, spoken } })),
  ]
}
