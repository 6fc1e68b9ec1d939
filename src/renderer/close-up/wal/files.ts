/** Draws the files: their names and outlines, the open one's gauge, and why each closed one stays or goes. */
import { easeBounceOut, easeCubicInOut, easeSinInOut, scaleLinear } from 'd3'

import { MIN_OPACITY } from '../../graphics/animation.ts'
import {
  boxCenter,
  boxPath,
  circlePath,
  clamp,
  lerp,
  lerpPoint,
  ORIGIN,
  type Box,
  type Point,
} from '../../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, withRole, type Mark } from '../../graphics/mark.ts'
import { DASH, FONT_SIZE, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import { isFeatured } from '../../shared/emphasis.ts'
import { findPhase } from '../../storage/choreography.ts'
import { factLabel, fallMarks, fittingLabel, slotMarks } from '../../storage/piece-marks.ts'
import { fileCellMarks } from './cells.ts'
import { presenceOf, type LivePiece, type WalPicture } from './picture.ts'
import { CELL_GAP } from './pieces.ts'

type File = LivePiece<'file'>

/** A padlock around the origin, 24 units high. */
const LOCK = { body: 'M-9-2H9V12H-9Z', shackle: 'M-5-2V-6a5 5 0 0 1 10 0V-2' }
/** In pixels: the room of the lock, and the least width of a gauge whose limit is named as such. */
const [LOCK_WIDTH, MIN_LABELED_GAUGE] = [18, 200]
/** The pixels from which a new file slides in, and the width to which a purged one shrinks. */
const [SLIDE_PX, BINNED_WIDTH] = [80, 24]

/** Returns the x at which a file's name ends. */
export function measureNameEnd({ title, pose }: File, { geometry }: WalPicture): number {
  return pose.x + MONO_CHAR_EMS * geometry.fontSize * title.length
}

/** Draws a file with its cells. A purged one flies to `bin`, or without one falls. */
export function fileMarks(file: File, bin: Point | null, picture: WalPicture): readonly Mark[] {
  const { id, title, pose, enter, exit } = file
  const { fontSize: size } = picture.geometry
  const cells = picture.cells.filter((cell) => cell.file === file)
  const name = { x: pose.x, y: pose.y - 6, size, mono: true, anchor: 'start', weight: WEIGHT.bold } as const
  const marks = [
    ...outlineMarks(file, picture),
    textMark(`${id}:name`, title, {
      ...name,
      fill: pose.released > 0.5 ? 'i3' : 'i1',
    }),
    ...fade(gaugeMarks(file, picture), 2 * pose.open - 1),
    ...fade(statusMarks(file, picture), 1 - 2 * pose.open),
    ...fade(nameNoteMarks(file, picture), 1 - 3 * Math.max(0, ...cells.map(presenceOf))),
    ...cells.flatMap((cell) => fileCellMarks(cell, picture)),
    ...lockMarks(file, picture),
  ]
  if (exit?.phase !== 'purge' && exit?.phase !== 'crash') {
    const x = enter?.phase === 'rotate' ? SLIDE_PX * (1 - easeCubicInOut(enter.progress)) : 0
    // It appears once the others have made some room, and leaves before they take it.
    return transformMarks(marks, { x, y: 0, opacity: clamp(2 * presenceOf(file) - 1, MIN_OPACITY) })
  }
  const center = boxCenter(pose)
  const centered = transformMarks(marks, { x: -center.x, y: -center.y })
  const flown = easeSinInOut(exit.progress)
  const closedUp = exit.transition.phases.get('closeUp') ?? 1
  return [
    ...fade(placeholderMarks(`${id}:gap`, pose, [picture.context.t('deleted')], size), flown - 2 * closedUp),
    ...(bin === null || exit.phase === 'crash'
      ? fallMarks(centered, center, exit.progress, 1, 7)
      : transformMarks(centered, {
          ...lerpPoint(center, bin, flown),
          scale: lerp(1, BINNED_WIDTH / pose.width, flown),
          opacity: clamp(12 * (1 - exit.progress)),
        })),
  ]
}

/** Draws the placeholder of the files before the first that is drawn. */
export function earlierFilesMarks(
  piece: LivePiece<'earlier'>,
  { context, geometry }: WalPicture,
): readonly Mark[] {
  const { id, pose, count: n, isPurged } = piece
  const texts = isPurged
    ? [context.t('purgedSegments', { n }), context.t('deleted'), '×']
    : [context.t('olderSegments', { n }), `+${n}`]
  const stack = isPurged
    ? []
    : [shapeMark(`${id}:stack`, boxPath(pose, RADIUS.large), { fill: 'bg3', stroke: 'l3' })]
  return fade([...stack, ...placeholderMarks(id, pose, texts, geometry.fontSize)], 2 * presenceOf(piece) - 1)
}

function placeholderMarks(id: string, box: Box, texts: readonly string[], size: number): readonly Mark[] {
  const { x, y } = boxCenter(box)
  return [
    ...slotMarks(id, box, 1, undefined, RADIUS.large),
    ...factLabel(`${id}:label`, texts, box.width - 6, {
      x,
      y: y + BASELINE_EMS * size,
      size,
      anchor: 'middle',
      fill: 'i2',
    }),
  ]
}

export function fade(marks: readonly Mark[], opacity: number): readonly Mark[] {
  return transformMarks(marks, { ...ORIGIN, opacity: clamp(opacity) })
}

function outlineMarks({ id, segment, pose, exit }: File, { view, geometry }: WalPicture): readonly Mark[] {
  const { x, y, width, height } = pose
  const outline = boxPath(pose, RADIUS.large)
  const box = { x, y: y - geometry.nameHeight, width, height: height + geometry.nameHeight }
  const item = { kind: 'wal-segment', member: view.member, text: segment.name, box } as const
  // Until its first fsync, a crash takes the file away.
  const dash = segment.syncedBytes === 0 ? DASH.long : []
  const doomed = shapeMark(`${id}:doomed`, outline, { stroke: 'i1', width: STROKE.heavy, dash: DASH.long })
  return [
    shapeMark(id, outline, { fill: 'bg0', stroke: 'l3', dash, item: exit === undefined ? item : undefined }),
    ...fade([shapeMark(`${id}:released`, outline, { fill: 'bg3', stroke: 'l2' })], pose.released),
    ...fade(
      [shapeMark(`${id}:open`, outline, { fill: 'bg2', stroke: 'i1', width: STROKE.strong, dash })],
      pose.open,
    ),
    ...withRole('purge', fade([doomed], pose.released * pose.surplus)),
  ]
}

/** Returns the band below a file's cells, and whether it has room for text. */
function measureBand({ pose }: File, { geometry: { bandHeight: height, fontSize } }: WalPicture) {
  const y = pose.y + pose.height - height - CELL_GAP / 2
  return {
    x: pose.x + 2 * CELL_GAP,
    y,
    width: pose.width - 3 * CELL_GAP,
    height,
    middle: y + height / 2,
    hasText: height > fontSize,
  }
}

/** Draws the open file's bytes as a gauge, which ends at the handle of the size limit. */
function gaugeMarks(file: File, picture: WalPicture): readonly Mark[] {
  const { id, pose, segment } = file
  const { context, view, geometry } = picture
  if (pose.open <= 0.5) return []
  const [band, size, limit] = [measureBand(file, picture), geometry.fontSize, view.wal.segmentBytes]
  const isFull = pose.bytes >= limit && segment.state !== 'open'
  const label = context.t(
    band.width < MIN_LABELED_GAUGE ? 'limitBrief' : isFull ? 'overLimit' : 'segmentLimit',
    { bytes: limit },
  )
  const text = context.inside?.canAct === true && context.inside.kind === 'wal' ? `‹ ${label} ›` : label
  const width = band.hasText ? estimateTextWidth(text, size, WEIGHT.bold) + 14 : 0
  const handle = { x: band.x + band.width - width, y: band.y + 1, width, height: band.height - 2 }
  const y = band.middle + BASELINE_EMS * size
  const isSyncing =
    !view.ignoresFsync && picture.cells.some((cell) => cell.file === file && cell.pose.hatch > 0.5)
  const bytes = true ? [context.t('openBytes', { bytes: Math.round(pose.bytes) })] : []
  const states = isSyncing ? [context.t('syncing'), 'fsync'] : [...bytes, context.t('open')]
  const room = band.hasText ? Math.min(7.5 * size, band.width / 3.5) : 0
  const status = fittingLabel(`${id}:state`, states, room, { x: band.x, y, size, fill: 'i2' })
  const left = band.x + room + CELL_GAP
  const toX = scaleLinear([0, limit], [left, handle.x]).clamp(true)
  const line = { width: Math.ceil(band.height / 3), round: true }
  const gauge = [
    shapeMark(`${id}:gauge`, `M${left} ${band.middle}H${handle.x}`, { ...line, stroke: 'l1' }),
    shapeMark(`${id}:bytes`, `M${left} ${band.middle}H${toX(pose.bytes)}`, { ...line, stroke: 'i1' }),
  ]
  const item = { kind: 'line', text, box: handle } as const
  const style = { x: boxCenter(handle).x, y, size, weight: WEIGHT.bold }
  const handleMarks = [
    shapeMark(`${id}:limit`, boxPath(handle, RADIUS.pill), {
      fill: isFull ? 'i1' : 'bg2',
      stroke: 'i2',
      item,
    }),
    textMark(`${id}:limit:text`, text, { ...style, fill: isFull ? 'bg0' : 'i1' }),
  ]
  return [...status, ...withRole('rotation', band.hasText ? [...gauge, ...handleMarks] : gauge)]
}

/** Draws a closed file's lock. At a rotation it drops onto the file, and then moves aside into the band. */
function lockMarks(file: File, picture: WalPicture): readonly Mark[] {
  const { id, segment, pose } = file
  if (segment.state === 'open') return []
  const band = measureBand(file, picture)
  const open = clamp(pose.open)
  const closing = picture.transitions.findLast(
    ({ before, phases }) => phases.has('close') && before.wal.segments.at(-1)?.name === segment.name,
  )
  const dropped = closing?.phases.get('close') ?? 1
  const center = boxCenter(pose)
  const lock = [
    shapeMark(`${id}:lock:disc`, circlePath(20), { fill: 'bg2', opacity: open }),
    shapeMark(`${id}:lock`, LOCK.body, { fill: 'i2' }),
    shapeMark(`${id}:lock:shackle`, LOCK.shackle, { stroke: 'i2', width: STROKE.heavy }),
  ]
  const lid = boxPath({ ...pose, width: pose.width * easeCubicInOut(clamp(2 * dropped)) }, RADIUS.large)
  return [
    ...fade([shapeMark(`${id}:lid`, lid, { fill: 'i2' })], 0.35 * open * Math.ceil(dropped)),
    ...transformMarks(lock, {
      ...lerpPoint(
        { x: band.x + 6, y: band.middle },
        { ...center, y: center.y - 0.4 * pose.height * (1 - easeBounceOut(dropped)) },
        open,
      ),
      scale: lerp(band.hasText ? band.height / 36 : 0, pose.height / 60, open),
      // It must not seem to protect a file that is about to be purged.
      opacity: clamp(5 * dropped) * clamp(1 - pose.released * pose.surplus),
    }),
  ]
}

/** Says that a file is closed and, once a purge could take any file, whether it will take this one. */
function statusMarks(file: File, picture: WalPicture): readonly Mark[] {
  const { id, pose } = file
  const { t } = picture.context
  const { maxSegments: keep, hasReceivedSnapshot } = picture.view.wal
  const [band, size] = [measureBand(file, picture), Math.min(FONT_SIZE.label, picture.geometry.fontSize)]
  if (!band.hasText) return []
  const label = (texts: readonly string[], isStrong = false): readonly Mark[] =>
    factLabel(`${id}:status`, texts, band.width - LOCK_WIDTH, {
      x: band.x + LOCK_WIDTH,
      y: band.middle + BASELINE_EMS * size,
      size,
      ...(isStrong ? { weight: WEIGHT.bold, fill: 'i1' } : { fill: 'i2' }),
    })
  const hasPurge = keep > 0 && isFeatured(picture.context, 'purge')
  if (pose.released > 0.5) {
    if (!hasPurge) return label([t('notNeeded')])
    return pose.surplus > 0.5
      ? label([...(hasReceivedSnapshot ? [] : [t('released')]), t('releasedBrief'), t('goes')], true)
      : label([t('kept', { keep }), t('keptBrief', { keep }), t('stays')])
  }
  // Until a new snapshot has released its files, none is said to be needed.
  const isDecided = (findPhase(picture, 'release')?.progress ?? 1) > 0.5 && picture.indexOf('snapshot') > 0
  const [last, open] = picture.view.wal.segments.slice(-2)
  const isJustClosed = true && last === file.segment && open !== undefined && open.records.length <= 1
  const isInQuestion = isDecided || (pose.surplus > 0.5 && picture.view.wal.snapshot === null)
  return label(
    hasPurge && isInQuestion
      ? [t('neededForRestart'), t('neededBrief')]
      : [...(isJustClosed ? [t('closedFull', file.segment)] : []), t('closed')],
  )
}

/** Spells out a new file's name inside it, until its first entry arrives. */
function nameNoteMarks(
  { id, segment, pose }: File,
  { context, geometry, minFontSize }: WalPicture,
): readonly Mark[] {
  const { seq, index, name } = segment
  const { fontSize: size, bandHeight } = geometry
  if (seq === 0 || segment.state !== 'open') return []
  const fields = { seq, index, hex: index.toString(16) }
  const texts = [context.t('segmentName', fields), context.t('firstEntry', fields)]
  const style = {
    x: boxCenter(pose).x,
    y: pose.y + (pose.height - bandHeight) / 2,
    anchor: 'middle',
  } as const
  return [
    ...fittingLabel(`${id}:full-name`, [name], pose.width - 12, {
      ...style,
      y: style.y - 4,
      size: minFontSize,
      mono: true,
    }),
    ...factLabel(`${id}:note`, texts, pose.width - 12, { ...style, y: style.y + size, size, fill: 'i1' }),
  ]
}
