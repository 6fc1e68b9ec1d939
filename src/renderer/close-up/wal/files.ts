/** Draws the files: their names, outlines and states, and the open one's gauge. */
import { easeBounceOut, easeCubicInOut, easeSinInOut, scaleLinear } from 'd3'

import { presenceOf } from '../../storage/choreography.ts'
import { unpaddedFileName } from '../../../i18n/text-part.ts'
import { MIN_OPACITY } from '../../graphics/animation.ts'
import { boxCenter, boxPath, circlePath, clamp, lerp, lerpPoint } from '../../graphics/geometry.ts'
import { fadeMarks, shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { factLabel, fallMarks, formatSize } from '../../storage/piece-marks.ts'
import { describeInWords, walCellTextMarks } from './cell-text.ts'
import { fileCellMarks } from './cells.ts'
import { locateDial } from './dial.ts'
import { fileNameMarks, selectedFileMarks } from './file-name.ts'
import { type LivePiece, type WalPicture } from './picture.ts'

type File = LivePiece<'file'>

/** A padlock around the origin, 24 units high. */
const LOCK = {
  body: 'M-9-2H9V12H-9Z',
  shackle: 'M-5-2V-6a5 5 0 0 1 10 0V-2',
  openShackle: 'M5-2V-7a5 5 0 0 1 10 0V-4',
}
/** In pixels: the least width of a gauge whose limit is named as such, and of one that has a handle at all. */
const MIN_GAUGE_WIDTH = { labeled: 200, handle: 110 }
/** The pixels from which a new file slides in, and the width to which a purged one shrinks. */
const [SLIDE_PX, BINNED_WIDTH] = [80, 24]
/** The pixels from a name to the file's left edge, from its baseline to the outline, and to the next text. */
export const NAME = { indent: 2, rise: 7, gap: 8 }
/** The room that a whole name leaves for its file's state, in multiples of the font size. */
const STATE_EMS = 8
/** The room for a file's size before its gauge, in multiples of the font size. */
const BYTES_EMS = 4

/** Returns a file's name: whole if the file is open and that fits beside its state, and otherwise without the leading zeros. */
function chooseName({ segment, uncounted, pose }: File, { geometry, all }: WalPicture): string {
  const { name } = segment
  const room = pose.width - STATE_EMS * geometry.labelSize
  // The db's marker needs the line of the names.
  if (
    pose.open > 0.5 &&
    uncounted === 0 &&
    name.length * geometry.nameCharWidth <= room &&
    !hasDbMarker({ all })
  )
    return name
  return `${uncounted > 0 ? `+${uncounted} ` : ''}${unpaddedFileName(name)}`
}

function hasDbMarker({ all }: Pick<WalPicture, 'all'>): boolean {
  return all('dbMarker').some((marker) => presenceOf(marker) > 0.5)
}

/** Returns the x at which a file's name ends. */
export function measureNameEnd(file: File, picture: WalPicture): number {
  return file.pose.x + NAME.indent + picture.geometry.nameCharWidth * chooseName(file, picture).length
}

/** Draws a file with its cells. A purged one flies to the bin, or without one falls. */
export function fileMarks(file: File, picture: WalPicture): readonly Mark[] {
  const { pose, enter, exit } = file
  const cells = picture.cells.filter((cell) => cell.file === file)
  const marks = [
    ...outlineMarks(file, picture),
    ...nameMarks(file, picture),
    ...(hasDbMarker(picture) ? [] : stateMarks(file, picture)),
    ...fadeMarks(gaugeMarks(file, picture), 4 * pose.open - 3),
    ...fadeMarks(nameNoteMarks(file, picture), 1 - 3 * Math.max(0, ...cells.map(presenceOf))),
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
  const [purge] = picture.all('purge')
  if (purge === undefined || exit.phase === 'crash') return fallMarks(centered, center, exit.progress, 1, 7)
  const flown = easeSinInOut(exit.progress)
  return transformMarks(centered, {
    ...lerpPoint(center, locateDial(purge.pose), flown),
    scale: lerp(1, BINNED_WIDTH / pose.width, flown),
    opacity: clamp(12 * (1 - exit.progress)),
  })
}

/** Draws the placeholder of the files before the first that is drawn. */
export function earlierFilesMarks(
  piece: LivePiece<'earlier'>,
  { context, geometry }: WalPicture,
): readonly Mark[] {
  const { id, pose, count: n } = piece
  const text = describeInWords(`+${n}`, context.t('olderFiles', { n }))
  const item = { kind: 'label', text: `${n} ${text.label}`, box: pose } as const
  const marks = [
    shapeMark(id, boxPath(pose, RADIUS.card), { fill: 'bg3', stroke: 'l2', item }),
    ...purgeableMarks(id, pose),
    ...transformMarks(walCellTextMarks(id, pose, text, geometry.font), boxCenter(pose)),
  ]
  return fadeMarks(marks, 2 * presenceOf(piece) - 1)
}

function outlineMarks({ id, segment, pose, exit }: File, picture: WalPicture): readonly Mark[] {
  const { view, geometry } = picture
  const { x, y, width, height } = pose
  const outline = boxPath(pose, RADIUS.card)
  const box = { x, y: y - geometry.nameHeight, width, height: height + geometry.nameHeight }
  const file = { member: view.member, path: `member/wal/${segment.name}` }
  const item = { kind: 'wal-segment', ...file, text: segment.name, box } as const
  // Until its first fsync, a crash takes the file away.
  const dash = segment.syncedBytes === 0 ? DASH.long : []
  return [
    shapeMark(id, outline, { fill: 'bg0', stroke: 'l3', dash, item: exit === undefined ? item : undefined }),
    ...fadeMarks(
      [shapeMark(`${id}:open`, outline, { fill: 'bg2', stroke: 'i1', width: STROKE.strong, dash })],
      pose.open,
    ),
    ...purgeableMarks(id, pose),
    ...selectedFileMarks(id, file, pose, picture, RADIUS.card),
  ]
}

/** Outlines what the next purge deletes. */
function purgeableMarks(id: string, pose: LivePiece<'earlier'>['pose']): readonly Mark[] {
  const paint = { stroke: 'bad', width: STROKE.strong, dash: DASH.regular } as const
  return fadeMarks([shapeMark(`${id}:purgeable`, boxPath(pose, RADIUS.card), paint)], pose.purgeable)
}

/** Draws a file's name above it, with pale leading zeros. */
function nameMarks(file: File, picture: WalPicture): readonly Mark[] {
  const { id, pose } = file
  const start = { x: pose.x + NAME.indent, y: pose.y - NAME.rise }
  const colors = { digits: pose.released > 0.5 ? 'i3' : 'i1', zeros: 'i4' } as const
  return fileNameMarks(`${id}:name`, chooseName(file, picture), start, colors, picture)
}

/** Says whether a file is open or closed, and whether a restart needs it, at the end of its name's line. */
function stateMarks(file: File, picture: WalPicture): readonly Mark[] {
  const { id, pose } = file
  const { context, view, geometry } = picture
  const { t } = context
  const [x, y, size] = [pose.x + pose.width - NAME.indent, pose.y - NAME.rise, geometry.labelSize]
  const room = x - measureNameEnd(file, picture) - NAME.gap
  const style = { x, y, size, fill: 'i2', anchor: 'end' } as const
  const isSyncing = awaitsFsync(file, picture)
  if (pose.open <= 0.5) {
    const lock = transformMarks(padlockMarks(`${id}:closed`, isSyncing), {
      x: x - 0.4 * size,
      y: y - 0.4 * size,
      scale: size / 26,
    })
    const isNeeded = picture.all('purge').length > 0 && pose.released <= 0.5
    const fate = pose.released > 0.5 ? [t('fileReleased')] : isNeeded ? [t('fileNeeded')] : []
    const isLast = geometry.isSimple && geometry.gaugeHeight > 0 && view.wal.segments.at(-2) === file.segment
    const bytes = isLast && pose.bytes >= view.wal.segmentBytes ? [t('closedAt', file.segment)] : []
    const texts = isSyncing ? [t('closing'), t('syncing'), 'fsync'] : [...fate, ...bytes, t('closed')]
    const label = factLabel(`${id}:state`, texts, room - size, {
      ...style,
      x: x - 1.1 * size,
    })
    const doom = { ...style, weight: WEIGHT.bold, fill: 'bad', opacity: 2 * pose.purgeable - 1 } as const
    if (pose.purgeable > 0.5) return factLabel(`${id}:state`, [t('filePurgeable')], room, doom)
    // The lock must not seem to protect a file that is about to be purged.
    return room < 0.5 * size
      ? []
      : fadeMarks([...label, ...lock], (1 - 2 * pose.open) * (1 - 2 * pose.purgeable))
  }
  const texts = view.ignoresFsync
    ? [t('fsyncOff')]
    : isSyncing
      ? [t('syncing'), 'fsync']
      : [...(geometry.isSimple ? [] : [t('openBytes', { bytes: Math.round(pose.bytes) })]), t('open')]
  const fill = view.ignoresFsync ? 'bad' : 'i2'
  return factLabel(`${id}:state`, texts, room, { ...style, fill, opacity: 2 * pose.open - 1 })
}

/** Returns whether a file has entries that an fsync has yet to cover. etcd closes a full file only after that. */
function awaitsFsync(file: File, { cells, view }: WalPicture): boolean {
  return !view.ignoresFsync && cells.some((cell) => cell.file === file && cell.pose.hatch > 0.5)
}

function padlockMarks(id: string, isOpen: boolean): readonly Mark[] {
  return [
    shapeMark(id, LOCK.body, { fill: 'i2' }),
    shapeMark(`${id}:shackle`, isOpen ? LOCK.openShackle : LOCK.shackle, {
      stroke: 'i2',
      width: STROKE.heavy,
    }),
  ]
}

/** Draws the open file's bytes as a gauge, which ends at the handle of the size limit. */
function gaugeMarks({ id, pose, segment }: File, { context, view, geometry }: WalPicture): readonly Mark[] {
  const { padding, gaugeHeight, labelSize: size, isSimple } = geometry
  if (gaugeHeight === 0) return []
  const limit = view.wal.segmentBytes
  const hasBytes = isSimple && gaugeHeight > size && pose.width >= MIN_GAUGE_WIDTH.labeled + BYTES_EMS * size
  const [start, right] = [pose.x + padding + 3, pose.x + pose.width - padding]
  const left = start + (hasBytes ? BYTES_EMS * size : 0)
  const y = pose.y + pose.height - (gaugeHeight + padding) / 2
  const isFull = pose.bytes >= limit && segment.state !== 'open'
  const label = context.t(
    right - left < MIN_GAUGE_WIDTH.labeled ? 'limitBrief' : isFull ? 'overLimit' : 'segmentLimit',
    { bytes: limit },
  )
  const text = context.inside?.canAct === true && geometry.logHome === null ? `‹ ${label} ›` : label
  const hasHandle = gaugeHeight > size && right - left >= MIN_GAUGE_WIDTH.handle
  const width = hasHandle ? estimateTextWidth(text, size, WEIGHT.bold) + 3 * TEXT_MARGIN : 0
  const handle = { x: right - width, y: y - size / 2 - 4, width, height: size + 8 }
  const end = handle.x - 3
  const toX = scaleLinear([0, limit], [left, end]).clamp(true)
  const line = { width: Math.ceil(gaugeHeight / 3.5), round: true }
  const bytes = { x: start, y: y + BASELINE_EMS * size, size, weight: WEIGHT.bold, anchor: 'start' } as const
  const gauge = [
    ...(hasBytes ? [textMark(`${id}:size`, formatSize(Math.round(pose.bytes)), bytes)] : []),
    shapeMark(`${id}:gauge`, `M${left} ${y}H${end}`, { ...line, stroke: 'l1' }),
    shapeMark(`${id}:bytes`, `M${left} ${y}H${toX(pose.bytes)}`, { ...line, stroke: 'i1' }),
  ]
  if (!hasHandle) return gauge
  return [
    ...gauge,
    shapeMark(`${id}:limit`, boxPath(handle, RADIUS.pill), {
      fill: isFull ? 'i1' : 'bg2',
      stroke: 'i2',
      item: { kind: 'line', text, box: handle },
    }),
    textMark(`${id}:limit:text`, text, {
      x: boxCenter(handle).x,
      y: y + BASELINE_EMS * size,
      size,
      weight: WEIGHT.bold,
      fill: isFull ? 'bg0' : 'i1',
    }),
  ]
}

/** At a rotation, a lid slides over the full file and a lock drops onto it, open until the fsync. Both fade as the next file opens. */
function lockMarks(file: File, picture: WalPicture): readonly Mark[] {
  const { id, segment, pose } = file
  if (segment.state === 'open') return []
  const closing = picture.transitions.findLast(
    ({ before, phases }) => phases.has('close') && before.wal.segments.at(-1)?.name === segment.name,
  )
  const dropped = closing?.phases.get('close') ?? 1
  const center = boxCenter(pose)
  const lock = [
    shapeMark(`${id}:lock:disc`, circlePath(20), { fill: 'bg2' }),
    ...padlockMarks(`${id}:lock`, awaitsFsync(file, picture)),
  ]
  const lid = boxPath({ ...pose, width: pose.width * easeCubicInOut(clamp(2 * dropped)) }, RADIUS.card)
  const marks = [
    ...fadeMarks([shapeMark(`${id}:lid`, lid, { fill: 'i2' })], 0.35 * Math.ceil(dropped)),
    ...transformMarks(lock, {
      ...center,
      y: center.y - 0.4 * pose.height * (1 - easeBounceOut(dropped)),
      scale: Math.min(2, pose.height / 75),
      opacity: clamp(5 * dropped),
    }),
  ]
  return fadeMarks(marks, pose.open)
}

/** Says where a new file's name comes from, until its first entry arrives. */
function nameNoteMarks({ id, segment, pose }: File, { context, geometry }: WalPicture): readonly Mark[] {
  const { seq, index } = segment
  const { font, gaugeHeight } = geometry
  if (seq === 0 || segment.state !== 'open') return []
  const fields = { seq, index, hex: index.toString(16) }
  const texts = [context.t('segmentName', fields), context.t('firstEntry', fields)]
  return factLabel(`${id}:note`, texts, pose.width - 2 * TEXT_MARGIN, {
    x: boxCenter(pose).x,
    y: pose.y + (pose.height - gaugeHeight) / 2 + BASELINE_EMS * font.body,
    size: font.body,
    anchor: 'middle',
    fill: 'i2',
  })
}
