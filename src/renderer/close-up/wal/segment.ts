import { easeBounceOut, easeCubicInOut, easeQuadIn, easeSinInOut } from 'd3'

import { MIN_OPACITY, progressIn, type Interval } from '../../graphics/animation.ts'
import {
  boxCenter,
  boxPath,
  circlePath,
  clamp,
  inflateBox,
  lerp,
  lerpPoint,
  type Box,
} from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import type { Tray, WalPicture } from './picture.ts'
import { NAME_HEIGHT } from './pieces.ts'
import { measureBin } from './purge.ts'
import { recordsMarks } from './records.ts'
import { measureName, nameMarks, nameNotesMarks, namingProgress } from './rotation.ts'
import { isOutlining } from '../../shared/emphasis.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

const SLIDE_IN: Interval = { from: 0.3, to: 1 }
/** The parts of a rotation in which the lid slides over the full segment, and its lock drops. */
const LID_SLIDE: Interval = { from: 0, to: 0.5 }
const LOCK_DROP: Interval = { from: 0.4, to: 1 }
/** The parts of a purge in which a segment folds into a file, flies to the bin, and drops into it. */
const FOLD: Interval = { from: 0, to: 0.35 }
const TOSS: Interval = { from: 0.25, to: 0.7 }
const DROP: Interval = { from: 0.72, to: 1 }
/** The width of that file in the air and in the bin, in radii of the bin's timer, and its height in widths. */
const FILE = { flying: 1.2, binned: 0.55, aspect: 1.2 }
const FALL_FADE_OUT: Interval = { from: 0.45, to: 1 }

/** How far a lost segment drifts to the right as a share of its width, drops in pixels, and tilts in degrees. */
const FALL = { drift: 0.45, drop: 46, tilt: 7 }
/** How far from the right the preallocated file slides in, as a share of its width. */
const SLIDE_SHARE = 0.4
/** The pixels that a segment's status needs in its briefest and its longest form. */
const STATUS_WIDTH = { brief: 70, full: 330 }
/** The pixels between a tray's outline and its records. */
const PADDING = 3
const LID_OPACITY = 0.4
/** A padlock around the origin, 24 units high. */
const LOCK = { body: 'M-9-2H9V12H-9Z', shackle: 'M-5-2V-6a5 5 0 0 1 10 0V-2' }

/** Draws one segment: its name and status, its tray and its records. */
export function segmentMarks(tray: Tray, picture: WalPicture): readonly Mark[] {
  const { segment, box, pose, enter, exit } = tray
  const marks = [
    ...trayMarks(tray, picture),
    ...recordsMarks(tray, picture),
    ...lidMarks(tray, picture),
    ...nameMarks(tray, picture),
    ...(picture.geometry.isTerse ? surplusMarks(tray, picture) : statusMarks(tray, picture)),
    ...nameNotesMarks(tray, picture),
  ]
  const center = boxCenter(box)
  if (exit?.phase === 'purge') return purgedMarks(marks, tray, exit.progress, picture)
  if (exit?.phase === 'crash') {
    const fallen = easeQuadIn(exit.progress)
    return transformMarks(transformMarks(marks, { x: -center.x, y: -center.y }), {
      x: center.x + FALL.drift * box.width * fallen,
      y: center.y + FALL.drop * fallen,
      rotate: FALL.tilt * fallen,
      opacity: 1 - progressIn(FALL_FADE_OUT, fallen),
    })
  }
  // The second segment's preallocated file is in its place already.
  const slides = enter?.phase === 'rotate' && picture.trays.length > 2 && segment.seq > 0
  const arrived = slides ? easeCubicInOut(progressIn(SLIDE_IN, enter.progress)) : (enter?.progress ?? 1)
  return transformMarks(marks, {
    x: slides ? SLIDE_SHARE * box.width * (1 - arrived) : 0,
    y: 0,
    opacity:
      clamp(pose.opacity) * Math.max(MIN_OPACITY, arrived) * (1 - (exit?.progress ?? 0)) * tray.presence,
  })
}

/** Folds a purged segment's `marks` into a solid file, which keeps its size until it drops behind the front of the bin. */
function purgedMarks(
  marks: readonly Mark[],
  { id, box }: Tray,
  progress: number,
  picture: WalPicture,
): readonly Mark[] {
  if (progress >= 1) return []
  const [bin, center] = [measureBin(picture), boxCenter(box)]
  const ease = (part: Interval): number => easeSinInOut(progressIn(part, progress))
  const [folded, dropped] = [ease(FOLD), ease(DROP)]
  const side = bin.radius * lerp(FILE.flying, FILE.binned, clamp(1.5 * dropped))
  const [width, height] = [lerp(box.width, side, folded), lerp(box.height, FILE.aspect * side, folded)]
  const at = lerpPoint(center, { x: bin.x, y: bin.y + bin.radius * lerp(-1.3, 0.1, dropped) }, ease(TOSS))
  const corner = 0.28 * side * folded
  const outline = `M${-width / 2} ${-height / 2}h${width - corner}l${corner} ${corner}V${height / 2}h${-width}Z`
  const file = [
    shapeMark(`${id}:file`, outline, { fill: 'i2' }),
    ...fittingLabel(`${id}:file:type`, picture.geometry.isTerse ? ['.wal'] : [], Infinity, {
      y: 0.15 * side,
      scale: side / 40,
      anchor: 'middle',
      weight: WEIGHT.bold,
      fill: 'bg0',
      opacity: clamp(2 * folded - 1),
    }),
  ]
  return [
    ...transformMarks(transformMarks(marks, { x: -center.x, y: -center.y }), {
      ...at,
      scale: width / box.width,
      opacity: clamp(2 - 4 * folded),
    }),
    ...transformMarks(file, { ...at, opacity: clamp(2 * folded) }),
  ]
}

/** Outlines a segment that the next purge will delete, or says that a restart needs it although it is outside the bracket. */
function surplusMarks(tray: Tray, picture: WalPicture): readonly Mark[] {
  const { context, geometry } = picture
  const { id, box, pose, exit } = tray
  if (!geometry.hasPurge || (exit === undefined && isAmongNewest(tray, picture))) return []
  if (pose.released > 0.5)
    return [shapeMark(`${id}:doomed`, outlineOf(box), { stroke: 'i1', width: STROKE.heavy, dash: DASH.long })]
  return fittingLabel(
    `${id}:status`,
    [context.t('neededForRestart'), context.t('neededBrief')],
    0.7 * box.width,
    {
      x: box.x + box.width,
      y: box.y - 7,
      anchor: 'end',
      size: geometry.font.label,
      weight: WEIGHT.bold,
      fill: 'i1',
    },
  )
}

function outlineOf(box: Box): string {
  return boxPath({ ...inflateBox(box, PADDING - 1), y: box.y, height: box.height }, RADIUS.large)
}

/** Returns whether any part of a segment is inside the bracket of those that a purge always keeps. */
function isAmongNewest({ box }: Tray, { blend }: WalPicture): boolean {
  return blend.view.wal.maxSegments === 0 || box.y + box.height > (blend.all('bracket')[0]?.pose.top ?? 0)
}

/** When the rotation is featured, slides a lid over a full segment, and locks it. */
function lidMarks({ id, segment, box }: Tray, { geometry, blend }: WalPicture): readonly Mark[] {
  if (!geometry.isTailOnly || segment.state === 'open') return []
  const rotation = findPhase(blend, 'rotate')
  const isClosing = rotation?.transition.before.wal.segments.at(-1)?.name === segment.name
  const progress = isClosing ? rotation.progress : 1
  const [slid, dropped] = [easeCubicInOut(progressIn(LID_SLIDE, progress)), progressIn(LOCK_DROP, progress)]
  const lid = { ...box, x: box.x - 2, width: slid * (box.width + 4) }
  const { x, y } = boxCenter(box)
  const lock = [
    shapeMark(`${id}:lock:disc`, circlePath(20), { fill: 'i1' }),
    shapeMark(`${id}:lock`, LOCK.body, { fill: 'bg0' }),
    shapeMark(`${id}:lock:shackle`, LOCK.shackle, { stroke: 'bg0', width: STROKE.heavy }),
  ]
  return [
    ...(slid > 0
      ? [shapeMark(`${id}:lid`, boxPath(lid, RADIUS.large), { fill: 'i2', opacity: LID_OPACITY })]
      : []),
    ...transformMarks(lock, {
      x,
      y: y - 0.4 * box.height * (1 - easeBounceOut(dropped)),
      scale: box.height / 60,
      opacity: clamp(5 * dropped),
    }),
  ]
}

function trayMarks(tray: Tray, { geometry, blend, windowed }: WalPicture): readonly Mark[] {
  const { id, segment, box, pose, exit, headX, provisional } = tray
  const outline = outlineOf(box)
  const open = clamp(pose.open)
  const item = {
    kind: 'wal-segment',
    member: blend.view.member,
    text: segment.name,
    box: { ...box, y: box.y - NAME_HEIGHT, height: box.height + NAME_HEIGHT },
  } as const
  // In a terse picture, dashes mean that the segment will be purged.
  const dash = provisional > 0.5 && !geometry.isTerse ? DASH.long : []
  const [breakX, tooth] = [box.x + 0.93 * box.width, (box.height + 8) / 4]
  const zigzag = `M${breakX} ${box.y - 4}l6 ${tooth}l-6 ${tooth}l6 ${tooth}l-6 ${tooth}`
  return [
    shapeMark(id, outline, { fill: 'bg0', stroke: 'l2', dash, item: exit === undefined ? item : undefined }),
    ...(open <= 0
      ? []
      : [
          shapeMark(`${id}:open`, outline, {
            fill: 'bg2',
            stroke: 'i1',
            width: STROKE.strong,
            dash,
            opacity: open,
          }),
          shapeMark(`${id}:head`, `M0 ${box.y + 7}v${box.height - 14}`, {
            x: headX + 2,
            stroke: 'i1',
            width: STROKE.highlight,
            round: true,
            opacity: open * (blend.view.memory === null ? 0 : 1),
          }),
        ]),
    // Most of a large file is left out, as on a broken axis.
    ...(windowed * open <= 0
      ? []
      : [
          shapeMark(`${id}:break`, zigzag, { stroke: 'i1', width: 11, opacity: windowed * open }),
          shapeMark(`${id}:break:gap`, zigzag, {
            stroke: 'bg0',
            width: 8,
            round: true,
            opacity: windowed * open,
          }),
        ]),
  ]
}

/** Says what state a segment is in and why, after its name, and points out the part beyond the limit. */
function statusMarks(tray: Tray, picture: WalPicture): readonly Mark[] {
  const { geometry, limitX } = picture
  const { id, box } = tray
  const style = { y: box.y - 7, size: geometry.font.label, opacity: Number(namingProgress(tray) >= 1) }
  const start = box.x + measureName(tray, picture).width + 12
  const end = geometry.rows.x + geometry.rows.width
  const { texts, isStrong, isDamaged } = describeStatus(tray, picture)
  const overshoot = overshootMarks(tray, picture, style)
  // The status ends at the limit line, unless that is too far to the left.
  const minRoom = overshoot.length > 0 ? STATUS_WIDTH.brief : geometry.isNarrow ? Infinity : STATUS_WIDTH.full
  const endsAtLimit = limitX - start > minRoom
  const x = endsAtLimit ? limitX - 10 : end
  const paint = isStrong
    ? ({ weight: WEIGHT.bold, fill: isDamaged ? 'bad' : 'i1' } as const)
    : ({ fill: 'i2' } as const)
  return [
    ...fittingLabel(`${id}:status`, texts, x - start, { ...style, ...paint, x, anchor: 'end' }),
    ...(endsAtLimit ? overshoot : overshoot.slice(0, 1)),
  ]
}

/** Marks the bytes beyond the limit, on the open segment and on the one that has just been closed. */
function overshootMarks(
  tray: Tray,
  picture: WalPicture,
  style: { y: number; size: number },
): readonly Mark[] {
  const { context, geometry, limitX } = picture
  const width = tray.headX - limitX
  if (width < 1 || !geometry.hasOvershoot || !isLatestWritten(tray, picture)) return []
  const { id, box } = tray
  const room = geometry.heading.x + geometry.heading.width - limitX - (geometry.isNarrow ? 14 : 116)
  const texts = [context.t('overLimit'), context.t('overLimitBrief')]
  return [
    shapeMark(`${id}:over`, boxPath({ ...box, x: limitX, width: width + 2 }, RADIUS.medium), {
      stroke: 'i1',
      width: STROKE.heavy,
    }),
    ...fittingLabel(`${id}:over:label`, texts, room, {
      ...style,
      x: limitX + 2,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
  ]
}

/** Returns whether no later segment has an entry yet. */
function isLatestWritten({ segment }: Tray, { blend }: WalPicture): boolean {
  return blend.view.wal.segments.every(({ seq, records }) => seq <= segment.seq || records.length === 0)
}

/** Returns the forms of a segment's status, longest first. */
function describeStatus(
  tray: Tray,
  picture: WalPicture,
): { texts: readonly string[]; isStrong?: boolean; isDamaged?: boolean } {
  const { segment, pose, exit, provisional } = tray
  const { context, blend } = picture
  const { t } = context
  const { segments, olderSegments, maxSegments, snapshot } = blend.view.wal
  const damage = segment.records.find(({ type }) => type === 'torn' || type === 'corrupt')?.type
  if (exit?.phase === 'purge') {
    const hasFired = (exit.transition.phases.get('timer') ?? 1) > 0.3
    return {
      texts: hasFired
        ? [t('deletedByPurge', { keep: maxSegments }), t('deletedBrief'), t('deleted')]
        : [t('released'), t('releasedBrief')],
      isStrong: true,
    }
  }
  if (tray.records.some(({ exit: cut }) => cut?.phase === 'repair'))
    return { texts: [t('tornRecord'), t('torn')], isStrong: true, isDamaged: true }
  if (damage !== undefined)
    return { texts: [t(damage === 'torn' ? 'torn' : 'corrupt')], isStrong: true, isDamaged: true }
  if (provisional > 0.5) return { texts: [t('provisional'), t('provisionalBrief')] }
  if (pose.open > 0.5) return { texts: [t('openBytes', segment), t('open')], isStrong: true }
  const hasReleased = findPhase(blend, 'release')?.progress !== 0 || isReleasedBefore(tray, picture)
  if (pose.released > 0.5 && hasReleased)
    return isAmongNewest(tray, picture)
      ? {
          texts:
            maxSegments === 0 || !picture.geometry.hasPurge
              ? [t('keptBrief')]
              : [t('kept', { keep: maxSegments }), t('keptBrief')],
        }
      : { texts: [t('released'), t('releasedBrief')], isStrong: true }
  // A snapshot is about to release it, as the caption already says.
  if (segment.state === 'released') return { texts: [t('closed')] }
  if (isLatestWritten(tray, picture))
    return { texts: [t('closedFull', segment), t('closed')], isStrong: true }
  // A story may be asking whether the segment can go.
  const isOverflowing =
    maxSegments > 0 && segments.length + olderSegments > maxSegments && !isOutlining(context)
  const couldBePurged = snapshot !== null || isOverflowing
  return { texts: couldBePurged ? [t('neededForRestart'), t('neededBrief')] : [t('closed')] }
}

function isReleasedBefore({ segment }: Tray, { blend }: WalPicture): boolean {
  const before = findPhase(blend, 'release')?.transition.before.wal.segments
  return before?.find(({ name }) => name === segment.name)?.state === 'released'
}
